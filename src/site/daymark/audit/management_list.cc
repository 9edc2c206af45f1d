#include "daymark/audit/management_list.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "daymark/audit/errors.h"
#include "daymark/base/json.h"

namespace daymark::audit {

namespace {

constexpr std::size_t functions_max = 1024;

Outcome<std::vector<PermittingSetting>> read_settings(const JsonNode& list) {
  DAYMARK_TRY(const std::vector<JsonNode> items, list.items());
  std::vector<PermittingSetting> out;
  for (const JsonNode& item : items) {
    PermittingSetting& setting = out.emplace_back();
    const std::array fields{std::pair("file", &setting.file), std::pair("name", &setting.name),
                            std::pair("value", &setting.value)};
    for (const auto& [name, text] : fields) {
      DAYMARK_TRY(const JsonNode field, item.at(name));
      DAYMARK_TRY(*text, field.text());
    }
  }
  return out;
}

Outcome<ManagementFunction> read_function(const JsonNode& entry) {
  ManagementFunction out;
  const std::array texts{std::pair("name", &out.name), std::pair("of", &out.vendor),
                         std::pair("kind", &out.kind), std::pair("can", &out.can),
                         std::pair("shut", &out.shut)};
  for (const auto& [name, text] : texts) {
    DAYMARK_TRY(const JsonNode field, entry.at(name));
    DAYMARK_TRY(*text, field.text());
    if (text->empty()) return field.invalid("is empty");
  }
  const std::array lists{std::pair("processes", &out.processes), std::pair("units", &out.units),
                         std::pair("files", &out.files), std::pair("doors", &out.doors),
                         std::pair("sources", &out.sources)};
  for (const auto& [name, list] : lists) {
    const auto field = entry.find(name);
    if (!field) continue;
    DAYMARK_TRY(*list, field->texts());
  }
  if (const auto settings = entry.find("settings")) {
    DAYMARK_TRY(out.settings, read_settings(*settings));
  }
  DAYMARK_CHECK(entry.has_only({"name", "of", "kind", "can", "shut", "processes", "units", "files",
                                "doors", "settings", "sources"}));

  const auto is_https = [](const std::string& url) { return url.starts_with("https://"); };
  if (out.sources.empty() || !std::ranges::all_of(out.sources, is_https)) {
    return entry.error("sources must be a list of https:// URLs");
  }
  const bool is_detectable = !out.processes.empty() || !out.units.empty() || !out.files.empty() ||
                             !out.doors.empty() || !out.settings.empty();
  if (!is_detectable) {
    return entry.error(
        "it needs at least one of `processes`, `units`, `files`, `doors` and `settings`");
  }
  return out;
}

}  // namespace

Outcome<ManagementList> read_management(std::string_view text, std::string subject) {
  constexpr std::size_t date_size = 10;
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(text, {std::move(subject), errc::audit_management}));
  const JsonNode root = document.root();
  ManagementList out;
  DAYMARK_TRY(const JsonNode date, root.at("as_of"));
  DAYMARK_TRY(out.as_of, date.text());
  if (out.as_of.size() != date_size) return date.must_be("a date such as 2026-01-31");
  DAYMARK_CHECK(root.has_only({"as_of", "functions"}));
  DAYMARK_TRY(const JsonNode functions, root.at("functions"));
  DAYMARK_TRY(const std::vector<JsonNode> entries, functions.items(functions_max));
  for (const JsonNode& entry : entries) {
    const JsonNode labelled = entry.labelled(fmt::format("entry {}", out.functions.size() + 1));
    DAYMARK_TRY(out.functions.emplace_back(), read_function(labelled));
  }
  return out;
}

}  // namespace daymark::audit
