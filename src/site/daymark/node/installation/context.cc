#include "daymark/node/installation/context.h"

#include <filesystem>

#include <nlohmann/json.hpp>

#include "daymark/base/file.h"
#include "daymark/base/json_node.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t id_prefix_min = 4;

Outcome<Context> context_in(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  const JsonNode root = document.root();
  Context out;
  DAYMARK_TRY(out.authority, required_text(root, "authority"));
  DAYMARK_TRY(out.credential, required_text(root, "credential"));
  DAYMARK_TRY(out.charter, required_text(root, "charter"));
  DAYMARK_TRY(out.fingerprint, required_text(root, "fingerprint"));
  DAYMARK_TRY(const JsonNode trial, root.at("trial"));
  DAYMARK_TRY(out.trial, trial.boolean());
  DAYMARK_TRY(const JsonNode chips, root.at("chips"));
  DAYMARK_TRY(const std::vector<JsonNode> items, chips.items());
  for (const JsonNode& item : items) {
    ContextChip& chip = out.chips.emplace_back();
    DAYMARK_TRY(chip.name, required_text(item, "name"));
    DAYMARK_TRY(chip.id, required_text(item, "chip"));
    DAYMARK_TRY(chip.governor, required_text(item, "governor"));
  }
  if (const auto pin = root.find("tls_pin")) {
    DAYMARK_TRY(out.tls_pin, pin->text());
  }
  return out;
}

}  // namespace

std::string print_context(const Context& context) {
  Json chips = Json::array();
  for (const ContextChip& chip : context.chips)
    chips.push_back({{"name", chip.name}, {"chip", chip.id}, {"governor", chip.governor}});
  Json out{{"authority", context.authority}, {"credential", context.credential},
           {"charter", context.charter},     {"fingerprint", context.fingerprint},
           {"trial", context.trial},         {"chips", chips}};
  if (!context.tls_pin.empty()) out["tls_pin"] = context.tls_pin;
  return out.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

Result<Context> parse_context(std::string_view json) {
  Outcome<Context> context = context_in(json, {});
  if (!context) return std::unexpected(context.error().error);
  return *std::move(context);
}

Outcome<std::optional<Context>> read_context(const Directory& directory) {
  const std::string file = directory.context();
  if (std::error_code none; !std::filesystem::exists(file, none)) return std::nullopt;
  DAYMARK_TRY(const std::string text, read_text(file, state_file_size_max));
  return context_in(text, file);
}

std::vector<ContextChip> chips_named(const Context& context, std::string_view text) {
  std::vector<ContextChip> out;
  for (const ContextChip& chip : context.chips) {
    if (chip.name == text) return {chip};
    if (text.size() >= id_prefix_min && chip.id.starts_with(text)) out.push_back(chip);
  }
  return out;
}

}  // namespace daymark::installation
