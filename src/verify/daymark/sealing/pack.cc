#include <cerrno>
#include <filesystem>
#include <system_error>

#include <fcntl.h>

#include "daymark/base/errors.h"
#include "daymark/cbor/encode.h"
#include "daymark/sealing/content.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

namespace fs = std::filesystem;

/// A file that is open for reading.
class OpenedFile {
 public:
  explicit OpenedFile(std::string path) : path_(std::move(path)), file_(calls_.open(path_, 0)) {}

  OpenedFile(const OpenedFile&) = delete;
  OpenedFile& operator=(const OpenedFile&) = delete;
  OpenedFile(OpenedFile&&) = delete;
  OpenedFile& operator=(OpenedFile&&) = delete;

  ~OpenedFile() {
    if (file_ >= 0) calls_.close(file_);
  }

  /// Returns 0 at the end of the file.
  Outcome<std::size_t> read(std::span<Byte> into) {
    while (file_ >= 0) {
      const ssize_t got = calls_.read(file_, into);
      if (got >= 0) return static_cast<std::size_t>(got);
      if (errno != EINTR) break;
    }
    return refuse(errc::file_not_read, path_, std::generic_category().message(errno));
  }

 private:
  PosixCalls calls_;
  std::string path_;
  int file_;
};

class Packer {
 public:
  explicit Packer(const Sink& take) : take_(take), piece_(chunk_content) {}

  /// `name` is the path inside the sealed data.
  Outcome<void> add(const fs::path& path, const std::string& name) {
    std::error_code failed;
    const fs::file_status itself = fs::symlink_status(path, failed);
    const fs::file_status behind = fs::status(path, failed);
    if (failed || !fs::exists(behind)) {
      const std::string why =
          fs::is_symlink(itself) ? "it is a broken symbolic link" : failed.message();
      return refuse(errc::file_not_read, path.string(), why);
    }
    const bool is_linked_folder = fs::is_symlink(itself) && fs::is_directory(behind);
    if (fs::is_directory(behind) && (!is_linked_folder || name.empty())) {
      return add_folder(path, name);
    }
    if (fs::is_regular_file(behind)) return add_file(path, name, behind.permissions());
    return refuse(errc::sealing_special, path.string(),
                  is_linked_folder ? "it is a symbolic link to a directory" : "");
  }

  [[nodiscard]] const ContentCount& count() const { return count_; }

 private:
  Outcome<void> add_folder(const fs::path& path, const std::string& name) {
    DAYMARK_CHECK(put_entry(EntryKind::folder, name));
    std::error_code failed;
    for (fs::directory_iterator at(path, failed), end; !failed && at != end; at.increment(failed)) {
      const std::string own = (fs::path(name) / at->path().filename()).string();
      DAYMARK_CHECK(add(at->path(), own));
    }
    return failed ? refuse(errc::file_not_read, path.string(), failed.message()) : Outcome<void>{};
  }

  Outcome<void> add_file(const fs::path& path, const std::string& name, fs::perms permissions) {
    const bool runs = (permissions & fs::perms::owner_exec) != fs::perms::none;
    DAYMARK_CHECK(put_entry(runs ? EntryKind::program : EntryKind::file, name));
    OpenedFile file(path.string());
    std::size_t size = 0;
    do {
      DAYMARK_TRY(size, file.read(piece_));
      DAYMARK_CHECK(put_piece(ByteView(piece_).first(size)));
      count_.bytes += size;
    } while (size > 0);
    ++count_.files;
    return {};
  }

  Outcome<void> put_entry(EntryKind kind, const std::string& name) {
    return take_(cbor::encode([&](cbor::Writer& out) {
      out.open_array(2);
      out.put_unsigned(std::to_underlying(kind));
      out.put_bytes(bytes_of(name));
    }));
  }

  Outcome<void> put_piece(ByteView piece) {
    ByteArray<8> space{};
    cbor::Writer head(space);
    head.open_bytes(piece.size());
    DAYMARK_TRY(const ByteView written, head.finish());
    DAYMARK_CHECK(take_(written));
    return take_(piece);
  }

  const Sink& take_;
  std::vector<Byte> piece_;
  ContentCount count_;
};

}  // namespace

Outcome<ContentCount> pack(const std::string& path, const Sink& take) {
  Packer packer(take);
  DAYMARK_CHECK(packer.add(path, ""));
  return packer.count();
}

}  // namespace daymark::sealing
