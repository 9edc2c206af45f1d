// Repeats the verdicts of an image audit in a dossier.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/stocktakes_internal.h"
#include "daymark/inventory/stocktake/image/messages.h"

namespace daymark::dossier::internal {

namespace {

/// Returns the machines whose verdicts do not count, each with the reason.
std::map<const stocktake::MachineResult*, Errc> outdated_machines(
    const stocktake::StocktakeResult& result, const std::string& file, const Context& context) {
  using enum evidence::DeviceClaim;
  const std::vector<std::string> names = gpu_names_of(result);
  const auto is_superseded = [&](std::size_t gpu) {
    return context.history.is_superseded(names[gpu], identity, file);
  };
  // A contradiction does not expire, so a verdict that contains one gets no remark.
  const auto is_contradicted = [&](std::size_t gpu) {
    constexpr auto contradicted = evidence::Strength::contradicted;
    const stocktake::GpuResult& one = result.accelerators[gpu];
    return basis_of(one).strength() == contradicted ||
           (zone_basis_of(one).strength() == contradicted &&
            !context.history.is_superseded(names[gpu], place, file));
  };
  std::map<const stocktake::MachineResult*, Errc> out;
  const UnixMillis start = start_of(result);
  for (const stocktake::MachineResult& machine : result.image->machines) {
    const UnixMillis time = machine.host.time.value_or(start);
    if (time > context.options.as_of) {
      out[&machine] = errc::dossier_later;
    } else if (std::ranges::any_of(machine.gpu_indices, is_contradicted)) {
      continue;
    } else if (context.options.as_of - time > context.options.max_age) {
      out[&machine] = errc::dossier_too_old;
    } else if (!machine.gpu_indices.empty() &&
               std::ranges::all_of(machine.gpu_indices, is_superseded)) {
      out[&machine] = errc::dossier_superseded;
    }
  }
  return out;
}

}  // namespace

void add_machine_notes(const stocktake::StocktakeResult& result, const Context& context,
                       Exhibit& out) {
  if (!result.image) return;
  const auto outdated = outdated_machines(result, out.name, context);
  add_notes(out, [&](Language language) {
    std::vector<std::string> notes = image_paragraphs(result, language, outdated);
    notes.insert(notes.begin(), fmt::format("{} ({}): {}", sanitise(out.name),
                                            evidence::minute_in_words(start_of(result)),
                                            trim(image_summary(result, language))));
    return notes;
  });
}

}  // namespace daymark::dossier::internal
