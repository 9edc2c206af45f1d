#include "daymark/gate/permits/starting_container.h"

#include <algorithm>
#include <sstream>

#include "daymark/base/file.h"
#include "daymark/gate/oci/host_devices.h"
#include "daymark/gate/permits/gpu_request.h"
#include "daymark/node/job_notes.h"
#include "daymark/os/proc_fs.h"

namespace daymark::permits {

namespace {

constexpr std::size_t config_max = std::size_t{4} << 20U;

}  // namespace

std::string bundle_in(const std::vector<std::string>& arguments) {
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    for (const std::string_view name : {"--bundle", "-b"}) {
      const std::string& one = arguments[i];
      if (one == name && i + 1 < arguments.size()) return arguments[i + 1];
      const bool has_value = one.starts_with(name) && one.substr(name.size()).starts_with('=');
      if (has_value) return one.substr(name.size() + 1);
    }
  }
  return {};
}

std::optional<oci::OciConfig> starting_container(int process, const std::string& processes) {
  const os::ProcFs proc(processes);
  const pid_t parent = proc.parent(process);
  if (parent <= 1) return std::nullopt;
  const std::string bundle = bundle_in(proc.arguments(parent));
  const std::string directory =
      bundle.starts_with('/') ? bundle : proc.path(parent, "cwd/" + bundle);
  const std::string file = directory + "/config.json";
  const auto text = read_text(file, config_max);
  if (!text) return std::nullopt;
  const auto config = oci::parse_oci_config(*text, file);
  return config ? std::optional(*config) : std::nullopt;
}

std::vector<std::string> accelerator_files_of(const oci::OciConfig& config,
                                              std::span<const oci::AcceleratorFile> machine) {
  oci::OciConfig plain = config;
  plain.nvidia_devices.clear();
  const bool has_all = config.nvidia_devices == "all";
  const std::vector<unsigned> numbers = node::parse_gpu_list(config.nvidia_devices);
  std::vector<std::string> out;
  for (const oci::AcceleratorFile& file : machine) {
    const auto number = accelerator_number(file.path);
    const bool is_named =
        number && (has_all || std::ranges::find(numbers, *number) != numbers.end());
    const bool is_had = oci::accelerators_in(plain, std::span(&file, 1), oci::device_at) > 0;
    if (is_named || is_had) out.push_back(file.path);
  }
  // A UUID is not a file, but identifies the GPU as well.
  std::istringstream names(config.nvidia_devices);
  for (std::string name; std::getline(names, name, ',');)
    if (name.starts_with("GPU-")) out.push_back(name);
  return out;
}

std::string with_minor_numbers(const std::string& devices, std::span<const unsigned> minors) {
  std::string out;
  std::istringstream names(devices);
  for (std::string name; std::getline(names, name, ',');) {
    const std::vector<unsigned> index = node::parse_gpu_list(name);
    if (index.size() == 1 && index[0] < minors.size()) name = std::to_string(minors[index[0]]);
    out.append(out.empty() ? "" : ",").append(name);
  }
  return out;
}

}  // namespace daymark::permits
