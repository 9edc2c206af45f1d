// Assigns this machine's GPUs to jobs by requesting permits from their governors. A GPU has one
// permit at a time.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/permits/gpu_request.h"
#include "daymark/governor/client.h"

namespace daymark::permits {

/// A connection to a local governor. Its signatures are not checked, because anyone who can write
/// to its socket can also open the gate.
struct GovernorConnection {
  std::string name;
  governor::Transport transport;
  /// Whether the GPU was in observe-only mode when its agent last saved its state. This is used
  /// while the governor does not answer.
  bool observed_last = false;
  /// Optional. Returns true if the GPU has been removed from the machine.
  std::function<bool()> is_absent = nullptr;
  /// The number of the GPU's dies or partitions. Schedulers and device files count those.
  unsigned devices = 1;
};

struct GpuGrant {
  std::vector<std::string> chips;
  Millis life;     ///< The remaining lifetime of the shortest permit.
  Errc finding{};  ///< In observe-only mode, the reason why the job would have been refused.
};

struct GrantRequest {
  JobId job;
  GpuRequest need;
  Millis life;
  bool is_other = false;  ///< The request has changed since the job's permits were issued.
  /// The GPUs that the job has open. A job that accepts any GPUs gets these first, and is refused
  /// if one of them refuses. With a permit for another GPU, it would continue on a suspended one.
  std::vector<std::string> in_use = {};
};

/// Not thread-safe.
class GpuAllocator {
 public:
  explicit GpuAllocator(std::vector<GovernorConnection> governors);

  /// The request counts dies and partitions, and the job gets the whole cards that they are on.
  /// Obtains or renews permits on as many GPUs as the job needs, or else changes nothing. A
  /// single-GPU job may share a GPU with its holder, because that does not enlarge any cluster.
  /// Errors: the governors' refusals (errc::gov_*), connection errors, and errc::admission_chips if
  /// the job requests GPUs that this machine does not have, or errc::permits_foreign_gpu.
  [[nodiscard]] Outcome<GpuGrant> get(const GrantRequest& request);

  /// The GPUs on which the job would be permitted once their licences apply. It takes no permit,
  /// and disregards other jobs. Errors: as for get().
  [[nodiscard]] Outcome<std::vector<std::string>> predict(
      const GpuRequest& request, const std::vector<std::string>& in_use = {});

  void end(const JobId& job);

  /// Converts a request from dies and partitions to cards.
  [[nodiscard]] GpuRequest cards_of(const GpuRequest& need) const;

  /// The name of the GPU that has the die or partition at this position, or an empty string.
  [[nodiscard]] std::string gpu_at(unsigned position);

  /// Queries each governor for its state and its current job.
  void look();

  /// Whether no GPU enforces limits.
  [[nodiscard]] bool all_observe() const;

  /// A counter that increases whenever a refused job might now be permitted.
  [[nodiscard]] std::uint64_t changes() const { return changes_; }

 private:
  /// The governor's latest status.
  struct LastStatus {
    governor::Standing standing{};
    std::uint64_t licence = 0;
    JobId job;  ///< May be a job that this allocator does not know, such as one from `gate run`.
  };

  struct Chip {
    GovernorConnection governor;
    std::optional<LastStatus> status;
    JobId holder;  ///< All zeros if this allocator has not assigned the GPU.

    [[nodiscard]] bool is_held_by(const JobId& job) const;
    [[nodiscard]] bool is_free() const;
  };

  [[nodiscard]] std::vector<Chip*> present_chips();
  [[nodiscard]] Outcome<std::vector<Chip*>> named_chips(const GpuRequest& need);
  [[nodiscard]] Outcome<GpuGrant> get_cards(const GrantRequest& request);
  [[nodiscard]] Outcome<std::vector<Chip*>> candidates(const GrantRequest& request);
  [[nodiscard]] std::vector<Chip*> with_used_first(std::vector<Chip*> chips,
                                                   const GrantRequest& request);
  [[nodiscard]] static Outcome<governor::Permit> permit_on(const Chip& chip,
                                                           const GrantRequest& request);
  void give_back(Chip& chip);
  void release(const JobId& job, const std::vector<std::string>& kept);

  std::vector<Chip> chips_;
  std::uint64_t changes_ = 0;
};

}  // namespace daymark::permits
