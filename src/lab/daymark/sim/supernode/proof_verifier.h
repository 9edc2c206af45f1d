// Verifies a supernode proof (proof.h) offline. It verifies each chip's bundle and the allocation
// log, and checks that both refer to the same chips.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "daymark/bundle/verify.h"
#include "daymark/cluster/log_verifier.h"
#include "daymark/governor/standing.h"
#include "daymark/sim/supernode/proof.h"

namespace daymark::supernode {

/// The number of chips in each state, indexed by governor::Standing.
using StandingCounts = std::array<std::size_t, governor::standing_max + 1>;

struct VerifiedMoment {
  std::string name;
  UnixMillis time;  ///< the latest time that a chip reported, in whole seconds; 0 if none did
  StandingCounts standings{};
};

/// A suspension, as reported in the receipts of the chips that it names.
struct VerifiedSuspension {
  Digest order{};
  std::size_t chips = 0;
  UnixMillis binds_at;
  UnixMillis ends_at;
};

struct ProofVerdict {
  bundle::BundleResult result = bundle::BundleResult::refused;
  Errc reason{};
  std::string part;  ///< the part that failed, such as "chip 12, order 1: enrol"; or empty
  Digest charter{};
  bool trial = false;
  std::size_t chips = 0;      ///< chips whose bundle is valid
  std::uint32_t cluster = 0;  ///< the lowest cluster limit in their licences; 0 if there is none
  std::vector<VerifiedSuspension> suspensions;
  std::vector<VerifiedMoment> moments;
  cluster::Verification pods;
};

/// Runs the checks in order and reports the first that fails. The reason is one of those of
/// parse_proof, verify_bundle and cluster::judge, or errc::supernode_chip, errc::supernode_owner or
/// errc::supernode_moment. Thread-safe.
[[nodiscard]] ProofVerdict judge_proof(ByteView file, const std::optional<Digest>& trust);

[[nodiscard]] std::string to_text(const ProofVerdict& verdict, Language language);
[[nodiscard]] std::string to_json(const ProofVerdict& verdict, Language language);

}  // namespace daymark::supernode
