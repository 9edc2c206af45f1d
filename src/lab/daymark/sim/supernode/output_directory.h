// Where a rehearsal leaves its page and its proof. Nothing that somebody else wrote is replaced.
#pragma once

#include <string>

#include "daymark/sim/supernode/scenario.h"

namespace daymark::supernode {

inline constexpr std::string_view page_name = "supernode.html";
inline constexpr std::string_view proof_name = "supernode.proof";

/// Before the story begins: that both files can be written. Leaves the folder as it was. Errors:
/// errc::supernode_folder, errc::file_not_written.
[[nodiscard]] Outcome<void> check_folder(const std::string& folder);

/// Makes the folder where it is missing. Without a proof the page alone is written, and the proof
/// of an earlier rehearsal is removed. Errors: as above.
[[nodiscard]] Outcome<void> write_account(const ScenarioResult& account, const std::string& folder);

}  // namespace daymark::supernode
