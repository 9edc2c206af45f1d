// Preloaded into slurmd by slurm_starts.sh. Slurm refuses cgroup v2 on a machine that also mounts
// version 1, so its /proc/self/cgroup gets only the line of version 2, below $SLURM_CGROUP_ROOT.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

int open(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  const int file = openat(AT_FDCWD, path, flags, mode);
  const char* const root = getenv("SLURM_CGROUP_ROOT");
  if (file < 0 || root == NULL || strcmp(path, "/proc/self/cgroup") != 0) return file;

  char text[4096] = {0};
  const char* const own = read(file, text, sizeof text - 1) > 0 ? strstr(text, root) : NULL;
  close(file);
  const int copy = own == NULL ? -1 : memfd_create("cgroup", MFD_CLOEXEC);
  if (copy >= 0) {
    dprintf(copy, "0::%s", own + strlen(root));
    lseek(copy, 0, SEEK_SET);
  }
  return copy;
}
