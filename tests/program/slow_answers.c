// Preloaded by slow_round_trip.sh. It delays each answer to a beacon's challenge by 16 ms, as a
// busy machine can. docs/spec/ranging.md specifies the datagram.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

ssize_t send(int socket, const void* bytes, size_t size, int flags) {
  __typeof__(send)* next = dlsym(RTLD_NEXT, "send");
  if (size == 36 && memcmp(bytes, "DMrg\x01\x06", 6) == 0) usleep(16000);
  return next(socket, bytes, size, flags);
}
