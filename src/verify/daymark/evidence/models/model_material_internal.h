// Reads parts of Sigstore's JSON (protobuf-specs: bundle v0.3, trusted root v0.1).
#pragma once

#include <nlohmann/json.hpp>

#include "daymark/base/result.h"
#include "daymark/evidence/models/model_material.h"

namespace daymark::evidence::sigstore {

/// Decodes a base64 field. The result is empty if the field is missing or malformed.
[[nodiscard]] std::vector<Byte> base64_field(const nlohmann::json& object, const char* name);

/// Errors: errc::model_bundle.
[[nodiscard]] Result<LogEntry> read_log_entry(const nlohmann::json& value);
/// Timestamps in DER. Errors: errc::model_bundle.
[[nodiscard]] Result<std::vector<std::vector<Byte>>> read_timestamps(const nlohmann::json& value);

}  // namespace daymark::evidence::sigstore
