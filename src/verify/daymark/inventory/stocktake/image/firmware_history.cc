#include "daymark/inventory/stocktake/image/firmware_history.h"

#include <algorithm>
#include <set>
#include <utility>

#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/machines.h"

namespace daymark::stocktake {

namespace {

/// A GPU keeps any finding that is worse than changed firmware.
void mark_changed_firmware(GpuResult& one) {
  if (one.standing == GpuStatus::refused || one.standing == GpuStatus::twice ||
      one.reason.code == errc::stocktake_outside || one.reason.code == errc::stocktake_other_model)
    return;
  one.standing = GpuStatus::moved;
  one.reason.code = errc::image_firmware_differs;
  one.words.clear();
}

}  // namespace

void FirmwareHistory::add(const StocktakeResult& result) {
  if (!result.image) return;
  const UnixMillis start = start_of(result);
  for (const MachineResult& machine : result.image->machines) {
    const Digest& key = machine.listed.endorsement_key;
    const FirmwarePcrs& known = result.image->known_firmware.at(key);
    for (unsigned pcr = 0; pcr < known.size(); ++pcr) {
      if (known.at(pcr) == Digest{}) continue;
      values_[{key, pcr}][machine.host.time.value_or(start)] = {
          known.at(pcr), machine.listed.firmware.at(pcr) != Digest{}};
    }
  }
}

bool FirmwareHistory::compare_machine(UnixMillis time, MachineResult& machine) const {
  const std::size_t already_changed = machine.changed_pcrs.size();
  for (const unsigned pcr : std::exchange(machine.unrecorded_pcrs, {})) {
    const Digest* known = nullptr;
    if (const auto all = values_.find({machine.listed.endorsement_key, pcr});
        all != values_.end()) {
      for (const auto& [then, value] : all->second)
        if (then < time && (known == nullptr || value.is_listed)) known = &value.digest;
    }
    if (known == nullptr) {
      machine.unrecorded_pcrs.push_back(pcr);
    } else if (*known != machine.boot->firmware().at(pcr)) {
      machine.changed_pcrs.push_back(pcr);
    }
  }
  std::ranges::sort(machine.changed_pcrs);
  return machine.changed_pcrs.size() > already_changed;
}

std::size_t FirmwareHistory::compare(StocktakeResult& result) const {
  if (!result.image) return 0;
  ImageAudit audit = *result.image;
  const UnixMillis start = start_of(result);
  std::multiset<const AnswerTiming*> changed;
  for (MachineResult& machine : audit.machines) {
    if (!compare_machine(machine.host.time.value_or(start), machine)) continue;
    changed.insert(machine.timing.get());
    machine.status = MachineStatus::differs;
    if (machine.reason != errc::stocktake_outside) machine.reason = errc::image_firmware_differs;
  }
  for (GpuResult& one : result.accelerators)
    if (one.timing && changed.contains(one.timing.get())) mark_changed_firmware(one);
  std::ranges::stable_sort(audit.machines, {}, &MachineResult::status);
  result.image = std::make_shared<const ImageAudit>(std::move(audit));
  return changed.size();
}

}  // namespace daymark::stocktake
