// Lets a beacon measure round trips to its peers, with the client that GPUs use.
#pragma once

#include <span>
#include <string>

#include "daymark/beacon/mesh_publisher.h"
#include "daymark/beacon/service.h"

namespace daymark::agent {

/// Resolves peers given as NAME=HOST:PORT against the charter, whose encoding must outlive the
/// result. The beacon's own key and location must match the charter, or nobody would accept its
/// measurements. Errors: errc::mesh_beacon and errc::mesh_place with `charter_name` as the subject;
/// errc::mesh_peer, errc::usage_wrong, those of net::parse_endpoint.
[[nodiscard]] Outcome<beacon::MeshOptions> mesh_options(const beacon::BeaconSettings& self,
                                                        std::span<const std::string> peers,
                                                        const order::Charter& charter,
                                                        const std::string& charter_name);

/// A beacon::RangePeer that measures over UDP.
[[nodiscard]] Outcome<void> range_peer(const std::string& address, beacon::PeerSession& session);

}  // namespace daymark::agent
