#include "daymark/authority/postgres/log_files.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>

#include "daymark/base/errors.h"
#include "daymark/tlog/log_disk.h"
#include "daymark/tlog/partial_tiles.h"

namespace daymark::authority::postgres {

namespace {

// Each checkpoint of a log has its own partial tiles, and each of these begins with the previous
// one. Storing them all would cost the database and its standbys 100 kB for each order. So one
// file, named like their directory, grows to the widest of them, and the narrower ones are cut
// from it.

std::optional<tlog::TileId> partial_tile(const std::string& name) {
  const Result<tlog::TileId> tile = tlog::parse_tile_path(name);
  return tile && tile->width < tlog::tile_width ? std::optional(*tile) : std::nullopt;
}

/// "tile/0/000.p" of "tile/0/000.p/12".
std::string widest_of(const std::string& name) {
  return name.substr(0, name.rfind('/'));
}

bool begins_with(ByteView whole, ByteView front) {
  return whole.size() >= front.size() && std::ranges::equal(whole.first(front.size()), front);
}

class GrowingTiles final : public tlog::LogDisk {
 public:
  explicit GrowingTiles(std::unique_ptr<tlog::LogDisk> disk) : disk_(std::move(disk)) {}

  Outcome<std::vector<Byte>> read(const std::string& name) override {
    const std::optional<tlog::TileId> tile = partial_tile(name);
    if (!tile) return disk_->read(name);
    tlog::TileId full = *tile;
    full.width = tlog::tile_width;
    for (const std::string& wider : {widest_of(name), tlog::tile_path(full)}) {
      Outcome<std::vector<Byte>> out = disk_->read(wider);
      if (!out && out.error().error.code != errc::file_not_opened) return out;
      const std::optional<std::size_t> size = out ? tlog::size_within(*tile, *out) : std::nullopt;
      if (!size) continue;
      out->resize(*size);
      return out;
    }
    return refuse(errc::file_not_opened, name);
  }

  Outcome<void> write(const std::string& name, ByteView content) override {
    if (!partial_tile(name)) return disk_->write(name, content);
    Outcome<void> grown = grow(widest_of(name), content);
    if (!grown) stored_.clear();  // it may have been written all the same
    return grown;
  }

  Outcome<void> write_soon(const std::string& name, ByteView content) override {
    return write(name, content);
  }

  Outcome<void> append(const std::string& name, ByteView content) override {
    return disk_->append(name, content);
  }

  Outcome<void> sync() override { return disk_->sync(); }

  Outcome<void> remove(const std::string& name) override {
    std::erase_if(stored_, [&](const auto& file) { return file.first.starts_with(name); });
    return disk_->remove(name);
  }

  Outcome<std::vector<std::string>> list(const std::string& folder) override {
    // Only the widest form of a tile is stored, so there is none to remove.
    if (partial_tile(folder + "/1")) return std::vector<std::string>();
    return disk_->list(folder);
  }

  bool exists(const std::string& name) override {
    if (!partial_tile(name)) return disk_->exists(name);
    const Outcome<std::vector<Byte>> content = read(name);
    return content || content.error().error.code != errc::file_not_opened;
  }

 private:
  Outcome<void> grow(const std::string& widest, ByteView content) {
    if (!stored_.contains(widest)) {
      Outcome<std::vector<Byte>> found = disk_->read(widest);
      if (!found && found.error().error.code != errc::file_not_opened)
        return std::unexpected(found.error());
      stored_[widest] = std::move(found).value_or(std::vector<Byte>{});
    }
    std::vector<Byte>& stored = stored_[widest];
    if (begins_with(stored, content)) return {};
    DAYMARK_CHECK(begins_with(content, stored)
                      ? disk_->append(widest, content.subspan(stored.size()))
                      : disk_->write(widest, content));
    stored.assign(content.begin(), content.end());
    return {};
  }

  std::unique_ptr<tlog::LogDisk> disk_;
  std::map<std::string, std::vector<Byte>> stored_;  ///< of the files that grew since their opening
};

/// Passes all other files on to `disk`, whose writes and appends must be atomic. A partial tile can
/// be read at every width up to the widest, but is not listed. Reading is as thread-safe as on
/// `disk`. There must be no other writer.
std::unique_ptr<tlog::LogDisk> with_growing_tiles(std::unique_ptr<tlog::LogDisk> disk) {
  return std::make_unique<GrowingTiles>(std::move(disk));
}

/// A file consists of one row for each append. In the collation "C", the names in a directory sort
/// between "folder/" and "folder0".
class PostgresDisk final : public tlog::LogDisk {
 public:
  explicit PostgresDisk(Session& session) : session_(session) {}

  Outcome<std::vector<Byte>> read(const std::string& name) override {
    DAYMARK_TRY(const store::PostgresRows parts,
                session_.database().query(
                    "SELECT content FROM log_files WHERE name = $1 ORDER BY part", {name}));
    if (parts.empty()) return refuse(errc::file_not_opened, name);
    std::vector<Byte> out;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      DAYMARK_TRY(const ByteView part, about(parts[i].bytes(0), name));
      out.insert(out.end(), part.begin(), part.end());
    }
    return out;
  }

  Outcome<void> write(const std::string& name, ByteView content) override {
    DAYMARK_CHECK(session_.commit(
        session_.begin(Writer::leader)
            .add("DELETE FROM log_files WHERE name = $1", {name})
            .add("INSERT INTO log_files(name, part, content) VALUES($1, 0, $2)", {name, content})));
    return {};
  }

  /// This also waits for the standbys. Otherwise a failover could lose the commit without the log
  /// noticing.
  Outcome<void> write_soon(const std::string& name, ByteView content) override {
    return write(name, content);
  }

  Outcome<void> append(const std::string& name, ByteView content) override {
    return session_.write(Writer::leader,
                          "INSERT INTO log_files(name, part, content) VALUES($1, "
                          "(SELECT coalesce(max(part) + 1, 0) FROM log_files WHERE name = $1), $2)",
                          {name, content});
  }

  Outcome<void> sync() override { return {}; }

  Outcome<void> remove(const std::string& name) override {
    return session_.write(Writer::leader,
                          "DELETE FROM log_files WHERE name = $1 OR (name > $2 AND name < $3)",
                          {name, name + "/", name + "0"});
  }

  Outcome<std::vector<std::string>> list(const std::string& folder) override {
    std::vector<std::string> out;
    DAYMARK_CHECK(session_.database().each(
        "SELECT DISTINCT split_part(substr(name, length($1::text) + 1), '/', 1) FROM log_files "
        "WHERE name > $1 AND name < $2 ORDER BY 1",
        {folder + "/", folder + "0"}, [&](const store::Columns& row) -> Outcome<void> {
          DAYMARK_TRY(const std::string_view name, row.text(0));
          out.emplace_back(name);
          return {};
        }));
    return out;
  }

  bool exists(const std::string& name) override {
    const Outcome<std::int64_t> found = session_.database().number(
        "SELECT EXISTS (SELECT FROM log_files WHERE name = $1) "
        "OR EXISTS (SELECT FROM log_files WHERE name > $2 AND name < $3)",
        {name, name + "/", name + "0"});
    return found.value_or(1) != 0;
  }

 private:
  Session& session_;
};

}  // namespace

std::unique_ptr<tlog::LogDisk> log_files_in(Session& session) {
  return with_growing_tiles(std::make_unique<PostgresDisk>(session));
}

}  // namespace daymark::authority::postgres
