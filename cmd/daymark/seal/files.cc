#include "seal/files.h"

#include <filesystem>

#include "common/data_files.h"
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;

std::string folder_beside(const std::string& path) {
  const std::string folder = fs::path(path).parent_path().string();
  return folder.empty() ? "." : folder;
}

/// read(2) until `into` is full or the file ends.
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

sealing::Source SealedFile::chunks() const {
  return [this](std::span<Byte> into) { return read_full(file.get(), path, into); };
}

Outcome<SealedFile> open_sealed(const std::string& path) {
  SealedFile out{path, net::Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC)), {}};
  if (!out.file.is_open()) return refuse(errc::file_not_opened, path, net::os_error_text());
  std::vector<Byte> beginning(sealing::header_size_max);
  DAYMARK_TRY(const std::size_t size, read_full(out.file.get(), path, beginning));
  beginning.resize(size);
  DAYMARK_TRY(out.found, about(sealing::parse_header(beginning), path));
  if (::lseek(out.file.get(), static_cast<off_t>(out.found.size), SEEK_SET) < 0) {
    return refuse(errc::file_not_read, path, net::os_error_text());
  }
  return out;
}

Outcome<std::vector<Byte>> read_sealing_file(const std::string& path, std::size_t limit) {
  auto out = read_file(path, limit);
  const bool is_other = !out && out.error().error.code == errc::file_too_large;
  return is_other ? refuse(errc::sealing_form, path) : std::move(out);
}

Outcome<std::optional<geo::Zone>> ranged_zone(const sealing::ReleasePolicy& policy) {
  if (!policy.zone || !policy.zone->is_ranged()) return std::nullopt;
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(data_path("borders/countries.txt")));
  DAYMARK_TRY(geo::Zone zone, sealing::zone_of(*policy.zone, borders));
  return zone;
}

std::string with_ending(const std::string& path, const char* ending) {
  return fs::path(path).replace_extension(ending).string();
}

PartOfFile::PartOfFile(std::string target) : target_(std::move(target)) {
  // "out/" names the folder "out".
  while (target_.size() > 1 && target_.ends_with('/'))
    target_.pop_back();
  crypto::SystemRandom random;
  path_ = fmt::format("{}.{}.part", target_, to_hex(random.draw<4>()));
}

PartOfFile::~PartOfFile() {
  std::error_code none;
  if (!finished_) fs::remove_all(path_, none);
}

Outcome<void> PartOfFile::finish() {
  PosixCalls calls;
  const net::Descriptor disk(calls.open(path_, O_RDONLY));
  if (!disk.is_open() || calls.sync_disk(disk.get()) != 0) {
    return refuse(errc::file_not_written, target_, net::os_error_text());
  }
  DAYMARK_CHECK(take_name());
  finished_ = true;
  return sync_folder(calls, folder_beside(target_));
}

Outcome<void> PartOfFile::take_name() const {
  const auto renamed = [this](unsigned how) {
    return ::renameat2(AT_FDCWD, path_.c_str(), AT_FDCWD, target_.c_str(), how) == 0;
  };
  if (renamed(RENAME_NOREPLACE)) return {};
  // Some network file systems can't promise it; there nobody is told to keep away in between.
  std::error_code none;
  if (errno == EINVAL && !fs::exists(fs::symlink_status(target_, none)) && renamed(0)) return {};
  const bool is_there = errno == EEXIST || errno == EINVAL;
  return refuse(is_there ? errc::file_exists : errc::file_not_written, target_,
                net::os_error_text());
}

}  // namespace daymark::cli
