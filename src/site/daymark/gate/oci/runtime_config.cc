#include "daymark/gate/oci/runtime_config.h"

#include <algorithm>

#include "daymark/base/json.h"

namespace daymark::oci {

namespace {

using FieldPath = std::initializer_list<const char*>;

/// The field at the end of `path`, or nothing if any step is missing or null.
std::optional<JsonNode> find_path(const JsonNode& from, FieldPath path) {
  std::optional<JsonNode> at = from;
  for (const char* const name : path) {
    at = at->find(name);
    if (!at || at->is_null()) return std::nullopt;
  }
  return at;
}

/// A missing list is treated as empty.
Outcome<std::vector<JsonNode>> list_at(const JsonNode& from, FieldPath path) {
  const std::optional<JsonNode> list = find_path(from, path);
  return list ? list->items() : std::vector<JsonNode>();
}

/// A missing value, null and -1 all match any number.
Outcome<std::optional<std::uint32_t>> device_number(const JsonNode& entry, const char* name) {
  const std::optional<JsonNode> field = find_path(entry, {name});
  if (!field) return std::nullopt;
  const nlohmann::json& value = field->value();
  if (value.is_number_integer() && !value.is_number_unsigned()) return std::nullopt;
  return field->number();
}

Outcome<DeviceRule> read_rule(const JsonNode& entry) {
  if (!entry.is_object()) return entry.must_be("an object");
  DeviceRule out;
  if (const auto allow = find_path(entry, {"allow"})) {
    DAYMARK_TRY(out.allow, allow->boolean());
  }
  const std::string type = text_field(entry.value(), "type");
  if (!type.empty() && type != "a" && type != "b" && type != "c") {
    return entry.invalid("must have the type a, b or c");
  }
  out.type = type.empty() ? 'a' : type.front();
  DAYMARK_TRY(out.major, device_number(entry, "major"));
  DAYMARK_TRY(out.minor, device_number(entry, "minor"));
  const std::string access = text_field(entry.value(), "access");
  out.opens = access.empty() || access.find_first_of("rw") != std::string::npos;
  return out;
}

Outcome<std::vector<DeviceRule>> read_rules(const JsonNode& root) {
  DAYMARK_TRY(const auto entries, list_at(root, {"linux", "resources", "devices"}));
  std::vector<DeviceRule> out;
  for (const JsonNode& entry : entries) {
    DAYMARK_TRY(out.emplace_back(), read_rule(entry));
  }
  return out;
}

/// Block devices and pipes are skipped.
Outcome<std::vector<DeviceId>> read_nodes(const JsonNode& root) {
  DAYMARK_TRY(const auto entries, list_at(root, {"linux", "devices"}));
  std::vector<DeviceId> out;
  for (const JsonNode& entry : entries) {
    const std::string type = text_field(entry.value(), "type");
    if (type != "c" && type != "u") continue;
    DAYMARK_TRY(const std::optional<std::uint32_t> major, device_number(entry, "major"));
    DAYMARK_TRY(const std::optional<std::uint32_t> minor, device_number(entry, "minor"));
    out.push_back({major.value_or(0), minor.value_or(0)});
  }
  return out;
}

bool is_bind_mount(const JsonNode& mount) {
  if (text_field(mount.value(), "type") == "bind") return true;
  const std::optional<JsonNode> options = mount.find("options");
  return options && std::ranges::any_of(options->value(), [](const nlohmann::json& option) {
           return option == "bind" || option == "rbind";
         });
}

Outcome<std::vector<std::string>> read_bind_sources(const JsonNode& root) {
  DAYMARK_TRY(const auto mounts, list_at(root, {"mounts"}));
  std::vector<std::string> out;
  for (const JsonNode& mount : mounts) {
    if (!mount.is_object()) return mount.must_be("an object");
    std::string source = text_field(mount.value(), "source");
    if (is_bind_mount(mount) && !source.empty()) out.push_back(std::move(source));
  }
  return out;
}

bool is_nvidia_hook(const JsonNode& hook) {
  const std::string path = text_field(hook.value(), "path");
  const std::string program = path.substr(path.rfind('/') + 1);
  return program == "nvidia-container-runtime-hook" || program == "nvidia-container-toolkit";
}

/// Docker's `--gpus` and the "legacy" mode of NVIDIA's runtime leave the devices to a hook, which
/// reads them from the container's environment.
Outcome<std::string> read_nvidia_devices(const JsonNode& root) {
  constexpr std::string_view variable = "NVIDIA_VISIBLE_DEVICES=";
  DAYMARK_TRY(const auto hooks, list_at(root, {"hooks", "prestart"}));
  if (std::ranges::none_of(hooks, is_nvidia_hook)) return std::string();
  DAYMARK_TRY(const auto environment, list_at(root, {"process", "env"}));
  std::string out;
  for (const JsonNode& entry : environment) {
    DAYMARK_TRY(const std::string text, entry.text());
    if (text.starts_with(variable)) out = text.substr(variable.size());
  }
  return out == "none" || out == "void" ? std::string() : out;
}

std::map<std::string, std::string> read_annotations(const JsonNode& root) {
  std::map<std::string, std::string> out;
  const std::optional<JsonNode> annotations = root.find("annotations");
  if (!annotations) return out;
  for (const auto& [name, value] : annotations->value().items()) {
    if (value.is_string()) out.emplace(name, value.get<std::string>());
  }
  return out;
}

}  // namespace

Outcome<OciState> parse_oci_state(std::string_view text) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {"the container's state"}));
  const JsonNode root = document.root();
  OciState out{text_field(root.value(), "id"), text_field(root.value(), "bundle")};
  if (out.bundle.empty()) return root.error("the bundle field is missing");
  return out;
}

Outcome<OciConfig> parse_oci_config(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  const JsonNode root = document.root();
  if (!root.is_object()) return root.must_be("an object");
  OciConfig out;
  DAYMARK_TRY(out.rules, read_rules(root));
  DAYMARK_TRY(out.nodes, read_nodes(root));
  DAYMARK_TRY(out.binds, read_bind_sources(root));
  DAYMARK_TRY(out.nvidia_devices, read_nvidia_devices(root));
  out.annotations = read_annotations(root);
  return out;
}

}  // namespace daymark::oci
