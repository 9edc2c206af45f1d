// Writes the scenario's HTML report and proof. Files that something else wrote are never replaced.
#pragma once

#include <string>

#include "daymark/sim/supernode/scenario.h"

namespace daymark::supernode {

inline constexpr std::string_view page_name = "supernode.html";
inline constexpr std::string_view proof_name = "supernode.proof";

/// Checks that both files can be written, and leaves the directory as it was. Call this before
/// running the scenario. Errors: errc::supernode_folder, errc::file_not_written.
[[nodiscard]] Outcome<void> check_directory(const std::string& directory);

/// Creates the directory if necessary. If the result has no proof, only the report is written and
/// any earlier proof is removed. Errors: as above.
[[nodiscard]] Outcome<void> write_result(const ScenarioResult& result,
                                         const std::string& directory);

// Names from version 0.2.
[[nodiscard]] inline Outcome<void> check_folder(const std::string& directory) {
  return check_directory(directory);
}

[[nodiscard]] inline Outcome<void> write_account(const ScenarioResult& result,
                                                 const std::string& directory) {
  return write_result(result, directory);
}

}  // namespace daymark::supernode
