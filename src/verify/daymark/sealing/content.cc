#include "daymark/sealing/content.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include <fcntl.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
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

/// The largest item: a piece with its CBOR head, or an entry.
constexpr std::size_t item_most = chunk_content + 16;

/// Splits a stream into CBOR items. Chunk boundaries can fall inside an item.
class Items {
 public:
  explicit Items(StreamOpener& from) : from_(from) {}

  /// Valid until the next call; empty at the end.
  Outcome<ByteView> next() {
    while (!ended_ && held_.size() - at_ < item_most)
      DAYMARK_CHECK(fill());
    if (at_ == held_.size()) return ByteView{};
    cbor::Reader reader(ByteView(held_).subspan(at_));
    DAYMARK_TRY(const ByteView item, about(reader.read_item(), "sealed data"));
    at_ += item.size();
    return item;
  }

 private:
  Outcome<void> fill() {
    DAYMARK_TRY(const ByteView content, from_.next());
    held_.erase(held_.begin(), held_.begin() + static_cast<long>(at_));
    at_ = 0;
    held_.insert(held_.end(), content.begin(), content.end());
    ended_ = content.empty();
    return {};
  }

  StreamOpener& from_;
  std::vector<Byte> held_;
  std::size_t at_ = 0;
  bool ended_ = false;
};

struct Entry {
  EntryKind kind = EntryKind::folder;
  std::string name;
};

Result<Entry> read_entry(ByteView item) {
  cbor::Reader in(item);
  if (!in.enter_array_of(2)) return fail(errc::sealing_form);
  DAYMARK_TRY(const std::uint64_t kind, in.read_unsigned_up_to(2));
  DAYMARK_TRY(const ByteView name, in.read_bytes(0, entry_name_max));
  DAYMARK_CHECK(in.expect_end());
  return Entry{static_cast<EntryKind>(kind), std::string(text_of(name))};
}

/// Accepts only relative paths such as "a/b" that can't resolve to another location.
bool stays_below(std::string_view name) {
  if (name.contains('\0')) return false;
  while (true) {
    const std::size_t end = std::min(name.find('/'), name.size());
    const std::string_view part = name.substr(0, end);
    if (part.empty() || part == "." || part == "..") return false;
    if (end == name.size()) return true;
    name.remove_prefix(end + 1);
  }
}

class Unpacker {
 public:
  explicit Unpacker(const Unpacking& how) : how_(how) {}

  Outcome<void> run(StreamOpener& from) {
    Items items(from);
    bool is_folder = false;
    for (bool first = true;; first = false) {
      DAYMARK_TRY(const ByteView item, items.next());
      if (item.empty() && !first) return {};
      DAYMARK_TRY(const Entry entry, about(read_entry(item), "sealed data"));
      const bool is_placed = first ? entry.name.empty() : is_folder && stays_below(entry.name);
      if (!is_placed) return refuse(errc::sealing_name, entry.name);
      if (first) is_folder = entry.kind == EntryKind::folder;
      DAYMARK_CHECK(write(entry, items));
    }
  }

  [[nodiscard]] const ContentCount& count() const { return count_; }

 private:
  Outcome<void> write(const Entry& entry, Items& items) {
    const std::string path = entry.name.empty() ? how_.target : how_.target + "/" + entry.name;
    if (entry.kind != EntryKind::folder) return write_content(entry, path, items);
    return how_.calls.make_folder(path) == 0 ? Outcome<void>{} : failed(entry, path);
  }

  Outcome<void> write_content(const Entry& entry, const std::string& path, Items& items) {
    FileCalls& calls = how_.calls;
    const int file = calls.open(path, O_WRONLY | O_CREAT | O_EXCL);
    if (file < 0) return failed(entry, path);
    constexpr unsigned runs = 0700;
    const bool set = entry.kind != EntryKind::program || calls.set_mode(file, runs) == 0;
    Outcome<void> done = set ? write_pieces(file, path, items) : failed(entry, path);
    calls.close(file);
    ++count_.files;
    return done;
  }

  Outcome<void> write_pieces(int file, const std::string& path, Items& items) {
    while (true) {
      if (how_.before_piece) DAYMARK_CHECK(how_.before_piece());
      DAYMARK_TRY(const ByteView item, items.next());
      cbor::Reader in(item);
      DAYMARK_TRY(const ByteView piece, about(in.read_bytes(0, chunk_content), "sealed data"));
      if (piece.empty()) return {};
      DAYMARK_CHECK(write_all(how_.calls, file, path, piece));
      count_.bytes += piece.size();
    }
  }

  /// A duplicate name, or a name below a file, is an error in the data and not of the disk.
  static std::unexpected<Failure> failed(const Entry& entry, const std::string& path) {
    const int why = errno;
    const bool is_name = why == EEXIST || why == ENOENT || why == ENOTDIR;
    if (is_name && !entry.name.empty()) return refuse(errc::sealing_name, entry.name);
    return refuse(errc::file_not_written, path, std::generic_category().message(why));
  }

  const Unpacking& how_;
  ContentCount count_;
};

}  // namespace

Outcome<ContentCount> pack(const std::string& path, const Sink& take) {
  Packer packer(take);
  DAYMARK_CHECK(packer.add(path, ""));
  return packer.count();
}

Outcome<ContentCount> unpack(StreamOpener& from, const Unpacking& how) {
  Unpacker unpacker(how);
  DAYMARK_CHECK(unpacker.run(from));
  return unpacker.count();
}

}  // namespace daymark::sealing
