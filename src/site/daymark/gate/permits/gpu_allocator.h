// The chips of this machine, each with one running permit: which job holds which, asked of their
// governors.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/permits/gpu_request.h"
#include "daymark/governor/client.h"

namespace daymark::permits {

/// A governor of this machine. Its signatures are not checked: who may write to its socket may open
/// the gate as well.
struct GovernorConnection {
  std::string name;
  governor::Transport transport;
  /// Whether the chip only observed when its agent last wrote; for a governor that does not answer.
  bool observed_last = false;
  /// Whether its accelerator is not in the machine; may be empty.
  std::function<bool()> is_absent = nullptr;
};

struct GpuGrant {
  std::vector<std::string> chips;
  Millis life;     ///< of the shortest of their permits, from now on
  Errc finding{};  ///< what would refuse it, where the chips only observe
};

/// What is asked for a job.
struct GrantRequest {
  JobId job;
  GpuRequest need;
  Millis life;
  bool is_other = false;  ///< not the need that the job's permits were given for
};

/// Not thread-safe.
class GpuAllocator {
 public:
  explicit GpuAllocator(std::vector<GovernorConnection> doors);

  /// Gets, or renews, a permit of as many chips as the job needs, or changes nothing. A job of a
  /// single chip may share it with the job that holds it: it adds none to those that work together.
  /// Errors: the governors' refusals (errc::gov_*), those of the way to them; errc::admission_chips
  /// where the job asks for chips that are not here.
  [[nodiscard]] Outcome<GpuGrant> get(const GrantRequest& question);

  void end(const JobId& job);

  /// Asks the governors how they stand, and whose permits run.
  void look();

  /// Whether no chip limits anybody.
  [[nodiscard]] bool all_observe() const;

  /// Grows whenever a job that was refused may be permitted.
  [[nodiscard]] std::uint64_t changes() const { return changes_; }

 private:
  /// What its last status said.
  struct Seen {
    governor::Standing standing{};
    std::uint64_t licence = 0;
    JobId job;  ///< also one that this desk does not know: of `gate run`
  };

  struct Chip {
    GovernorConnection door;
    std::optional<Seen> seen;
    JobId holder;  ///< zeros: free, as far as this desk knows

    [[nodiscard]] bool is_held_by(const JobId& job) const;
    [[nodiscard]] bool is_free() const;
  };

  [[nodiscard]] Outcome<std::vector<Chip*>> candidates(const GrantRequest& question);
  [[nodiscard]] static Outcome<governor::Permit> permit_on(const Chip& chip,
                                                           const GrantRequest& question);
  void give_back(Chip& chip);
  void release(const JobId& job, const std::vector<std::string>& kept);

  std::vector<Chip> chips_;
  std::uint64_t changes_ = 0;
};

}  // namespace daymark::permits
