// Beacons check each other's locations. Each measures its round trips to the others as a chip
// would, and publishes the receipts that they signed (docs/spec/ranging.md).
//
//   COSE_Sign1 by the beacon, "daymark mesh v1":
//   [1, beacon key, latitude, longitude, time, [* [peer key, nonce, receipt]]]
//
// If a beacon's declared location is wrong, some peer's receipt can show a round trip that is
// faster than light. Added delay can hide a wrong location, but cannot incriminate an honest
// beacon.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/ranging/receipt.h"

namespace daymark::ranging {

inline constexpr std::string_view mesh_purpose = "daymark mesh v1";
inline constexpr std::size_t mesh_peers_max = 64;
/// The largest receipt, plus two byte strings of 32 bytes and their headers.
inline constexpr std::size_t mesh_entry_size_max = receipt_size_max + 80;
inline constexpr std::size_t mesh_size_max = 256 + mesh_peers_max * mesh_entry_size_max;

/// A receipt as its peer sent it, and the nonce that this beacon had drawn for it.
struct MeshEntry {
  crypto::PublicKey peer;
  Digest nonce{};
  std::vector<Byte> receipt;

  friend bool operator==(const MeshEntry&, const MeshEntry&) = default;
};

struct Mesh {
  crypto::PublicKey beacon;
  order::PlaceE7 place;
  UnixMillis time;                 ///< the beacon's clock when it signed
  std::vector<MeshEntry> entries;  ///< sorted by peer key; no duplicates, and not the beacon itself

  friend bool operator==(const Mesh&, const Mesh&) = default;
};

/// Checks only the format and the limits. Errors: errc::mesh_malformed, errc::mesh_peer (a
/// duplicate, out of order, or the beacon itself), errc::cbor_*.
[[nodiscard]] Result<Mesh> parse_mesh(ByteView payload);

/// Writes the same bytes that parse_mesh reads; sorts the entries. Errors: errc::mesh_malformed,
/// errc::mesh_peer.
[[nodiscard]] Result<std::vector<Byte>> write_mesh(Mesh mesh);

/// Writes and signs. Errors: those of write_mesh.
[[nodiscard]] Result<std::vector<Byte>> sign_mesh(const Mesh& mesh, const crypto::SecretKey& key);

/// A mesh whose signatures and locations, including those of its receipts, have been verified. Only
/// verify_mesh creates one.
class VerifiedMesh {
 public:
  /// A peer timed this mesh's beacon.
  struct Timing {
    std::size_t peer = 0;  ///< index into the beacons that it was verified against
    Receipt receipt;
  };

  /// The index of the mesh's own beacon in the same list.
  [[nodiscard]] std::size_t beacon() const { return beacon_; }

  [[nodiscard]] UnixMillis time() const { return time_; }

  [[nodiscard]] std::span<const Timing> timings() const { return timings_; }

 private:
  VerifiedMesh() = default;
  friend Result<VerifiedMesh> verify_mesh(ByteView message,
                                          std::span<const order::BeaconEntry> beacons);

  std::size_t beacon_ = 0;
  UnixMillis time_;
  std::vector<Timing> timings_;
};

/// Verifies a mesh against the beacons of a charter. One invalid receipt rejects the whole mesh,
/// because its signer had to check it. Errors: errc::mesh_beacon, errc::mesh_place, errc::mesh_peer
/// (unknown), errc::cose_*, and those of parse_mesh and verify_receipt.
[[nodiscard]] Result<VerifiedMesh> verify_mesh(ByteView message,
                                               std::span<const order::BeaconEntry> beacons);

}  // namespace daymark::ranging
