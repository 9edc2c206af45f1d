// What schedulers, container engines and clusters ask before work starts: may it?
//
// The answer is no permit: it says what the chips would say, and reserves nothing. What holds is
// the permit that the job gets when it runs (gate/kernel/device_gate.h, pod/).
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/governor/status.h"

namespace daymark::gate {

struct JobRequest {
  /// The scheduler's name for it, "slurm:12"; may be empty.
  std::string job = {};          // NOLINT(readability-redundant-member-init)
  std::uint32_t chips = 1;       ///< that are to work together, on all hosts
  std::uint32_t chips_here = 1;  ///< of them on this host; 0: only its size is judged
  std::uint8_t job_class = 0;
  bool may_share = false;  ///< whether chips count that have another job now
  bool is_queued = false;  ///< waits for its turn: other jobs are not added up with it
};

/// Refuses with the chip's own reason (errc::gov_*), or with that of the way to it.
using JobCheck = std::function<Outcome<void>(const JobRequest&)>;

/// What one chip would say, by its status. With `chips_here` 0 only its licence matters.
/// Errors: the governor's refusals.
[[nodiscard]] Result<void> judge(const governor::Status& status, const JobRequest& question);

/// A governor of this machine, and where its agent writes down what it knows.
struct LocalGovernor {
  std::string name;
  std::string socket;      ///< agent/transport.h
  std::string state_file;  ///< may be empty
};

/// Whether the chip only observed when its agent last wrote its state file.
[[nodiscard]] bool observed_last(const std::string& state_file);

/// Those whose accelerators are in the machine.
[[nodiscard]] std::vector<LocalGovernor> present_chips(std::span<const LocalGovernor> chips);

/// Whether enough chips say yes, and one that has a licence allows the size, if any has one. Absent
/// chips are not asked. A governor that does not answer says yes
/// where its chip only observed when its agent last wrote, and no otherwise: within three seconds,
/// since whoever asks holds work up. Errors: the first refusal; errc::admission_chips where the
/// host has fewer chips.
[[nodiscard]] Outcome<void> ask_chips(const JobRequest& question,
                                      std::span<const LocalGovernor> chips);

}  // namespace daymark::gate
