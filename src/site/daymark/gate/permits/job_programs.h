// The approved program that a job runs, for licences that ask for one: found among its processes,
// shown to the chip with its proof.
//
// One that is on the lists is enough. What else runs in the job is not looked at.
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
  std::string name;  ///< as the lists have it
  Digest digest{};
  std::vector<gate::ApprovedPrograms::Place> places;  ///< in each list that has it

  /// Views this.
  void put_into(governor::PermitRequest& request) const;
};

/// Not thread-safe.
class JobPrograms {
 public:
  /// `lists` are files, as `daymark gate approve` makes them; without any no job is looked at.
  /// Errors: those of reading and parsing them.
  [[nodiscard]] static Outcome<JobPrograms> open(std::vector<std::string> lists,
                                                 std::string processes = "/proc");

  [[nodiscard]] bool are_asked() const { return !files_.empty(); }

  /// The same object for the same program, as long as the lists stay; nothing where none of the
  /// job's is listed. Reads the lists anew, and goes on with the old ones where that fails.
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
  std::map<Digest, std::shared_ptr<const ProgramProofs>> known_;  ///< none: unlisted
};

}  // namespace daymark::permits
