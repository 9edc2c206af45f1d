#include <algorithm>
#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/usage/append_internal.h"

namespace daymark::usage {

Outcome<void> append_to_file(const std::string& path, ByteView content, Durability durability) {
  PosixCalls calls;
  const int file = calls.open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC);
  if (file < 0) return refuse(errc::file_not_written, path);
  Outcome<void> done = write_all(calls, file, path, content);
  if (done && (calls.set_mode(file, static_cast<unsigned>(FileMode::secret)) != 0 ||
               (durability == Durability::now && calls.sync_data(file) != 0))) {
    done = refuse(errc::file_not_written, path);
  }
  calls.close(file);
  return done;
}

void FileParts::Closer::operator()(std::FILE* file) const {
  (void)std::fclose(file);  // NOLINT(cppcoreguidelines-owning-memory)
}

Outcome<FileParts> FileParts::open(const std::string& path) {
  FileParts out;
  out.path_ = path;
  out.file_.reset(std::fopen(path.c_str(), "rbe"));  // NOLINT(cppcoreguidelines-owning-memory)
  if (!out.file_ && (errno == ENOENT || errno == ENOTDIR)) return out;
  struct stat status{};
  if (!out.file_ || ::fstat(::fileno(out.file_.get()), &status) != 0)
    return refuse(errc::file_not_read, path, std::generic_category().message(errno));
  out.size_ = static_cast<std::size_t>(status.st_size);
  return out;
}

Outcome<std::vector<Byte>> FileParts::read(std::size_t offset, std::size_t length) const {
  std::vector<Byte> out(std::min(length, size_ - std::min(offset, size_)));
  for (std::size_t done = 0; done < out.size();) {
    const ssize_t got = ::pread(::fileno(file_.get()), out.data() + done, out.size() - done,
                                static_cast<off_t>(offset + done));
    if (got < 0 && errno != EINTR)
      return refuse(errc::file_not_read, path_, std::generic_category().message(errno));
    if (got == 0) out.resize(done);
    if (got > 0) done += static_cast<std::size_t>(got);
  }
  return out;
}

}  // namespace daymark::usage
