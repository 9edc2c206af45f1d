// A file or directory that is written under a temporary name and renamed when it is complete.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"

namespace daymark::sealing {

/// Unfinished output is removed on destruction. An existing target is never replaced.
class StagedOutput {
 public:
  StagedOutput(std::string target, Random& random);
  StagedOutput(const StagedOutput&) = delete;
  StagedOutput& operator=(const StagedOutput&) = delete;
  StagedOutput(StagedOutput&&) = delete;
  StagedOutput& operator=(StagedOutput&&) = delete;
  ~StagedOutput();

  /// The temporary name, next to the target. The caller creates the file or directory.
  [[nodiscard]] const std::string& path() const { return path_; }

  /// Syncs the output and renames it. Errors: errc::file_exists, errc::file_not_written.
  [[nodiscard]] Outcome<void> commit();

 private:
  [[nodiscard]] Outcome<void> rename_to_target() const;

  std::string target_;
  std::string path_;
  bool committed_ = false;
};

}  // namespace daymark::sealing
