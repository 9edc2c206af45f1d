#include "daymark/gate/oci/cdi_spec.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/json.h"

namespace daymark::oci {

namespace {

using nlohmann::ordered_json;

constexpr std::string_view device_directory = "/dev/";
constexpr int hook_seconds_max = 10;

/// The shared files that programs open together with a GPU's own file. This excludes files that
/// configure a driver, and files of other GPUs such as /dev/dri/card1.
struct Companions {
  std::string_view own;
  std::array<std::string_view, 4> shared;
};

constexpr std::array<Companions, 4> companions{
    {{"/dev/nvidia",
      {"/dev/nvidiactl", "/dev/nvidia-uvm", "/dev/nvidia-uvm-tools", "/dev/nvidia-modeset"}},
     {"/dev/dri/renderD", {"/dev/kfd"}},
     {"/dev/davinci", {"/dev/davinci_manager", "/dev/devmm_svm", "/dev/hisi_hdc"}},
     {"/dev/vfio/", {"/dev/vfio/vfio"}}}};

bool is_companion(const AcceleratorFile& shared, const AcceleratorFile& own) {
  return std::ranges::any_of(companions, [&](const Companions& driver) {
    return !shared.path.empty() && own.path.starts_with(driver.own) &&
           std::ranges::find(driver.shared, shared.path) != driver.shared.end();
  });
}

ordered_json node_of(const AcceleratorFile& file) {
  if (!file.path.empty()) return {{"path", file.path}};
  return {{"path", std::string(device_directory) + cdi_name(file)},
          {"type", "c"},
          {"major", file.id.major},
          {"minor", file.id.minor}};
}

ordered_json device_of(std::string_view name, ordered_json edits) {
  ordered_json out{{"name", name}};
  out["containerEdits"] = std::move(edits);
  return out;
}

ordered_json device_with(std::string_view name, std::span<const AcceleratorFile> own,
                         std::span<const AcceleratorFile> files) {
  ordered_json nodes = ordered_json::array();
  for (const AcceleratorFile& file : own)
    nodes.push_back(node_of(file));
  for (const AcceleratorFile& file : files) {
    const auto needs_it = [&](const AcceleratorFile& one) { return is_companion(file, one); };
    if (file.shared && std::ranges::any_of(own, needs_it)) nodes.push_back(node_of(file));
  }
  return device_of(name, {{"deviceNodes", std::move(nodes)}});
}

}  // namespace

std::string cdi_name(const AcceleratorFile& file) {
  if (file.path.empty()) return fmt::format("{}-{}", file.id.major, file.id.minor);
  std::string out = file.path;
  out.erase(0, out.starts_with(device_directory) ? device_directory.size() : 1);
  std::ranges::replace(out, '/', '-');
  return out;
}

std::string print_cdi(std::span<const AcceleratorFile> files, const CdiHook& hook) {
  std::vector<AcceleratorFile> own;
  std::ranges::copy_if(files, std::back_inserter(own), std::logical_not{},
                       &AcceleratorFile::shared);
  ordered_json devices = ordered_json::array();
  for (const AcceleratorFile& file : own)
    devices.push_back(device_with(cdi_name(file), {&file, 1}, files));
  if (!own.empty()) devices.push_back(device_with("all", own, files));
  // CDI rejects a device that has no edits of its own.
  const ordered_json mark = ordered_json::array({"DAYMARK_PERMIT=asked"});
  devices.push_back(device_of(cdi_permit, {{"env", mark}}));
  const ordered_json asks{{"hookName", "createRuntime"},
                          {"path", hook.program},
                          {"args", hook.arguments},
                          {"env", hook.environment},
                          {"timeout", hook_seconds_max}};
  ordered_json document{{"cdiVersion", "0.5.0"}, {"kind", cdi_kind}};
  document["devices"] = std::move(devices);
  document["containerEdits"]["hooks"] = ordered_json::array({asks});
  return print_json(document, 2) + "\n";
}

}  // namespace daymark::oci
