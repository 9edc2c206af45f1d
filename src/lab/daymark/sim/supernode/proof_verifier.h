// Judges the proof of a supernode (proof.h) offline: the bundle of every chip by the verifier of
// bundles, the log of pods by theirs, and whether both speak of the same chips.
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

/// How many chips stood how, by governor::Standing.
using StandingCounts = std::array<std::size_t, governor::standing_max + 1>;

struct VerifiedMoment {
  std::string name;
  UnixMillis time;  ///< the latest that a chip gave, in whole seconds; 0 where none knew it
  StandingCounts standings{};
};

/// A suspension as the receipts of its chips tell it.
struct VerifiedSuspension {
  Digest order{};
  std::size_t chips = 0;
  UnixMillis binds_at;
  UnixMillis ends_at;
};

struct ProofVerdict {
  bundle::BundleResult result = bundle::BundleResult::refused;
  Errc reason{};
  std::string part;  ///< that failed: "chip 12, order 1: enrol"; empty if none
  Digest charter{};
  bool trial = false;
  std::size_t chips = 0;      ///< whose own history holds
  std::uint32_t cluster = 0;  ///< the least of their licences' largest clusters; 0: none says one
  std::vector<VerifiedSuspension> suspensions;
  std::vector<VerifiedMoment> moments;
  cluster::Verification pods;
};

/// Everything is judged in its turn; the first that fails names the verdict. Reasons: those of
/// parse_proof, verify_bundle and pod::judge; errc::supernode_chip, errc::supernode_owner,
/// errc::supernode_moment. Safe from several threads.
[[nodiscard]] ProofVerdict judge_proof(ByteView file, const std::optional<Digest>& trust);

[[nodiscard]] std::string to_text(const ProofVerdict& verdict, Language language);
[[nodiscard]] std::string to_json(const ProofVerdict& verdict, Language language);

}  // namespace daymark::supernode
