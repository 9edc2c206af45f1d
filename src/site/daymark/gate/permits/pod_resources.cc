#include "daymark/gate/permits/pod_resources.h"

#include <array>
#include <regex>
#include <vector>

#include "daymark/gate/kubernetes/resource_names.h"

#ifndef DAYMARK_REDUCED
#include <protozero/pbf_reader.hpp>
#endif

#include "daymark/base/errors.h"
#include "daymark/gate/permits/errors.h"

namespace daymark::permits {

namespace {

#ifndef DAYMARK_REDUCED
/// The field numbers in k8s.io/kubelet/pkg/apis/podresources/v1/api.proto.
namespace field {
constexpr unsigned pods = 1;
constexpr unsigned pod_name = 1;
constexpr unsigned pod_namespace = 2;
constexpr unsigned containers = 3;
constexpr unsigned devices = 2;
constexpr unsigned resource_name = 1;
constexpr unsigned device_ids = 2;
constexpr unsigned dynamic_resources = 5;
constexpr unsigned claim_resources = 4;
constexpr unsigned driver_name = 2;
constexpr unsigned device_name = 4;
}  // namespace field

/// The strings or messages in a field. Throws protozero::exception if the message is malformed.
std::vector<std::string_view> values_of(std::string_view message, unsigned number) {
  std::vector<std::string_view> out;
  protozero::pbf_reader reader(message.data(), message.size());
  while (reader.next(number, protozero::pbf_wire_type::length_delimited)) {
    const protozero::data_view value = reader.get_view();
    out.emplace_back(value.data(), value.size());
  }
  return out;
}

std::string text_in(std::string_view message, unsigned number) {
  const std::vector<std::string_view> values = values_of(message, number);
  return std::string(values.empty() ? std::string_view() : values.back());
}

void add_container(std::string_view container, PodDevices& out) {
  for (const std::string_view devices : values_of(container, field::devices)) {
    const std::string resource = text_in(devices, field::resource_name);
    for (const std::string_view id : values_of(devices, field::device_ids))
      out.insert({resource, std::string(id)});
  }
  for (const std::string_view claim : values_of(container, field::dynamic_resources)) {
    for (const std::string_view device : values_of(claim, field::claim_resources))
      out.insert({text_in(device, field::driver_name), text_in(device, field::device_name), true});
  }
}
#endif

}  // namespace

#ifdef DAYMARK_REDUCED
Result<std::multimap<std::string, PodDevices>> parse_pod_resources(std::string_view /*message*/) {
  return fail(errc::feature_not_built);
}
#else
Result<std::multimap<std::string, PodDevices>> parse_pod_resources(std::string_view message) {
  std::multimap<std::string, PodDevices> out;
  try {
    for (const std::string_view pod : values_of(message, field::pods)) {
      PodDevices devices;
      for (const std::string_view container : values_of(pod, field::containers))
        add_container(container, devices);
      out.emplace(text_in(pod, field::pod_namespace) + "/" + text_in(pod, field::pod_name),
                  std::move(devices));
    }
  } catch (const protozero::exception&) {
    return fail(errc::permits_kubelet);
  }
  return out;
}
#endif

Result<std::map<std::string, PodDevices>> parse_device_checkpoint(std::string_view json) {
  auto out = node::read_device_checkpoint(json);
  if (!out) return fail(errc::permits_kubelet);
  return *std::move(out);
}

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
