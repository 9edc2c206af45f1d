// Finds and queries one GPU of this machine, for `daymark status` and `daymark gpu why`.
#pragma once

#include <string>

#include "common/governor_access.h"
#include "common/session.h"

#include "daymark/node/health/facts.h"

namespace daymark::cli {

/// The local installation. Errors: errc::usage_wrong if there is none.
[[nodiscard]] Outcome<installation::Context> required_home(Language language);

/// Queries the governor at `socket`. If it belongs to the local installation, the agent's report is
/// added. The result's state is never an error. Errors: those of the governor, which say so if the
/// installation is not running.
[[nodiscard]] Outcome<health::GpuFacts> query_governor(const std::string& socket,
                                                       const Session& session);

/// The GPU's entry in JSON output.
[[nodiscard]] nlohmann::ordered_json gpu_json(const health::GpuFacts& gpu);

struct GpuView {
  nlohmann::ordered_json document;
  std::string text;
};

/// Everything about a GPU that has responded, including the assurance level of its status.
[[nodiscard]] Outcome<GpuView> view_of(const health::GpuFacts& gpu, const TpmTrust& tpm,
                                       const Session& session);

}  // namespace daymark::cli
