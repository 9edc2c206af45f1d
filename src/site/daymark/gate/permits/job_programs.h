// Finds an approved program among a job's processes, for licences that require one, and builds its
// inclusion proofs.
//
// One listed program is enough. The job's other processes are not checked.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/gate/code_digests.h"
#include "daymark/gate/permits/job_cgroups.h"
#include "daymark/gate/program.h"

namespace daymark::permits {

struct ProgramProofs {
  std::string name;  ///< The program's name in the lists.
  Digest digest{};
  std::vector<gate::ApprovedPrograms::Place> places;  ///< One proof per list that contains it.

  /// The request points into this object afterwards.
  void put_into(governor::PermitRequest& request) const;
};

/// Not thread-safe.
class JobPrograms {
 public:
  /// `lists` are files from `daymark gate approve`. If there are none, jobs are not inspected.
  /// Errors: read and parse errors.
  [[nodiscard]] static Outcome<JobPrograms> open(std::vector<std::string> lists,
                                                 std::string processes = "/proc");

  [[nodiscard]] bool are_asked() const { return !files_.empty(); }

  /// Returns null if the job runs no listed program. A program yields the same object until the
  /// lists change. Each call reads the lists again, and keeps the old ones if that fails.
  [[nodiscard]] std::shared_ptr<const ProgramProofs> of(const FoundJob& job);

 private:
  using Lists = std::vector<gate::ApprovedPrograms>;

  JobPrograms(std::vector<std::string> files, std::string processes, Lists lists)
      : files_(std::move(files)), processes_(std::move(processes)), lists_(std::move(lists)) {}

  [[nodiscard]] static Outcome<Lists> read(const std::vector<std::string>& files);
  void read_again();
  [[nodiscard]] std::shared_ptr<const ProgramProofs> run_by(int process);
  [[nodiscard]] std::shared_ptr<const ProgramProofs> find(const Digest& digest) const;

  std::vector<std::string> files_;
  std::string processes_;
  Lists lists_;
  gate::CodeDigests digests_;
  std::map<Digest, std::shared_ptr<const ProgramProofs>> known_;  ///< Null if unlisted.
};

}  // namespace daymark::permits
