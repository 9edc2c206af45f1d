// What a reader should know before relying on the figures of an account.
#pragma once

#include <string>
#include <vector>

#include "daymark/usage/account/account.h"

namespace daymark::usage::internal {

/// A name that is safe to print, such as "GPU 3" or "node2 GPU 3".
[[nodiscard]] std::string gpu_name_of(const ChipAccount& chip);

/// A remark that applies to many GPUs names the first few and counts the others.
[[nodiscard]] std::vector<std::string> remarks_on(const Account& account);

/// Says how much of the totals is estimated across gaps, if there are any. It is a warning if gaps
/// that are much longer than the usual step make up a tenth of the time or the energy.
[[nodiscard]] std::optional<InputNote> note_on_gaps(const Account& account);

}  // namespace daymark::usage::internal
