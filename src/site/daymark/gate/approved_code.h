// The set of approved code: the entries of lists of approved programs, and their libraries.
#pragma once

#include <set>
#include <span>
#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/governor/status.h"

namespace daymark::gate {

class ApprovedCode {
 public:
  /// Creates a set that approves nothing.
  ApprovedCode() = default;

  /// Reads the lists and their library files. If `status` shows that the licence or a policy
  /// requires particular lists, all other lists are ignored, because the user who starts a job
  /// could supply any list. Errors: read and parse errors, and errc::gate_libraries_other. The
  /// subject is the file.
  [[nodiscard]] static Outcome<ApprovedCode> read(std::span<const std::string> files,
                                                  const governor::Status* status);

  [[nodiscard]] bool approves(const Digest& digest) const { return digests_.contains(digest); }

 private:
  Outcome<void> add(const std::string& file, std::span<const Digest> asked);

  std::set<Digest> digests_;
};

}  // namespace daymark::gate
