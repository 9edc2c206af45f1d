// Compares an inventory list with the hosts' answers to a stocktake. The result says which of the
// expected GPUs are present, at which evidence level, and what else the answers contain. It works
// offline, and the same files always give the same result.
//
//   InventoryComparison comparison(challenge, digest, expected, options);
//   for (each file) comparison.take(name, content);
//   const StocktakeResult result = std::move(comparison).finish();
//
// The steps are in these files, in this order:
//   check_answer.cc     verifies one answer, with check_location.cc for its beacon receipts
//   cloud_answers.cc    verifies the answers of GPU clouds, once all collateral has been read
//   image/machines.cc   chooses one answer for each machine that booted the audit image
//   merge_answers.cc    merges repeated answers from the same host, and finds a key, serial,
//                       chassis or TPM that is in two locations
//   compare_list.cc     compares each GPU with the list and with the previous result, assigns GPUs
//                       to rows, and reports the remaining rows as missing
//   claims.cc           finds each host's region, and the dates that the reader can trust
//
// A contradiction is always based on something that was signed or stated, never on a delay: a short
// round trip proves that a host is near, but a long one proves nothing. If two statements conflict
// and nothing shows which is right, both are reported. See docs/spec/inventory.md.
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
class AscendRoots;
class Basis;
}  // namespace daymark::evidence

namespace daymark::evidence::cvm {
class AnswerVerifier;
}  // namespace daymark::evidence::cvm

namespace daymark::locate {
struct Location;
}  // namespace daymark::locate

