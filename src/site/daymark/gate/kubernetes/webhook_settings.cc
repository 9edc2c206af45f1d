#include "daymark/gate/kubernetes/webhook_settings.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/json_source_internal.h"
#include "daymark/gate/admission_errors.h"

namespace daymark::kubernetes {

namespace {

using nlohmann::json;

/// One unit of a resource may be a whole machine, but hardly more.
constexpr double most_chips_a_unit = 1024;

Outcome<std::vector<AcceleratorName>> read_resources(const json& value, const std::string& file) {
  if (!value.is_object()) {
    return refuse(errc::admission_settings, file,
                  "resources must map each resource name to its number of GPUs, such as "
                  "{\"example.com/npu\": 1}");
  }
  std::vector<AcceleratorName> out;
  out.reserve(value.size());
  for (const auto& [name, chips] : value.items()) {
    const double number = chips.is_number() ? chips.get<double>() : -1;
    const bool fits = number >= 0 && number <= most_chips_a_unit;
    if (!fits || std::ranges::count(name, '*') > 1 || name.empty()) {
      return refuse(errc::admission_settings, file,
                    fmt::format("resources: \"{}\" is {}; a name may contain at most one *, and "
                                "its value must be 0 to 1024 GPUs",
                                name, internal::shown_json(chips)));
    }
    out.push_back({name, static_cast<std::uint32_t>(std::llround(number * chip_parts))});
  }
  // Exact names take precedence over patterns.
  std::ranges::stable_partition(
      out, [](const AcceleratorName& name) { return name.pattern.find('*') == std::string::npos; });
  return out;
}

Outcome<std::vector<std::string>> read_names(const json& value, const std::string& file) {
  const bool is_list = value.is_array() && std::ranges::all_of(value, [](const json& name) {
                         return name.is_string();
                       });
  if (is_list) return value.get<std::vector<std::string>>();
  return refuse(errc::admission_settings, file,
                "exempt_namespaces must be a list of names such as [\"ci\"], not " +
                    internal::shown_json(value));
}

}  // namespace

Outcome<WebhookSettings> parse_webhook_settings(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const json document, internal::read_json(text, file));
  if (!document.is_object()) {
    return refuse(errc::admission_settings, file,
                  "expected a JSON object such as {\"resources\": {…}}");
  }
  WebhookSettings out;
  for (const auto& [name, value] : document.items()) {
    if (name == "resources") {
      DAYMARK_TRY(out.names, read_resources(value, file));
    } else if (name == "exempt_namespaces") {
      DAYMARK_TRY(out.exempt, read_names(value, file));
    } else {
      return refuse(errc::admission_settings, file,
                    "\"" + name + "\" is not a known setting; use resources or exempt_namespaces");
    }
  }
  return out;
}

}  // namespace daymark::kubernetes
