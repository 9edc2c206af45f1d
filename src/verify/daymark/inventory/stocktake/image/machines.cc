#include "daymark/inventory/stocktake/image/machines.h"

#include <algorithm>
#include <tuple>

#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/compare/check_answer_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake {

namespace {

bool satisfies_image_audit(const GpuResult& one) {
  return one.standing == GpuStatus::present || one.reason.code == errc::image_reported;
}

}  // namespace

bool is_image_audit_complete(const StocktakeResult& result) {
  const auto is_confirmed = [](const MachineResult& one) {
    return one.status == MachineStatus::confirmed;
  };
  return std::ranges::all_of(result.image->machines, is_confirmed) &&
         std::ranges::all_of(result.accelerators, satisfies_image_audit);
}

namespace internal {

namespace {

std::vector<unsigned> changed_firmware(const FirmwarePcrs& known, const VerifiedBoot& boot) {
  std::vector<unsigned> out;
  for (unsigned i = 0; i < known.size(); ++i)
    if (known.at(i) != Digest{} && known.at(i) != boot.firmware().at(i)) out.push_back(i);
  return out;
}

/// A measurement that excludes the site comes first, so that no other answer can hide it.
CheckedAnswer& best_boot_answer(const std::vector<CheckedAnswer*>& answers,
                                const FirmwarePcrs& known) {
  return **std::ranges::max_element(answers, {}, [&](const CheckedAnswer* one) {
    return std::tuple(!one->host.refused, one->far.code == errc::stocktake_outside,
                      changed_firmware(known, *one->boot).empty(), one->far.code == Errc{},
                      one->timing != nullptr, one->claims.size(), one->time);
  });
}

/// Fills the gaps in `known` from the answer that counts.
MachineResult choose_boot_answer(const ListedMachine& listed,
                                 const std::vector<CheckedAnswer*>& answers, FirmwarePcrs& known) {
  MachineResult out;
  out.listed = listed;
  out.reason = errc::image_no_answer;
  for (std::size_t i = 0; i < known.size(); ++i)
    if (listed.firmware.at(i) != Digest{}) known.at(i) = listed.firmware.at(i);
  if (answers.empty()) return out;
  CheckedAnswer& best = best_boot_answer(answers, known);
  out.boot = best.boot;
  out.host = best.host;
  out.is_accepted = !best.host.refused;
  out.reason = out.is_accepted ? best.far.code : best.host.reason.code;
  if (!out.is_accepted) return out;
  out.timing = best.timing;
  out.changed_pcrs = changed_firmware(known, *best.boot);
  best.has_changed_firmware = !out.changed_pcrs.empty();
  for (unsigned i = 0; i < known.size(); ++i) {
    if (known.at(i) != Digest{}) continue;
    out.unrecorded_pcrs.push_back(i);
    known.at(i) = best.boot->firmware().at(i);
  }
  for (CheckedAnswer* const other : answers) {
    if (other == &best || other->host.refused) continue;
    out.has_other_firmware |= other->boot->firmware() != best.boot->firmware();
    other->claims.clear();
    other->host.reason = {errc::image_repeated, no_field, 0};
  }
  return out;
}

std::string row_of(const GpuResult& one) {
  return one.chassis.empty() ? one.serial : server_row(one.chassis);
}

bool has_listed_gpus(const MachineResult& machine) {
  std::vector<std::string> rows;
  rows.reserve(machine.gpus.size());
  for (const GpuResult& one : machine.gpus)
    rows.push_back(row_of(one));
  std::ranges::sort(rows);
  return rows == machine.listed.rows && std::ranges::all_of(machine.gpus, satisfies_image_audit);
}

std::pair<MachineStatus, Errc> machine_status_of(const MachineResult& machine, bool has_zone) {
  using enum MachineStatus;
  if (machine.reason == errc::stocktake_outside) return {differs, machine.reason};
  if (!machine.changed_pcrs.empty()) return {differs, errc::image_firmware_differs};
  if (machine.reason != Errc{}) return {not_shown, machine.reason};
  if (!machine.timing) return {not_shown, errc::stocktake_untimed};
  const auto is_at_other_site = [](const GpuResult& one) {
    return one.reason.code == errc::stocktake_other_hall;
  };
  if (std::ranges::any_of(machine.gpus, is_at_other_site))
    return {differs, errc::stocktake_other_hall};
  if (!has_listed_gpus(machine)) return {differs, errc::image_gpus_differ};
  if (!has_zone || (machine.location && machine.location->holds()))
    return {confirmed, errc::image_confirmed};
  const bool is_excluded = machine.location && basis_of(*machine.location).is_adverse();
  return {is_excluded ? differs : not_shown, errc::image_zone};
}

}  // namespace

std::optional<ImageAudit> choose_machine_answers(std::span<const IssuedChallenge> challenges,
                                                 const StocktakeResult* before,
                                                 std::vector<CheckedAnswer>& answers) {
  ImageAudit out;
  if (before != nullptr && before->image) out.known_firmware = before->image->known_firmware;
  std::map<const ListedMachine*, std::vector<CheckedAnswer*>> by_machine;
  for (CheckedAnswer& answer : answers)
    if (answer.boot) by_machine[answer.machine].push_back(&answer);
  for (const CheckedAnswer* const answer : by_machine[nullptr])
    out.unlisted.emplace(answer->boot->endorsement_key(), answer->boot);
  for (const IssuedChallenge& issued : challenges) {
    if (!issued.machines) continue;
    out.samples.push_back({issued.digest, issued.is_trusted, issued.machines->drawn.size(),
                           issued.machines->population});
    for (const ListedMachine& listed : issued.machines->drawn) {
      out.machines.push_back(choose_boot_answer(listed, by_machine[&listed],
                                                out.known_firmware[listed.endorsement_key]));
    }
  }
  if (out.samples.empty()) return std::nullopt;
  return out;
}

void mark_absent_gpus(const ImageAudit& audit, StocktakeResult& result) {
  std::map<std::string_view, UnixMillis> searched;
  for (const MachineResult& machine : audit.machines) {
    if (!machine.timing || !machine.host.time) continue;
    for (const std::string& row : machine.listed.rows)
      searched[row] = std::max(searched[row], *machine.host.time);
  }
  for (GpuResult& one : result.accelerators) {
    if (one.standing != GpuStatus::missing || one.reason.code == errc::stocktake_listed_twice)
      continue;
    const auto found = searched.find(row_of(one));
    if (found == searched.end()) continue;
    one.reason.code = errc::image_gpu_absent;
    one.time = found->second;
  }
}

void conclude_machines(const StocktakeResult& result, ImageAudit& audit) {
  // The GPUs of one answer share its timing.
  std::map<const AnswerTiming*, MachineResult*> by_answer;
  std::map<std::string_view, MachineResult*> by_row;
  for (MachineResult& machine : audit.machines) {
    if (machine.timing) by_answer[machine.timing.get()] = &machine;
    for (const std::string& row : machine.listed.rows)
      by_row[row] = &machine;
  }
  for (std::size_t i = 0; i < result.accelerators.size(); ++i) {
    const GpuResult& one = result.accelerators[i];
    const auto listed = by_row.find(row_of(one));
    MachineResult* const listed_in = listed == by_row.end() ? nullptr : listed->second;
    if (listed_in != nullptr) listed_in->gpu_indices.push_back(i);
    const auto found = by_answer.find(one.timing.get());
    if (found == by_answer.end()) continue;
    if (found->second != listed_in) found->second->gpu_indices.push_back(i);
    found->second->gpus.push_back(one);
    if (one.location) found->second->location = one.location;
  }
  for (MachineResult& machine : audit.machines)
    std::tie(machine.status, machine.reason) = machine_status_of(machine, result.has_zone);
  std::ranges::stable_sort(audit.machines, {}, [](const MachineResult& one) {
    return std::tie(one.status, one.listed.site, one.listed.name);
  });
}

}  // namespace internal

}  // namespace daymark::stocktake
