#include "daymark/gate/oci/runtime_config.h"

#include <algorithm>
#include <array>
#include <limits>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json_source_internal.h"

namespace daymark::oci {

namespace {

using nlohmann::json;

/// The field at the end of `path`, or null if any step is missing or null.
const json& member_at(const json& from, std::initializer_list<const char*> path) {
  static const json nothing;
  const json* at = &from;
  for (const char* const name : path) {
    const auto found = at->is_object() ? at->find(name) : at->end();
    if (found == at->end()) return nothing;
    at = &*found;
  }
  return *at;
}

std::string text_at(const json& from, const char* name) {
  const json& value = member_at(from, {name});
  return value.is_string() ? value.get<std::string>() : std::string();
}

/// Reads one document. Errors name the file and the field.
class OciReader {
 public:
  OciReader(const json& document, std::string file) : document_(document), file_(std::move(file)) {}

  /// A missing list is treated as empty.
  template <class T>
  Outcome<std::vector<T>> list(std::initializer_list<const char*> path,
                               Result<T> (*read)(const json&)) const {
    const json& value = member_at(document_, path);
    std::vector<T> out;
    if (value.is_null()) return out;
    if (!value.is_array()) return malformed(path, value);
    out.reserve(value.size());
    for (const json& entry : value) {
      Result<T> one = read(entry);
      if (!one) return malformed(path, entry, out.size() + 1);
      out.push_back(*std::move(one));
    }
    return out;
  }

 private:
  [[nodiscard]] std::unexpected<Failure> malformed(std::initializer_list<const char*> path,
                                                   const json& value, std::size_t entry = 0) const {
    std::string place = fmt::format("{}", fmt::join(path, "."));
    if (entry > 0) place += fmt::format(", entry {}", entry);
    constexpr std::size_t shown_most = 120;
    std::string shown = value.dump(-1, ' ', false, json::error_handler_t::replace);
    if (shown.size() > shown_most) shown = daymark::internal::shown_json(value);
    return refuse(errc::json_malformed, file_, place + ": " + shown);
  }

  const json& document_;
  std::string file_;
};

/// A missing value, null and -1 all match any number.
Result<std::optional<std::uint32_t>> device_part(const json& rule, const char* name) {
  const json& value = member_at(rule, {name});
  if (value.is_null()) return std::nullopt;
  if (!value.is_number_integer()) return fail(errc::json_malformed);
  if (value.is_number_unsigned()) {
    const auto number = value.get<std::uint64_t>();
    if (number > std::numeric_limits<std::uint32_t>::max()) return fail(errc::json_malformed);
    return static_cast<std::uint32_t>(number);
  }
  return std::nullopt;
}

Result<DeviceRule> read_rule(const json& entry) {
  const json& allow = member_at(entry, {"allow"});
  const std::string type = text_at(entry, "type");
  const std::string access = text_at(entry, "access");
  const bool is_type = type.empty() || type == "a" || type == "b" || type == "c";
  if (!entry.is_object() || !(allow.is_boolean() || allow.is_null()) || !is_type)
    return fail(errc::json_malformed);
  DeviceRule out;
  out.allow = allow.is_boolean() && allow.get<bool>();
  out.type = type.empty() ? 'a' : type.front();
  DAYMARK_TRY(out.major, device_part(entry, "major"));
  DAYMARK_TRY(out.minor, device_part(entry, "minor"));
  out.opens = access.empty() || access.find_first_of("rw") != std::string::npos;
  return out;
}

/// Returns nothing for block devices and pipes.
Result<std::optional<DeviceId>> read_node(const json& entry) {
  const std::string type = text_at(entry, "type");
  if (type != "c" && type != "u") return std::nullopt;
  DAYMARK_TRY(const std::optional<std::uint32_t> major, device_part(entry, "major"));
  DAYMARK_TRY(const std::optional<std::uint32_t> minor, device_part(entry, "minor"));
  return DeviceId{major.value_or(0), minor.value_or(0)};
}

/// The source of a bind mount, or an empty string for other mounts.
Result<std::string> read_bind(const json& entry) {
  if (!entry.is_object()) return fail(errc::json_malformed);
  const json& options = member_at(entry, {"options"});
  const bool is_bind =
      text_at(entry, "type") == "bind" || std::ranges::any_of(options, [](const json& option) {
        return option == "bind" || option == "rbind";
      });
  return is_bind ? text_at(entry, "source") : std::string();
}

Result<std::string> read_text_entry(const json& entry) {
  if (!entry.is_string()) return fail(errc::json_malformed);
  return entry.get<std::string>();
}

Result<std::string> read_hook_program(const json& entry) {
  const std::string path = text_at(entry, "path");
  return path.substr(path.rfind('/') + 1);
}

/// Docker's `--gpus` and the "legacy" mode of NVIDIA's runtime leave the devices to a hook, which
/// reads them from the container's environment.
Outcome<std::string> nvidia_devices_of(const OciReader& reader) {
  constexpr std::array<std::string_view, 2> programs{"nvidia-container-runtime-hook",
                                                     "nvidia-container-toolkit"};
  constexpr std::string_view variable = "NVIDIA_VISIBLE_DEVICES=";
  DAYMARK_TRY(const auto hooks, reader.list<std::string>({"hooks", "prestart"}, read_hook_program));
  if (std::ranges::find_first_of(hooks, programs) == hooks.end()) return std::string();
  DAYMARK_TRY(const auto environment,
              reader.list<std::string>({"process", "env"}, read_text_entry));
  std::string out;
  for (const std::string& entry : environment) {
    if (entry.starts_with(variable)) out = entry.substr(variable.size());
  }
  return out == "none" || out == "void" ? std::string() : out;
}

}  // namespace

Outcome<OciState> parse_oci_state(std::string_view text) {
  const std::string subject = "the container's state";
  DAYMARK_TRY(const json document, daymark::internal::read_json(text, subject));
  OciState out{text_at(document, "id"), text_at(document, "bundle")};
  if (out.bundle.empty())
    return refuse(errc::json_malformed, subject, "the bundle field is missing");
  return out;
}

Outcome<OciConfig> parse_oci_config(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const json document, daymark::internal::read_json(text, file));
  if (!document.is_object()) return refuse(errc::json_malformed, file, "expected a JSON object");
  const OciReader reader(document, file);
  OciConfig out;
  DAYMARK_TRY(out.rules, reader.list<DeviceRule>({"linux", "resources", "devices"}, read_rule));
  DAYMARK_TRY(const auto nodes,
              reader.list<std::optional<DeviceId>>({"linux", "devices"}, read_node));
  for (const std::optional<DeviceId>& node : nodes) {
    if (node) out.nodes.push_back(*node);
  }
  DAYMARK_TRY(out.binds, reader.list<std::string>({"mounts"}, read_bind));
  std::erase(out.binds, std::string());
  DAYMARK_TRY(out.nvidia_devices, nvidia_devices_of(reader));
  for (const auto& [name, value] : member_at(document, {"annotations"}).items()) {
    if (value.is_string()) out.annotations.emplace(name, value.get<std::string>());
  }
  return out;
}

}  // namespace daymark::oci
