#include "daymark/tlog/partial_tiles.h"

#include <algorithm>
#include <map>
#include <optional>

#include "daymark/authority/postgres/partial_tiles_internal.h"
#include "daymark/base/errors.h"

namespace daymark::authority::postgres {

namespace {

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

}  // namespace

std::unique_ptr<tlog::LogDisk> with_growing_tiles(std::unique_ptr<tlog::LogDisk> disk) {
  return std::make_unique<GrowingTiles>(std::move(disk));
}

}  // namespace daymark::authority::postgres
