#include "daymark/gate/permits/settings.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <map>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/time.h"
#include "daymark/gate/permits/errors.h"

namespace daymark::permits {

namespace {

using nlohmann::json;

constexpr std::size_t settings_max = std::size_t{1} << 20U;
constexpr std::uint32_t service_chips_max = 1024;
/// A shorter permit would expire before it could be renewed.
constexpr Millis shortest_permit = seconds(2);

/// Puts a member's value into the settings; says what it must be where it is something else.
using Setter = std::function<std::string(const json& value, PermitSettings& out)>;

template <class Take>
Setter duration(Take take) {
  return [take](const json& value, PermitSettings& out) -> std::string {
    constexpr const char* rule = "a duration such as 90s, 5m or 1h";
    if (!value.is_string()) return rule;
    const Result<Millis> span = parse_duration(value.get<std::string>());
    return span ? take(*span, out) : rule;
  };
}

Setter yes_or_no(bool EndingRules::* member) {
  return [member](const json& value, PermitSettings& out) -> std::string {
    if (!value.is_boolean()) return "true or false";
    out.ending.*member = value.get<bool>();
    return {};
  };
}

std::string set_permit(Millis span, PermitSettings& out) {
  out.permit = span;
  return span < shortest_permit ? "2s or longer" : "";
}

std::string set_services(const json& value, PermitSettings& out) {
  constexpr const char* rule =
      "an object that maps service names to GPU counts, such as {\"train.service\": 8}";
  if (!value.is_object()) return rule;
  for (const auto& [pattern, chips] : value.items()) {
    const bool fits = chips.is_number_unsigned() && chips.get<std::uint64_t>() >= 1 &&
                      chips.get<std::uint64_t>() <= service_chips_max;
    if (!fits || pattern.empty()) return rule;
    out.services.push_back({pattern, chips.get<std::uint32_t>()});
  }
  return {};
}

Setter names(std::vector<std::string> PermitSettings::* member) {
  return [member](const json& value, PermitSettings& out) -> std::string {
    const bool fits = value.is_array() && std::ranges::all_of(value, [](const json& name) {
                        return name.is_string() && !name.get<std::string>().empty();
                      });
    if (!fits) return "a list of names, such as [\"a\", \"b\"]";
    out.*member = value.get<std::vector<std::string>>();
    return {};
  };
}

const std::map<std::string, Setter>& setters() {
  static const std::map<std::string, Setter> out{
      {"permit", duration(set_permit)},
      {"ask", yes_or_no(&EndingRules::ask)},
      {"drain", duration([](Millis span, PermitSettings& to) {
         to.ending.drain = span;
         return std::string();
       })},
      {"freeze", yes_or_no(&EndingRules::freeze)},
      {"kill_after", duration([](Millis span, PermitSettings& to) {
         to.ending.kill_after = span;
         return std::string();
       })},
      {"services", set_services},
      {"programs", names(&PermitSettings::programs)},
      {"always", names(&PermitSettings::always)}};
  return out;
}

std::string names_of_members() {
  std::string out;
  for (const auto& [name, setter] : setters())
    out.append(out.empty() ? "" : ", ").append(name);
  return out;
}

}  // namespace

std::vector<std::string> all_keepers(const PermitSettings& settings) {
  std::vector<std::string> out{
      "daymark.service", "daymark-*.service", "nvidia-persistenced.service", "nvidia-dcgm.service",
      "nvidia-fabricmanager.service",
      // These probe GPUs in order to assign them. The jobs that they start have their own cgroups.
      "slurmd.service", "containerd.service", "docker.service", "crio.service", "kube-system/*",
      "gpu-operator/*"};
  out.insert(out.end(), settings.always.begin(), settings.always.end());
  return out;
}

Outcome<PermitSettings> parse_gate_settings(const std::string& text, const std::string& file) {
  DAYMARK_TRY(const json document, about(internal::parse_json(text), file));
  if (!document.is_object())
    return refuse(errc::permits_settings, file, "the file must contain a JSON object");
  PermitSettings out;
  for (const auto& [name, value] : document.items()) {
    const auto setter = setters().find(name);
    if (setter == setters().end()) {
      return refuse(
          errc::permits_settings, file,
          fmt::format("{} is not a known setting; the settings are {}", name, names_of_members()));
    }
    const std::string rule = setter->second(value, out);
    if (!rule.empty()) {
      return refuse(errc::permits_settings, file,
                    fmt::format("{} must be {}, not {}", name, rule,
                                value.dump(-1, ' ', false, json::error_handler_t::replace)));
    }
  }
  return out;
}

Outcome<PermitSettings> read_gate_settings(const std::string& file) {
  std::error_code none;
  if (!std::filesystem::exists(file, none)) return PermitSettings{};
  DAYMARK_TRY(const std::string text, read_text(file, settings_max));
  return parse_gate_settings(text, file);
}

}  // namespace daymark::permits
