// Judges the answers to a stocktake: which of the expected accelerators are here, at which level,
// and what else the answers show. Offline; the same files give the same judgement.
//
//   Judge judge(challenge, digest, expected, options);
//   for (each file) judge.take(name, content);
//   const Judgement judgement = std::move(judge).finish();
//
// Whatever accuses rests on what was signed or stated, never on a delay: a round trip proves that a
// host is near, and a long one proves nothing. Where two statements can't both be right and nothing
// tells which is, both are shown. docs/spec/inventory.md.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/level.h"
#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::evidence {
class Basis;
}  // namespace daymark::evidence

namespace daymark::stocktake {

/// What became of one accelerator.
enum class GpuStatus : unsigned char {
  present,     ///< on the list, and it signed this challenge itself
  declared,    ///< on the list, and its host alone says that it is here
  missing,     ///< on the list, and in no answer
  twice,       ///< one key or one serial in two places
  unexpected,  ///< in an answer, and not on the list
  moved,       ///< in another hall or host, or under another serial, than in the judgement before;
               ///< or in another hall than the list names
  elsewhere,   ///< its host is not shown to be within its hall's radius, by any beacon's round trip
  refused,     ///< its evidence does not hold: stale, recorded, forged, of another device or model
  vouched,     ///< on the list, and reported by a host whose TPM the auditor knows
};

/// "present", "unsigned", "missing" and so on: in JSON and CSV.
[[nodiscard]] std::string_view name_of(GpuStatus standing);

struct GpuResult {
  std::string serial;  ///< normal_serial; empty where nobody stated one
  std::string model;
  std::string hall;  ///< where it answered; for a missing one, where it should be
  std::string host;
  std::string uuid;
  GpuStatus standing = GpuStatus::missing;
  Level level = Level::declared;
  /// Names the device by its certified key, whatever its host says; zeros without a signature.
  Digest device{};
  Error reason;       ///< the rule that decided
  std::string words;  ///< what the rule is about: the other place, the kilometres
  // What the list says of it; empty where the list says nothing.
  std::string listed_model;
  std::string listed_hall;
  std::string chassis;  ///< the listed server that it counts for; empty in a list of accelerators
  /// It is not unexpected, but counts for no row of the list: another entry has taken the row, or
  /// there is none. Without these and the unexpected ones, there is one entry for each row.
  bool is_extra = false;
  std::string chip;  ///< as its certificate names it: "GH100"; empty without a signature
  /// When a beacon saw its answer, or else when the window opened; 0 without an answer.
  UnixMillis time;
  evidence::Answer firmware;  ///< compared with JudgeOptions::references
  /// Null unless it signed this challenge.
  std::shared_ptr<const evidence::Basis> proof;
};

/// One host's answer as a whole.
struct HostResult {
  std::string file;
  std::string host;
  std::string hall;
  Level level = Level::declared;   ///< of its description
  std::optional<double> km_most;   ///< from its hall at most, by its best beacon
  std::optional<UnixMillis> time;  ///< when a beacon first saw its statement
  Digest tpm{};                    ///< SHA-256 of the TPM's key; zeros where none vouches
  std::size_t accelerators = 0;    ///< that it describes
  Error reason;
  bool refused = false;    ///< the answer as a whole does not hold
  Errc tpm_certificate{};  ///< errc::stocktake_ek_*; 0 where no TPM signed
};

/// What was asked.
struct ChallengeSummary {
  std::string title;
  Digest digest{};
  UnixMillis from;
  UnixMillis until;
  std::size_t expected = 0;
  std::size_t beacons = 0;
  bool checks_place = false;  ///< beacons listen, and every hall has a radius
};

struct StocktakeResult {
  std::string title;   ///< of all challenges
  Digest challenge{};  ///< the first
  UnixMillis as_of;
  std::size_t expected = 0;
  std::vector<GpuResult> accelerators;  ///< those that need attention first
  std::vector<HostResult> hosts;
  bool rehearsal = false;  ///< reports were judged under another root than NVIDIA's
  std::vector<ChallengeSummary> challenges;
  std::size_t known_tpms = 0;  ///< that the auditor named
  /// Draws the sample for inspection. It comes from the list's salt, which hosts do not know.
  Digest sample_seed{};
  std::size_t skipped_rows = 0;  ///< of all lists
};

[[nodiscard]] std::size_t count_of(const StocktakeResult& judgement, GpuStatus standing);

/// Whether everything expected is present, and nothing else was found.
[[nodiscard]] bool is_complete(const StocktakeResult& judgement);

struct CompareOptions {
  /// When certificates have to be valid.
  UnixMillis as_of;
  /// With the built-in root unless this is a rehearsal. Must outlive the judge. Without one, the
  /// judge makes its own with the built-in root.
  const evidence::NvidiaVerifier* reports = nullptr;
  bool rehearsal = false;
  /// The last stocktake's, for what moved. Must outlive the judge.
  const StocktakeResult* before = nullptr;
  /// TPM keys that the auditor knows, any form of TpmKey::parse: descriptions they signed are L2.
  /// A bare key without its public area shows L1, as does a TPM whose certificate fails.
  std::vector<std::vector<Byte>> tpm_keys;
  // NOLINTBEGIN(readability-redundant-member-init)
  /// Certificates of TPM makers, PEM. Without them, issuers of endorsement certificates are not
  /// checked.
  std::string tpm_authorities = {};
  /// Reference values for firmware, and revocation answers. Both must outlive the judge.
  std::span<const evidence::ReferenceFile> references = {};
  const evidence::StapledAnswers* revocation = nullptr;
  // NOLINTEND(readability-redundant-member-init)
};

/// Checks that a challenge was made of this list. Errors: errc::stocktake_other_list.
[[nodiscard]] Result<void> check_list(const Challenge& challenge, const ExpectedList& expected);

/// Keeps a few hundred bytes of each accelerator, never its evidence. Answers are judged some
/// hundred at a time, on all cores. Not thread-safe.
class InventoryComparison {
 public:
  /// check_list holds for `expected`, or nothing is said of the list's worth.
  InventoryComparison(const Challenge& challenge, const Digest& digest,
                      const ExpectedList& expected, const CompareOptions& options);
  InventoryComparison(InventoryComparison&&) noexcept;
  InventoryComparison& operator=(InventoryComparison&&) noexcept;
  InventoryComparison(const InventoryComparison&) = delete;
  InventoryComparison& operator=(const InventoryComparison&) = delete;
  ~InventoryComparison();

  /// Another challenge of the same window, before any answer is taken: so that an accelerator which
  /// is shown in two halls under two challenges is found. Errors: errc::stocktake_windows.
  [[nodiscard]] Result<void> add(const Challenge& challenge, const Digest& digest,
                                 const ExpectedList& expected);

  /// An answer that does not hold is part of the judgement, not an error.
  void take(const std::string& file, ByteView content);

  [[nodiscard]] StocktakeResult finish() &&;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace daymark::stocktake
