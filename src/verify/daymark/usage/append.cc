#include <fcntl.h>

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

}  // namespace daymark::usage
