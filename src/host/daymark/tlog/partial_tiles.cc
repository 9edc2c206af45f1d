#include "daymark/tlog/partial_tiles.h"

#include <algorithm>

#include "daymark/base/errors.h"

namespace daymark::tlog {

namespace {

std::vector<TileId> stored_partials(LogDisk& disk, const TileId& tile) {
  const std::string directory = partials_of(tile);
  std::vector<TileId> out;
  for (const std::string& name : disk.list(directory).value_or(std::vector<std::string>())) {
    const Result<TileId> stored = parse_tile_path(std::string(directory).append("/").append(name));
    if (stored) out.push_back(*stored);
  }
  return out;
}

bool belongs_to(const TileId& tile, TreeSize size) {
  const std::uint64_t hashes = tile.level < 8 ? size.value >> (8 * tile.level) : 0;
  return hashes / tile_width == tile.index && hashes % tile_width == tile.width;
}

/// The widest partial form, or the full tile if none is wider than `tile`.
TileId wider_than(LogDisk& disk, TileId tile) {
  const std::vector<TileId> stored = stored_partials(disk, tile);
  const auto widest = std::ranges::max_element(stored, {}, &TileId::width);
  tile.width = widest != stored.end() && widest->width >= tile.width ? widest->width : tile_width;
  return tile;
}

}  // namespace

std::string partials_of(TileId tile) {
  tile.width = tile_width;
  return tile_path(tile) + ".p";
}

std::optional<std::size_t> size_within(const TileId& tile, ByteView wider) {
  if (!tile.entries) {
    const std::size_t size = tile.width * sizeof(Digest);
    return size <= wider.size() ? std::optional(size) : std::nullopt;
  }
  const Result<std::vector<ByteView>> entries = parse_entries(wider);
  if (!entries || entries->size() < tile.width) return std::nullopt;
  const ByteView last = (*entries)[tile.width - 1];
  return static_cast<std::size_t>(last.data() - wider.data()) + last.size();
}

Outcome<std::vector<Byte>> read_tile(LogDisk& disk, const TileId& tile) {
  Outcome<std::vector<Byte>> exact = disk.read(tile_path(tile));
  if (exact || tile.width == tile_width || exact.error().error.code != errc::file_not_opened)
    return exact;
  // The wider one may itself be superseded between the listing and the read.
  for (int attempt = 0; attempt < 3; ++attempt) {
    Outcome<std::vector<Byte>> wider = disk.read(tile_path(wider_than(disk, tile)));
    const std::optional<std::size_t> size = wider ? size_within(tile, *wider) : std::nullopt;
    if (!size) continue;
    wider->resize(*size);
    return wider;
  }
  return exact;
}

void remove_superseded(LogDisk& disk, const TileId& tile, std::span<const TreeSize> kept) {
  for (const TileId& stored : stored_partials(disk, tile)) {
    const auto needs_it = [&](TreeSize size) { return belongs_to(stored, size); };
    if (std::ranges::none_of(kept, needs_it)) static_cast<void>(disk.remove(tile_path(stored)));
  }
}

}  // namespace daymark::tlog
