#include "daymark/sealing/sealed_file.h"

#include <cerrno>
#include <filesystem>
#include <span>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

/// Calls read(2) until `into` is full or the file ends.
Outcome<std::size_t> read_full(int file, const std::string& path, std::span<Byte> into) {
  std::size_t done = 0;
  while (done < into.size()) {
    const ssize_t got = ::read(file, into.data() + done, into.size() - done);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return refuse(errc::file_not_read, path, net::os_error_text());
    if (got == 0) break;
    done += static_cast<std::size_t>(got);
  }
  return done;
}

}  // namespace

Source SealedFile::chunks() const {
  return [this](std::span<Byte> into) { return read_full(file.get(), path, into); };
}

Outcome<SealedFile> open_sealed(const std::string& path) {
  SealedFile out{path, net::Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC)), {}};
  if (!out.file.is_open()) return refuse(errc::file_not_opened, path, net::os_error_text());
  std::vector<Byte> beginning(header_size_max);
  DAYMARK_TRY(const std::size_t size, read_full(out.file.get(), path, beginning));
  beginning.resize(size);
  DAYMARK_TRY(out.found, about(parse_header(beginning), path));
  if (::lseek(out.file.get(), static_cast<off_t>(out.found.size), SEEK_SET) < 0) {
    return refuse(errc::file_not_read, path, net::os_error_text());
  }
  return out;
}

Outcome<std::vector<Byte>> read_sealing_file(const std::string& path, std::size_t limit) {
  auto out = read_file(path, limit);
  const bool is_too_large = !out && out.error().error.code == errc::file_too_large;
  return is_too_large ? refuse(errc::sealing_form, path) : std::move(out);
}

std::string with_extension(const std::string& path, const char* extension) {
  return std::filesystem::path(path).replace_extension(extension).string();
}

}  // namespace daymark::sealing
