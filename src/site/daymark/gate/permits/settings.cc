#include "daymark/gate/permits/settings.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/gate/permits/errors.h"

namespace daymark::permits {

namespace {

constexpr std::size_t settings_max = std::size_t{1} << 20U;
constexpr std::uint32_t service_chips_max = 1024;
/// A shorter permit would expire before it could be renewed.
constexpr Millis shortest_permit = seconds(2);

Outcome<gate::StopPolicy> read_stop_policy(const JsonNode& root) {
  gate::StopPolicy out;
  if (const auto ask = root.find("ask")) {
    DAYMARK_TRY(out.ask, ask->boolean());
  }
  if (const auto drain = root.find("drain")) {
    DAYMARK_TRY(out.drain, drain->duration());
  }
  if (const auto freeze = root.find("freeze")) {
    DAYMARK_TRY(out.freeze, freeze->boolean());
  }
  if (const auto kill_after = root.find("kill_after")) {
    DAYMARK_TRY(out.kill_after, kill_after->duration());
  }
  return out;
}

Outcome<std::vector<ServiceRule>> read_services(const JsonNode& node) {
  const auto fields = node.fields();
  if (!fields || node.has("")) {
    return node.must_be(
        R"(an object that maps service names to GPU counts, such as {"train.service": 8})");
  }
  std::vector<ServiceRule> out;
  for (const auto& [pattern, count] : *fields) {
    DAYMARK_TRY(const std::uint32_t chips, count.number(1, service_chips_max));
    out.push_back({pattern, chips});
  }
  return out;
}

Outcome<std::vector<std::string>> read_names(const JsonNode& root, std::string_view field) {
  const auto node = root.find(field);
  if (!node) return {};
  auto names = node->texts();
  if (!names || std::ranges::any_of(*names, &std::string::empty)) {
    return node->must_be(R"(a list of names, such as ["a", "b"])");
  }
  return names;
}

}  // namespace

std::vector<std::string> system_service_patterns(const PermitSettings& settings) {
  std::vector<std::string> out{
      "daymark.service", "daymark-*.service", "daymark-hosts/*",
      // The vendors' services.
      "nvidia-persistenced.service", "nvidia-dcgm.service", "nvidia-dcgm-exporter.service",
      "dcgm.service", "dcgm-exporter.service", "nvidia-fabricmanager.service",
      "nvidia-imex.service", "nvidia-cdi-refresh.service", "nvidia-mig-manager.service",
      "nvidia-powerd.service", "nvidia-gridd.service", "gpuagent.service",
      "amd-metrics-exporter.service", "host_sys_init.service", "npu-exporter.service",
      "gpu-operator/*", "nvidia-gpu-operator/*", "nvidia-device-plugin/*",
      "nvidia-dra-driver-gpu/*", "dra-driver-nvidia-gpu/*", "kube-amd-gpu/*", "mindx-dl/*",
      "npu-exporter/*",
      // These probe GPUs in order to assign them. The jobs that they start have their own cgroups.
      "slurmd.service", "containerd.service", "docker.service", "crio.service", "k3s.service",
      "k3s-agent.service", "rke2-server.service", "rke2-agent.service", "kube-system/*"};
  out.insert(out.end(), settings.always.begin(), settings.always.end());
  return out;
}

Outcome<PermitSettings> parse_gate_settings(const std::string& text, const std::string& file) {
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(text, {file, errc::permits_settings}));
  const JsonNode root = document.root();
  DAYMARK_CHECK(root.has_only({"always", "ask", "drain", "freeze", "kill_after", "kubelet",
                               "permit", "programs", "services"}));
  PermitSettings out;
  if (const auto permit = root.find("permit")) {
    DAYMARK_TRY(out.permit, permit->duration());
    if (out.permit < shortest_permit) return permit->must_be("2s or longer");
  }
  DAYMARK_TRY(out.ending, read_stop_policy(root));
  if (const auto services = root.find("services")) {
    DAYMARK_TRY(out.services, read_services(*services));
  }
  DAYMARK_TRY(out.programs, read_names(root, "programs"));
  DAYMARK_TRY(out.always, read_names(root, "always"));
  if (const auto kubelet = root.find("kubelet")) {
    DAYMARK_TRY(out.kubelet, kubelet->text());
    if (!out.kubelet.starts_with('/')) return kubelet->must_be("an absolute path");
  }
  return out;
}

Outcome<PermitSettings> read_gate_settings(const std::string& file) {
  if (!path_exists(file)) return PermitSettings{};
  DAYMARK_TRY(const std::string text, read_text(file, settings_max));
  return parse_gate_settings(text, file);
}

}  // namespace daymark::permits
