// The runs behind run_token_conformance, and what they share.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/base/failure.h"
#include "daymark/conformance/count.h"
#include "daymark/evidence/tokens/cose_key.h"

namespace daymark::evidence {

/// Returns the file itself or, for a directory, the sorted files below it whose names have this
/// ending.
[[nodiscard]] std::vector<std::string> vector_files(const std::string& path,
                                                    std::string_view ending);

[[nodiscard]] Outcome<nlohmann::json> read_json_vector(const std::string& file);

/// The name of an error, "accepted" for none.
[[nodiscard]] std::string_view verdict_name(const Result<void>& verdict);

[[nodiscard]] Outcome<ConformanceCount> run_cose_conformance(const std::string& path);
[[nodiscard]] Outcome<ConformanceCount> run_ecdsa_conformance(const std::string& path);
[[nodiscard]] Outcome<ConformanceCount> run_eat_conformance(const std::string& path);
[[nodiscard]] Outcome<ConformanceCount> run_corim_conformance(const std::string& path);
[[nodiscard]] Outcome<ConformanceCount> run_ear_conformance(const std::string& path);
[[nodiscard]] Outcome<ConformanceCount> run_oms_conformance(const std::string& path);

}  // namespace daymark::evidence
