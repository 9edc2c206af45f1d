#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/text.h"
#include "daymark/catalog/cards.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry.h"
#include "daymark/usage/telemetry/telemetry_gpus_internal.h"

namespace daymark::usage::internal {

namespace {

/// The key of a GPU within the recording if its UUID is unknown. It is empty if there is no index
/// or address.
std::string gpu_place_key(const GpuLabels& labels) {
  if (!labels.index && labels.address.empty()) return {};
  const std::string host = ascii_lower(to_nfc(labels.host));
  if (!labels.index) return fmt::format("{}\n@{}", host, ascii_lower(labels.address));
  return fmt::format("{}\n{}.{}", host, *labels.index, labels.chip.value_or(0));
}

}  // namespace

Result<unsigned> GpuRegistry::find_or_add(const GpuLabels& labels, const std::string& uuid) {
  if (const auto found = by_uuid_.find(uuid); found != by_uuid_.end()) {
    by_place_.try_emplace(gpu_place_key(labels), found->second);
    return found->second;
  }
  std::string place = gpu_place_key(labels);
  // Another model with the same index is another GPU, and probably in another host.
  if (const auto first = by_place_.find(place);
      first != by_place_.end() && uuid.empty() && labels.host.empty() && !labels.model.empty()) {
    Gpu& other = gpus_[first->second];
    if (!other.model.empty() && other.model != labels.model) {
      other.shares_place = true;
      place.append("\n").append(labels.model);
    }
  }
  const auto found = place.empty() && !uuid.empty() ? by_place_.end() : by_place_.find(place);
  const bool is_taken = found != by_place_.end() && !place.empty();
  if (is_taken && (uuid.empty() || gpus_[found->second].uuid.empty())) return found->second;
  if (place.empty() && uuid.empty()) {
    // Without any other label, the host has one GPU.
    GpuLabels only = labels;
    only.index = 0;
    return find_or_add(only, uuid);
  }
  if (gpus_.size() > telemetry_gpu_max) return fail(errc::telemetry_gpus);
  if (is_taken) gpus_[found->second].shares_place = true;
  const auto handle = static_cast<unsigned>(gpus_.size());
  gpus_.emplace_back().shares_place = is_taken || place != gpu_place_key(labels);
  by_place_.try_emplace(place, handle);
  return handle;
}

Result<unsigned> GpuRegistry::identify(const GpuLabels& labels) {
  const bool is_instance = catalog::is_mig_uuid(labels.uuid);
  const bool has_place = labels.index || !labels.address.empty();
  const std::string uuid = is_instance && has_place ? "" : ascii_lower(labels.uuid);
  DAYMARK_TRY(const unsigned handle, find_or_add(labels, uuid));
  Gpu& gpu = gpus_[handle];
  if (gpu.uuid.empty() && !uuid.empty()) {
    gpu.uuid = labels.uuid;
    by_uuid_.emplace(uuid, handle);
  }
  if (gpu.host.empty()) gpu.host = labels.host;
  if (!gpu.index) gpu.index = labels.index;
  if (!gpu.chip) gpu.chip = labels.chip;
  if (gpu.address.empty()) gpu.address = labels.address;
  if (gpu.model.empty()) gpu.model = labels.model;
  gpu.is_second_die = gpu.is_second_die || labels.is_second_die;
  gpu.is_labelled = gpu.is_labelled || has_place || !uuid.empty();
  return handle;
}

std::optional<unsigned> GpuRegistry::first_share() const {
  for (unsigned handle = 0; handle < gpus_.size(); ++handle) {
    if (catalog::is_virtual_gpu(gpus_[handle].model) || catalog::is_mig_uuid(gpus_[handle].uuid))
      return handle;
  }
  return std::nullopt;
}

std::vector<unsigned> GpuRegistry::merge_dies() {
  std::map<std::pair<std::string, unsigned>, unsigned> by_index;
  std::vector<Gpu> cards;
  std::vector<unsigned> dies;
  std::vector<unsigned> out;
  for (const Gpu& gpu : gpus_) {
    // npu-smi numbers the chips of each card. Other tools give the dies consecutive indexes.
    const bool is_paired = !gpu.chip && catalog::is_die_name(gpu.model);
    const unsigned index = gpu.index.value_or(0);
    const unsigned first = gpu.is_second_die ? index - 1 : is_paired ? index / 2 * 2 : index;
    auto card = static_cast<unsigned>(cards.size());
    if (gpu.index && !gpu.shares_place)
      card = by_index.try_emplace({ascii_lower(to_nfc(gpu.host)), first}, card).first->second;
    if (card == cards.size()) cards.push_back(gpu);
    dies.resize(cards.size());
    if (++dies[card] > 1) cards[card].index = first;
    out.push_back(card);
  }
  for (std::size_t card = 0; card < cards.size(); ++card) {
    if (dies[card] == 1) continue;
    cards[card].model = catalog::card_name(cards[card].model, dies[card]);
    cards[card].chip.reset();
  }
  gpus_ = std::move(cards);
  return out;
}

std::vector<unsigned> GpuRegistry::numbers() const {
  std::vector<unsigned> out;
  for (const Gpu& gpu : gpus_) {
    if (gpu.index && *gpu.index <= telemetry_gpu_max) out.push_back(*gpu.index);
  }
  if (std::set(out.begin(), out.end()).size() == gpus_.size()) return out;
  std::vector<unsigned> handles(gpus_.size());
  std::iota(handles.begin(), handles.end(), 0U);
  // Comparing the lengths first puts node2 before node10.
  std::ranges::sort(handles, {}, [&](unsigned handle) {
    const Gpu& gpu = gpus_[handle];
    return std::tuple(gpu.host.size(), std::string_view(gpu.host), gpu.index, gpu.chip,
                      std::string_view(gpu.shares_place ? gpu.uuid.c_str() : ""), handle);
  });
  out.resize(gpus_.size());
  for (unsigned number = 0; number < handles.size(); ++number)
    out[handles[number]] = number;
  return out;
}

std::string GpuRegistry::model(unsigned handle) const {
  return handle < gpus_.size() ? gpus_[handle].model : std::string{};
}

std::string GpuRegistry::name(unsigned handle) const {
  constexpr std::size_t part_max = 64;
  if (handle >= gpus_.size()) return fmt::format("GPU {}", handle);
  const Gpu& gpu = gpus_[handle];
  std::string out(utf8_prefix(gpu.host, part_max));
  if (!out.empty()) out += ' ';
  if (!gpu.index && (!gpu.uuid.empty() || !gpu.address.empty()))
    return sanitise(out.append(utf8_prefix(gpu.uuid.empty() ? gpu.address : gpu.uuid, part_max)));
  out += gpu.chip ? fmt::format("NPU {} chip {}", gpu.index.value_or(0), *gpu.chip)
                  : fmt::format("GPU {}", gpu.index.value_or(0));
  if (gpu.shares_place)
    out += fmt::format(" ({})", utf8_prefix(gpu.uuid.empty() ? gpu.model : gpu.uuid, part_max));
  return sanitise(out);
}

}  // namespace daymark::usage::internal
