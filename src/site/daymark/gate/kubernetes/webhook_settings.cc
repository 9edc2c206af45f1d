#include "daymark/gate/kubernetes/webhook_settings.h"

#include <algorithm>
#include <cmath>

#include "daymark/base/json.h"
#include "daymark/gate/admission_errors.h"

namespace daymark::kubernetes {

namespace {

/// One unit of a resource may be a whole machine, but hardly more.
constexpr double gpus_per_unit_max = 1024;

Outcome<std::vector<AcceleratorName>> read_resources(const JsonNode& resources) {
  if (!resources.is_object())
    return resources.must_be(R"(an object such as {"example.com/npu": 1})");
  DAYMARK_TRY(const std::vector<JsonNode::Field> fields, resources.fields());
  std::vector<AcceleratorName> out;
  out.reserve(fields.size());
  for (const auto& [name, field] : fields) {
    if (name.empty() || std::ranges::count(name, '*') > 1) {
      return field.invalid("must be a resource name with at most one *");
    }
    DAYMARK_TRY(const double gpus, field.real(0, gpus_per_unit_max));
    out.push_back({name, static_cast<std::uint32_t>(std::llround(gpus * chip_parts))});
  }
  // Exact names take precedence over patterns.
  std::ranges::stable_partition(
      out, [](const AcceleratorName& name) { return name.pattern.find('*') == std::string::npos; });
  return out;
}

}  // namespace

Outcome<WebhookSettings> parse_webhook_settings(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(text, {file, errc::admission_settings}));
  const JsonNode root = document.root();
  DAYMARK_CHECK(root.has_only({"resources", "exempt_namespaces", "gpus_per_node"}));
  WebhookSettings out;
  if (const auto resources = root.find("resources")) {
    DAYMARK_TRY(out.names, read_resources(*resources));
  }
  if (const auto exempt = root.find("exempt_namespaces")) {
    DAYMARK_TRY(out.exempt, exempt->texts());
  }
  if (const auto gpus = root.find("gpus_per_node")) {
    DAYMARK_TRY(out.gpus_per_node, gpus->number<std::uint32_t>(1, 1024));
  }
  return out;
}

}  // namespace daymark::kubernetes
