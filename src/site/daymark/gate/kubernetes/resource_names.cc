#include "daymark/gate/kubernetes/resource_names.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <iterator>
#include <limits>

#include <fmt/format.h>

#include "daymark/gate/admission_errors.h"

namespace daymark::kubernetes {

namespace {

struct KnownName {
  std::string_view pattern;
  std::uint32_t parts;
};

/// The first match applies. The names come from the charts of HAMi 2.10.0 and from the device
/// plugins of NVIDIA (gpu.shared, mig-*), AMD (partitions by compute mode) and Neuron, as of
/// December 2026. A share of unknown size counts as a whole GPU.
constexpr auto known_names = std::to_array<KnownName>({
    {"nvidia.com/gpu", chip_parts},
    {"nvidia.com/gpu.shared", chip_parts},
    {"nvidia.com/pgpu", chip_parts},
    {"nvidia.com/mig-1g.*", chip_parts / 7},
    {"nvidia.com/mig-2g.*", 2 * chip_parts / 7},
    {"nvidia.com/mig-3g.*", 3 * chip_parts / 7},
    {"nvidia.com/mig-4g.*", 4 * chip_parts / 7},
    {"nvidia.com/mig-*", chip_parts},
    {"amd.com/gpu", chip_parts},
    {"amd.com/spx_*", chip_parts},
    {"amd.com/dpx_*", chip_parts / 2},
    {"amd.com/qpx_*", chip_parts / 4},
    {"amd.com/cpx_*", chip_parts / 8},
    {"huawei.com/Ascend*-memory", 0},
    {"huawei.com/Ascend*-core", 0},
    {"huawei.com/Ascend*", chip_parts},
    {"huawei.com/npu", chip_parts},
    {"huawei.com/npu-number", chip_parts},
    {"huawei.com/npu-core", chip_parts / 32},  // An Ascend chip has from 8 to 32 AI cores.
    {"habana.ai/gaudi", chip_parts},
    {"google.com/tpu", chip_parts},
    {"aws.amazon.com/neuron", chip_parts},
    {"aws.amazon.com/neurondevice", chip_parts},
    {"aws.amazon.com/neuroncore", chip_parts / 8},
    {"gpu.intel.com/i915", chip_parts},
    {"gpu.intel.com/xe", chip_parts},
    {"cambricon.com/mlu", chip_parts},
    {"cambricon.com/vmlu", chip_parts},
    {"hygon.com/dcunum", chip_parts},
    {"hygon.com/hcunum", chip_parts},
    {"metax-tech.com/gpu", chip_parts},
    {"metax-tech.com/sgpu", chip_parts},
    {"enflame.com/gcu", chip_parts},
    {"enflame.com/drs-gcu", chip_parts},
    {"mthreads.com/vgpu", chip_parts},
    {"iluvatar.ai/*vgpu", chip_parts},
    {"kunlunxin.com/xpu", chip_parts},
    {"kunlunxin.com/vxpu", chip_parts},
    {"vastaitech.com/va", chip_parts},
    {"birentech.com/gpu", chip_parts},
    {"volcano.sh/vgpu-number", chip_parts},
    {"volcano.sh/gpu-number", chip_parts},
    // The device classes of the vendors' DRA drivers. The smallest MIG instance is a seventh.
    {"deviceclass.resource.kubernetes.io/mig.nvidia.com", chip_parts / 7},
    {"deviceclass.resource.kubernetes.io/gpu.nvidia.com", chip_parts},
    {"deviceclass.resource.kubernetes.io/gpu.amd.com", chip_parts},
    {"deviceclass.resource.kubernetes.io/gpu.intel.com", chip_parts},
    {"deviceclass.resource.kubernetes.io/gaudi.intel.com", chip_parts},
    {"deviceclass.resource.kubernetes.io/npu.huawei.com", chip_parts},
    {"deviceclass.resource.kubernetes.io/neuron.aws.com", chip_parts},
    {"deviceclass.resource.kubernetes.io/tpu.google.com", chip_parts},
});

bool fits(std::string_view pattern, std::string_view name) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == name;
  const std::string_view begin = pattern.substr(0, star);
  const std::string_view end = pattern.substr(star + 1);
  return name.size() >= begin.size() + end.size() && name.starts_with(begin) && name.ends_with(end);
}

/// The multiplier of a quantity's suffix (resource.Quantity in apimachinery), or 0 if it is
/// unknown.
double factor_of(std::string_view suffix) {
  struct Suffix {
    std::string_view text;
    double factor;
  };

  constexpr auto suffixes = std::to_array<Suffix>({{"", 1},
                                                   {"n", 1e-9},
                                                   {"u", 1e-6},
                                                   {"m", 1e-3},
                                                   {"k", 1e3},
                                                   {"M", 1e6},
                                                   {"G", 1e9},
                                                   {"T", 1e12},
                                                   {"P", 1e15},
                                                   {"E", 1e18},
                                                   {"Ki", 0x1p10},
                                                   {"Mi", 0x1p20},
                                                   {"Gi", 0x1p30},
                                                   {"Ti", 0x1p40},
                                                   {"Pi", 0x1p50},
                                                   {"Ei", 0x1p60}});
  const auto* const found = std::ranges::find(suffixes, suffix, &Suffix::text);
  return found == suffixes.end() ? 0 : found->factor;
}

}  // namespace

AcceleratorNames::AcceleratorNames(std::vector<AcceleratorName> more) : names_(std::move(more)) {
  names_.reserve(names_.size() + known_names.size());
  std::ranges::transform(known_names, std::back_inserter(names_), [](const KnownName& known) {
    return AcceleratorName{std::string(known.pattern), known.parts};
  });
}

std::uint32_t AcceleratorNames::parts_of(std::string_view resource) const {
  const auto found = std::ranges::find_if(
      names_, [&](const AcceleratorName& name) { return fits(name.pattern, resource); });
  return found == names_.end() ? 0 : found->parts;
}

bool AcceleratorNames::lists(std::string_view resource) const {
  return std::ranges::any_of(
      names_, [&](const AcceleratorName& name) { return fits(name.pattern, resource); });
}

std::uint32_t GpuDemand::chips() const {
  constexpr std::uint64_t most = std::numeric_limits<std::uint32_t>::max();
  return static_cast<std::uint32_t>(std::min((parts + chip_parts - 1) / chip_parts, most));
}

std::string GpuDemand::words() const {
  const std::uint32_t number = chips();
  std::string out = fmt::format("{} GPU{}", number, number == 1 ? "" : "s");
  if (pods > 1) out += fmt::format(" in {} pods", pods);
  return out;
}

Result<std::uint64_t> parse_quantity(std::string_view text) {
  constexpr double most = 0x1p40;
  double number = 0;
  const bool is_number =
      !text.empty() && (text.front() == '.' || (text.front() >= '0' && text.front() <= '9'));
  if (!is_number) return fail(errc::admission_quantity);
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{}) return fail(errc::admission_quantity);
  const double factor = factor_of(text.substr(static_cast<std::size_t>(end - text.data())));
  if (factor == 0) return fail(errc::admission_quantity);
  return static_cast<std::uint64_t>(std::ceil(std::min(number * factor, most)));
}

}  // namespace daymark::kubernetes
