// The running pods to which the kubelet has assigned devices, whether or not they use them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "daymark/node/job_ends.h"

namespace daymark::node {

/// Not thread-safe.
class PodAssignments {
 public:
  /// `kubelet` is the kubelet's root directory. The other arguments are as for JobEnds.
  PodAssignments(const std::string& kubelet, std::string cgroups, Clock& clock);

  /// Each pod has a name such as "pod:UID" and its device IDs, and the caller may complete its
  /// label. There are none if the kubelet's checkpoint cannot be read. The pointers are valid until
  /// the next call.
  [[nodiscard]] std::vector<JobNote*> running();

 private:
  void refresh();

  std::string checkpoint_;
  std::filesystem::file_time_type changed_;
  std::vector<JobNote> pods_;
  JobEnds ends_;
};

}  // namespace daymark::node
