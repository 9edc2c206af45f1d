// The result of a stocktake with the audit image for each machine.
#pragma once

#include <map>
#include <optional>

#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/image/verify_boot.h"

namespace daymark::stocktake {

enum class MachineStatus : unsigned char { differs, not_shown, confirmed };

struct MachineResult {
  ListedMachine listed;
  MachineStatus status = MachineStatus::not_shown;
  Errc reason{};
  /// That of the answer that counts, or else of a rejected one. Null if its TPM attested nothing.
  std::shared_ptr<const VerifiedBoot> boot;
  bool is_accepted = false;  ///< True if it ran an approved image within the window.
  HostResult host;
  std::shared_ptr<const AnswerTiming> timing;
  std::shared_ptr<const locate::Location> location;
  std::vector<GpuResult> gpus;
  /// The positions in StocktakeResult::accelerators of the GPUs that it reported or is listed with.
  std::vector<std::size_t> gpu_indices;
  std::vector<unsigned> changed_pcrs;     ///< Among PCRs 0 to 3.
  std::vector<unsigned> unrecorded_pcrs;  ///< Those for which there was nothing to compare with.
  bool has_other_firmware = false;        ///< True if another of its answers had other values.
};

struct MachineSample {
  Digest challenge{};
  bool is_trusted = false;  ///< True if the reader trusts the challenge, and so its list and image.
  std::size_t drawn = 0;
  std::size_t population = 0;
};

struct ImageAudit {
  std::vector<MachineSample> samples;   ///< One for each challenge that demands the image.
  std::vector<MachineResult> machines;  ///< Those that need attention come first.
  std::map<Digest, std::shared_ptr<const VerifiedBoot>> unlisted;  ///< By endorsement key.
  /// What a later stocktake compares with, by endorsement key. A change does not replace these
  /// values, because a second boot with the same firmware explains nothing.
  std::map<Digest, FirmwarePcrs> known_firmware;
};

namespace internal {

struct CheckedAnswer;
struct IssuedChallenge;

/// Lets one answer count for each machine, and removes the GPUs from its others. Otherwise, one GPU
/// could be counted in another slot at each boot. Returns nothing if no challenge demands the
/// image.
[[nodiscard]] std::optional<ImageAudit> choose_machine_answers(
    std::span<const IssuedChallenge> challenges, const StocktakeResult* before,
    std::vector<CheckedAnswer>& answers);

/// Turns a missing GPU into a difference if its machine answered, because the image then states
/// that it is not there. The GPUs of a silent machine remain "not shown".
void mark_absent_gpus(const ImageAudit& audit, StocktakeResult& result);

/// Sets each machine's status once its GPUs have been compared with the list.
void conclude_machines(const StocktakeResult& result, ImageAudit& audit);

}  // namespace internal

/// True if every machine is confirmed and every GPU matches the list. Rejected answers do not
/// matter, because anyone can send one. `result.image` must be set.
[[nodiscard]] bool is_image_audit_complete(const StocktakeResult& result);

}  // namespace daymark::stocktake
