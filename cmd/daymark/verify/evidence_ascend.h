// The part of `verify evidence` that handles the quotes of Ascend NPUs.
#pragma once

#include "daymark/evidence/ascend/verify_quote.h"
#include "daymark/evidence/verify.h"

namespace daymark::cli {

/// Reads the file of --ascend-root. Returns none if `file` is empty.
[[nodiscard]] Outcome<std::optional<evidence::AscendRoots>> read_ascend_root_file(
    const std::string& file);

/// The verdict is undecided if `question` asks for a check that Ascend quotes do not support.
[[nodiscard]] Outcome<evidence::EvidenceVerdict> verify_ascend_file(
    const evidence::NamedContent& file, const evidence::Question& question,
    const std::optional<evidence::AscendRoots>& roots);

}  // namespace daymark::cli
