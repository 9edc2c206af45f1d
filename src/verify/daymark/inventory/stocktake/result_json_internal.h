// Shared by the files that write and read the JSON of a result.
#pragma once

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/image/machines.h"

namespace daymark::stocktake::internal {

[[nodiscard]] inline nlohmann::ordered_json reason_json(const Error& reason, Language language) {
  return {{"code", static_cast<unsigned>(reason.code)},
          {"name", entry_of(reason.code).name},
          {"text", sentence(reason.code, language)}};
}

[[nodiscard]] inline std::string level_text(Level level) {
  return fmt::format("L{}", static_cast<unsigned>(level));
}

/// Adds "image_audit" and "machines". `result.image` must be set.
void add_image_json(const StocktakeResult& result, Language language, nlohmann::ordered_json& out);

/// Reads what a later stocktake needs from "image_audit".
[[nodiscard]] Result<ImageAudit> read_known_firmware(const nlohmann::json& audit);

}  // namespace daymark::stocktake::internal