namespace daymark::stocktake {

/// The outcome of a stocktake for one GPU.
enum class GpuStatus : unsigned char {
  present,     ///< It is listed and signed this challenge itself.
  declared,    ///< It is listed, but is only self-reported by its host.
  missing,     ///< It is listed, but appears in no answer.
  twice,       ///< Its key or serial appears in two locations.
  unexpected,  ///< It appears in an answer, but is not listed.
  /// Its site differs from the list, or its site, host or serial differs from the previous result.
  moved,
  elsewhere,  ///< No beacon's round trip shows that its host is within the site's radius.
  refused,    ///< Its evidence is stale, replayed, forged, or from another device or model.
  vouched,    ///< It is listed, and reported by a host whose TPM the auditor knows.
};

/// Returns the name that is used in JSON and CSV, such as "present", "unsigned" or "missing".
[[nodiscard]] std::string_view name_of(GpuStatus status);

/// Which key signed for a GPU. One GPU can have several of them, and nothing links them.
enum class Signer : unsigned char {
  none,
  gpu,              ///< The key that an NVIDIA GPU uses in confidential mode.
  gpu_through_bmc,  ///< The key of an NVIDIA GPU's security processor, which answers the BMC.
  erot,             ///< The key of the root-of-trust chip beside a Hopper GPU.
  ascend,           ///< The attestation key of an Ascend NPU.
};

struct AnswerTiming;
struct CloudAnswer;
struct ComputeResult;
struct ImageAudit;
struct ReaderChoices;
struct SignedMeasurements;

struct GpuResult {
  std::string serial;  ///< Normalised with normal_serial. Empty if none was stated.
  std::string model;
  std::string hall;  ///< The site where it answered or, if it is missing, where it is listed.
  std::string host;
  std::string uuid;
  GpuStatus standing = GpuStatus::missing;
  Level level = Level::declared;
  /// Identifies the device by its certified key, regardless of what its host states. All zeros if
  /// it did not sign.
  Digest device{};
  Error reason;       ///< The rule that decided the status.
  std::string words;  ///< Details of the reason, such as the other location or a distance.
  // The values from the inventory list. They are empty if the list has none.
  std::string listed_model;
  std::string listed_hall;
  /// The listed server that it counts for. Empty if the list is of single GPUs.
  std::string chassis;
  /// True if it is not `unexpected` but counts for no row, because another entry took the row or no
  /// row exists. Without these entries and the unexpected ones, there is exactly one entry for each
  /// row of the list.
  bool is_extra = false;
  std::string chip;  ///< The chip in its certificate, such as "GH100". Empty if it did not sign.
  /// When a beacon saw its answer, or else when the window opened. It is 0 if there is no answer.
  UnixMillis time;
  evidence::Answer firmware;  ///< The result of the comparison with CompareOptions::references.
  /// Null unless it signed this challenge.
  std::shared_ptr<const evidence::Basis> proof;
  Signer signer = Signer::none;
  bool is_from_bmc = false;  ///< True if a BMC described it, and not its host's driver.
  /// Null unless an NVIDIA device signed this challenge. Equal values are shared.
  std::shared_ptr<const SignedMeasurements> measurements = nullptr;
  /// Null unless a beacon saw its answer. For an answer from a BMC, it is that of the collector.
  std::shared_ptr<const AnswerTiming> timing = nullptr;
  /// Set if it has moved since the previous result, and the list names its new site.
  std::string moved_from = {};  // NOLINT(readability-redundant-member-init)
  /// The region of its own host. Null if that was not measured, or the reader did not ask for it.
  std::shared_ptr<const locate::Location> location = nullptr;
  bool is_date_proved = false;  ///< By a beacon or a challenge that the reader trusts.
  bool is_from_cloud = false;   ///< True if only a cloud's answer shows it.
  /// The normalised chassis serials in its answer, or null.
  std::shared_ptr<const std::vector<std::string>> stated_chassis = nullptr;
};

/// The result for one host's answer as a whole.
struct HostResult {
  std::string file;
  std::string host;
  std::string hall;
  Level level = Level::declared;   ///< The evidence level of its description.
  std::optional<double> km_most;   ///< The best upper bound on its distance from the site.
  std::optional<UnixMillis> time;  ///< When a beacon first saw its statement.
  Digest tpm{};                    ///< The SHA-256 of the TPM's key, or zeros if no TPM signed.
  std::size_t accelerators = 0;    ///< The number of GPUs that it describes.
  Error reason;
  bool refused = false;    ///< True if the whole answer was rejected.
  Errc tpm_certificate{};  ///< One of errc::stocktake_ek_*, or 0 if no TPM signed.
};

/// A challenge as the result reports it.
struct ChallengeSummary {
  std::string title;
  Digest digest{};
  UnixMillis from;
  UnixMillis until;
  std::size_t expected = 0;
  std::size_t beacons = 0;
  bool checks_place = false;  ///< True if there are beacons and every site has a radius.
  std::vector<ListeningBeacon> beacon_list = {};  // NOLINT(readability-redundant-member-init)
  bool is_scheduled = false;                      ///< True if it was made before its window opened.
  bool is_trusted = false;                        ///< True if the reader named it with --trust.
};

struct StocktakeResult {
  std::string title;   ///< The titles of all challenges.
  Digest challenge{};  ///< The first one.
  UnixMillis as_of;
  std::size_t expected = 0;
  std::vector<GpuResult> accelerators;  ///< Those that need attention come first.
  std::vector<HostResult> hosts;
  /// True in a simulation, which uses a root certificate other than NVIDIA's.
  bool rehearsal = false;
  std::vector<ChallengeSummary> challenges;
  std::size_t known_tpms = 0;  ///< The number of TPM keys that the auditor supplied.
  /// The seed of the inspection sample. It is derived from the list's salt, which hosts don't know.
  Digest sample_seed{};
  std::size_t skipped_rows = 0;  ///< The total over all lists.
  /// The best compute challenge of each host, sorted by host. These change no GPU's status.
  // NOLINTNEXTLINE(readability-redundant-member-init)
  std::vector<std::shared_ptr<const ComputeResult>> compute = {};
  bool has_zone = false;  ///< True if the reader asked about countries or another zone.
  std::vector<std::string> mappings = {};  ///< ExpectedList::mapping of each list that has one.
  std::vector<std::shared_ptr<const CloudAnswer>> cloud_answers = {};  ///< Sorted by file.
  std::shared_ptr<const ImageAudit> image = nullptr;  ///< Set if a challenge demands the image.
  bool is_order_unclear = false;  ///< True if the previous result did not begin before this one.
  std::vector<std::string> unused_trust = {};  ///< Values of --trust that match nothing here.
};

[[nodiscard]] std::size_t count_of(const StocktakeResult& result, GpuStatus status);

/// True if every expected GPU is present and nothing else was found.
[[nodiscard]] bool is_complete(const StocktakeResult& result);

struct CompareOptions {
  /// The time at which certificates must be valid.
  UnixMillis as_of;
  /// Verifies the GPUs' reports, and must outlive the comparison. It uses the built-in root
  /// certificate except in a simulation (`rehearsal`). If it is null, the comparison creates one
  /// with the built-in root.
  const evidence::NvidiaVerifier* reports = nullptr;
  bool rehearsal = false;
  /// The previous result, used to find GPUs that moved. It must outlive the comparison.
  const StocktakeResult* before = nullptr;
  /// TPM keys that the auditor knows, in any format of TpmKey::parse. A description that one of
  /// them signed reaches L2. It only reaches L1 if the key lacks its public area or the TPM's
  /// certificate is invalid.
  std::vector<std::vector<Byte>> tpm_keys;
  // NOLINTBEGIN(readability-redundant-member-init)
  /// Certificates of TPM makers (PEM). Without them, the issuers of endorsement certificates are
  /// not checked.
  std::string tpm_authorities = {};
  /// Firmware reference values and revocation responses. Both must outlive the comparison.
  std::span<const evidence::ReferenceFile> references = {};
  const evidence::StapledAnswers* revocation = nullptr;
  /// Without these, no Ascend quote counts as a signature. They must outlive the comparison.
  const evidence::AscendRoots* ascend_roots = nullptr;
  /// Without it, nothing is trusted and no region is computed. It must outlive the comparison.
  const ReaderChoices* reader = nullptr;
  /// Verifies the answers of clouds, under the same GPU root as `reports`. If it is null, the
  /// vendors' roots are used, even in a simulation.
  const evidence::cvm::AnswerVerifier* cloud_verifier = nullptr;
  // NOLINTEND(readability-redundant-member-init)
};

/// Checks that the challenge was created from this list. Errors: errc::stocktake_other_list.
[[nodiscard]] Result<void> check_list(const Challenge& challenge, const ExpectedList& expected);

/// Verifies answers in batches of a few hundred, on all cores. It keeps a few hundred bytes per GPU
/// and each distinct set of measurements. It is not thread-safe.
class InventoryComparison {
 public:
  /// Call check_list first. Otherwise nothing shows that `expected` belongs to the challenge.
  InventoryComparison(const Challenge& challenge, const Digest& digest,
                      const ExpectedList& expected, const CompareOptions& options);
  InventoryComparison(InventoryComparison&&) noexcept;
  InventoryComparison& operator=(InventoryComparison&&) noexcept;
  InventoryComparison(const InventoryComparison&) = delete;
  InventoryComparison& operator=(const InventoryComparison&) = delete;
  ~InventoryComparison();

  /// Adds another challenge with an overlapping window, so that a GPU that answers for two sites
  /// under two challenges is detected. Call it before take. Errors: errc::stocktake_windows.
  [[nodiscard]] Result<void> add(const Challenge& challenge, const Digest& digest,
                                 const ExpectedList& expected);

  /// Takes a host's or cloud's answer, collateral or a compute result. An invalid one is not an
  /// error. It is reported in the result.
  void take(const std::string& file, ByteView content);

  [[nodiscard]] StocktakeResult finish() &&;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace daymark::stocktake
