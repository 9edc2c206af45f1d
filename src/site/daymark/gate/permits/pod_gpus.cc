#include "daymark/gate/permits/pod_gpus.h"

#include <array>
#include <regex>

#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::permits {

namespace {

struct IdForm {
  std::regex pattern;  ///< Matches "RESOURCE ID", and captures the file's number.
  const char* file;
};

}  // namespace

bool is_gpu_resource(const PodDevice& device) {
  static const kubernetes::AcceleratorNames names;
  if (!device.is_claim) return names.parts_of(device.resource) > 0;
  return device.resource.starts_with("gpu.") || device.resource.starts_with("npu.") ||
         device.resource.contains("ascend");
}

std::string suggested_file(const PodDevice& device) {
  static const std::array<IdForm, 4> forms{{
      // GKE's device plugin, also for MIG instances and shared GPUs.
      {std::regex(R"(\S+ nvidia(\d+)(/.*)?)"), "/dev/nvidia"},
      {std::regex(R"(gpu\.nvidia\.com gpu-(\d+)(-mig-.*)?)"), "/dev/nvidia"},
      {std::regex(R"(gpu\.amd\.com gpu-\d+-(\d+))"), "/dev/dri/renderD"},
      {std::regex(R"(\S+ (?:Ascend\w+|npu)-(\d+))"), "/dev/davinci"},
  }};
  constexpr std::size_t size_max = 512;
  const std::string text = (device.resource + " " + device.id).substr(0, size_max);
  for (const IdForm& form : forms) {
    std::smatch found;
    if (std::regex_match(text, found, form.pattern)) return form.file + found.str(1);
  }
  return {};
}

}  // namespace daymark::permits
