// Keeps few partial tiles on disk. Each is the beginning of every wider one, and can be cut from
// it.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "daymark/tlog/log_disk.h"
#include "daymark/tlog/tiles.h"

namespace daymark::tlog {

/// The directory of a tile's partial forms, such as "tile/0/000.p".
[[nodiscard]] std::string partials_of(TileId tile);

/// How many bytes at the front of `wider` are the tile, or nothing if it is not that wide.
[[nodiscard]] std::optional<std::size_t> size_within(const TileId& tile, ByteView wider);

/// Reads a tile, from a wider one if its own file has been removed. It is safe while another thread
/// writes. Errors: those of LogDisk::read.
[[nodiscard]] Outcome<std::vector<Byte>> read_tile(LogDisk& disk, const TileId& tile);

/// Removes the tile's partial forms, except those that belong to a log of one of the `kept` sizes.
/// A failure only costs space, so it is not reported.
void remove_superseded(LogDisk& disk, const TileId& tile, std::span<const TreeSize> kept);

}  // namespace daymark::tlog
