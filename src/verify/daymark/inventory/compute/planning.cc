#include "daymark/inventory/compute/planning.h"

#include "daymark/base/errors.h"

namespace daymark::compute {
namespace {

constexpr std::string_view trial_model = "trial";

}  // namespace

Task trial_task(std::uint32_t chips) {
  Task out;
  out.model = trial_model;
  out.chips = chips;
  out.side = 128;
  out.links = 16;
  out.rounds = 8;
  out.work_probes = 256;
  out.memory_probes = 64;
  return out;
}

bool is_trial(const Task& task) {
  return task.model == trial_model;
}

Outcome<catalog::Chip> find_model(const catalog::Catalog& catalog, const std::string& name) {
  const catalog::Chip* chip = catalog.find_chip(name);
  if (chip == nullptr) chip = catalog.find_model(name);
  if (chip != nullptr) return *chip;
  std::string ids;
  for (const catalog::Chip& one : catalog.chips())
    ids += (ids.empty() ? "" : ", ") + one.id;
  return refuse(errc::usage_wrong, "--gpu-model",
                "The model " + name + " is not in the catalogue. Choose one of: " + ids);
}

SpeedAssumptions assume_host_bandwidth(double gb_per_second) {
  SpeedAssumptions out;
  if (gb_per_second == 0) return out;
  out.host_reads = gb_per_second * 1e9;
  out.host_reads_a_chip = 0;
  return out;
}

Prediction predict(const Task& task, const ChipSpeed& speed, const SpeedAssumptions& assumptions) {
  const double seconds = seconds_expected(task, speed, assumptions);
  const std::uint32_t shown = chips_shown(task, speed, seconds, assumptions);
  return {seconds, shown, seconds_least(task, speed, task.chips - 1, assumptions),
          seconds_least(task, speed, shown == 0 ? 0 : shown - 1, assumptions)};
}

}  // namespace daymark::compute
