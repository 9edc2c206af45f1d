#include "daymark/node/installation/context.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>

#include <unistd.h>

#include "daymark/authority/client/client.h"
#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/host_report.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array optional_context_fields{
    std::pair{"tls_pin", &Context::tls_pin}, std::pair{"tls_ca", &Context::tls_ca},
    std::pair{"key", &Context::key}, std::pair{"advertised", &Context::advertised}};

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
    if (!item.has("serial")) continue;
    DAYMARK_TRY(chip.serial, required_text(item, "serial"));
  }
  for (const auto& [name, member] : optional_context_fields) {
    if (const auto field = root.find(name)) {
      DAYMARK_TRY(out.*member, field->text());
    }
  }
  return out;
}

}  // namespace

std::string print_context(const Context& context) {
  Json chips = Json::array();
  for (const ContextChip& chip : context.chips) {
    chips.push_back({{"name", chip.name}, {"chip", chip.id}, {"governor", chip.governor}});
    if (!chip.serial.empty()) chips.back()["serial"] = chip.serial;
  }
  Json out{{"authority", context.authority}, {"credential", context.credential},
           {"charter", context.charter},     {"fingerprint", context.fingerprint},
           {"trial", context.trial},         {"chips", chips}};
  for (const auto& [name, member] : optional_context_fields)
    if (!(context.*member).empty()) out[name] = context.*member;
  return print_json(out, 2) + "\n";
}

Result<Context> parse_context(std::string_view json) {
  Outcome<Context> context = context_in(json, {});
  if (!context) return std::unexpected(context.error().error);
  return *std::move(context);
}

Outcome<std::optional<Context>> read_context(const Directory& directory) {
  const std::string file = directory.context();
  if (!path_exists(file)) return std::nullopt;
  DAYMARK_TRY(const std::string text, read_text(file, state_file_size_max));
  DAYMARK_TRY(Context out, context_in(text, file));
  // A party's access directory has relative paths, so that it can be copied to another machine.
  for (std::string* path : {&out.credential, &out.charter, &out.tls_ca}) {
    if (!path->empty() && !path->starts_with('/')) *path = directory.root() + "/" + *path;
  }
  out.tls_ca = std::filesystem::path(out.tls_ca).lexically_normal().string();
  out.directory = directory.root();
  return out;
}

std::vector<ContextChip> chips_named(const Context& context, std::string_view text) {
  const std::string host = host_name() + "/";
  std::vector<ContextChip> out;
  for (const ContextChip& chip : context.chips) {
    if (chip.name == text || host + chip.name == text) return {chip};
    const bool has_prefix = text.size() >= authority::id_prefix_min && chip.id.starts_with(text);
    if (has_prefix || (!text.empty() && chip.serial == text)) out.push_back(chip);
  }
  return out;
}

std::string host_name() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nobody sets it
  const char* const chosen = std::getenv("DAYMARK_HOST_NAME");
  std::string out = chosen == nullptr ? "" : chosen;
  std::array<char, 256> system{};
  if (out.empty() && ::gethostname(system.data(), system.size() - 1) == 0) out = system.data();
  out.resize(std::min(out.size(), authority::name_size_max));
  std::ranges::replace_if(out, [](char c) { return !authority::is_plain_name({&c, 1}); }, '-');
  return out.empty() ? "localhost" : out;
}

Outcome<bool> report_names(const authority::AuthorityClient& server,
                           std::span<const ContextChip> chips, std::string_view gate_opening) {
  nlohmann::json fields = nlohmann::json::object();
  if (!gate_opening.empty())
    fields["gate_opening"] = parse_json(gate_opening).value_or(nlohmann::json());
  return report_host(server, chips, fields);
}

}  // namespace daymark::installation
