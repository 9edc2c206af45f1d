// Converts the beacons' measurements of each other into node and delay tables.
#pragma once

#include <span>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/locate/matrix.h"
#include "daymark/ranging/mesh.h"

namespace daymark::locate {

/// Makes one node for each beacon, with its operator as the city, and one delay for each measured
/// pair. It takes the smallest delay in any mesh, because noise only adds delay. The meshes'
/// indexes refer to `beacons`. Errors: errc::locate_node_duplicate if two beacons have the same
/// name.
[[nodiscard]] Outcome<DelayMatrix> matrix_of(std::span<const ranging::VerifiedMesh> meshes,
                                             std::span<const order::BeaconEntry> beacons);

/// The tables as NodeTable::parse and parse_delays read them: for calibration and other programs.
[[nodiscard]] std::string print_nodes(const NodeTable& nodes);
[[nodiscard]] std::string print_delays(const DelayMatrix& matrix);

}  // namespace daymark::locate
