#include "daymark/inventory/stocktake/image/messages.h"

#include <algorithm>
#include <cmath>

#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/sample.h"

namespace daymark::stocktake {

namespace {

/// The JSON has every machine.
constexpr std::size_t machines_named_max = 100;

std::string pcr_names(const std::vector<unsigned>& numbers) {
  return fmt::format("PCR {}", fmt::join(numbers, ", "));
}

/// Returns the PCRs without a value in the list. An earlier answer is no substitute for the list,
/// because root may already have changed the firmware by then.
std::vector<unsigned> unlisted_pcrs(const MachineResult& machine) {
  std::vector<unsigned> out;
  for (unsigned pcr = 0; pcr < machine.listed.firmware.size(); ++pcr)
    if (machine.listed.firmware.at(pcr) == Digest{}) out.push_back(pcr);
  return out;
}

std::string machine_place(const MachineResult& machine, Language language) {
  if (machine.location && machine.location->circle) {
    const locate::NamedCircle& circle = *machine.location->circle;
    return image_phrase::within.format(language, circle.radius_km, circle.city.name);
  }
  if (!machine.host.km_most) return image_phrase::unlocated.format(language);
  return image_phrase::within.format(language, std::ceil(*machine.host.km_most), machine.host.hall);
}

std::string machine_gpus(const MachineResult& machine, Language language) {
  if (machine.gpus.empty()) return image_phrase::no_gpus.format(language);
  std::map<std::string, std::vector<std::string>> serials_by_model;
  for (const GpuResult& one : machine.gpus)
    serials_by_model[one.model].push_back(one.serial);
  std::vector<std::string> groups;
  for (auto& [model, serials] : serials_by_model) {
    groups.push_back(fmt::format("{} × {}", serials.size(), model));
    std::erase(serials, "");
    if (!serials.empty()) groups.back() += fmt::format(" ({})", fmt::join(serials, ", "));
  }
  return (machine.gpus.size() == 1 ? image_phrase::one_gpu : image_phrase::gpus)
      .format(language, machine.gpus.size(), fmt::format("{}", fmt::join(groups, "; ")));
}

/// Changed firmware can misreport everything after it, so such a machine gets no other claim.
std::string machine_finding(const MachineResult& machine, Language language) {
  const std::string_view reason = sentence(machine.reason, language);
  if (!machine.changed_pcrs.empty())
    return image_phrase::firmware_differs.format(language, pcr_names(machine.changed_pcrs));
  if (machine.reason == errc::image_not_approved) {
    return image_phrase::other_image.format(language, reason,
                                            pcr_names(machine.boot->unapproved_pcrs()));
  }
  if (!machine.timing) return image_phrase::not_confirmed.format(language, reason, "");
  std::string ran = image_phrase::ran.format(language, machine_place(machine, language),
                                             machine_gpus(machine, language));
  if (machine.status == MachineStatus::confirmed) return ran;
  if (machine.reason == errc::image_zone && machine.location)
    ran += image_phrase::measured.format(language, machine.location->sentence);
  if (machine.reason == errc::stocktake_other_hall)
    ran += image_phrase::sites.format(language, machine.listed.site, machine.host.hall);

  return image_phrase::not_confirmed.format(language, reason, ran);
}

void add_image_assumptions(const StocktakeResult& result, Language language,
                           std::vector<std::string>& out) {
  out.push_back(image_phrase::assumptions.format(language));
  for (const MachineSample& sample : result.image->samples) {
    if (!sample.is_trusted)
      out.push_back(image_phrase::untrusted.format(language, to_hex(sample.challenge)));
  }
  if (!result.has_zone && !std::ranges::all_of(result.challenges, &ChallengeSummary::checks_place))
    out.push_back(image_phrase::no_place_required.format(language));
}

}  // namespace

std::size_t detectable_diversion(const MachineSample& sample) {
  // The chance that two random sets do not meet is the same whichever of them is the sample.
  return draws_to_find(sample.drawn, sample.population, 95);
}

std::string sample_sentence(const MachineSample& sample, Language language) {
  const std::size_t diverted = detectable_diversion(sample);
  const double percent =
      std::ceil(1000.0 * static_cast<double>(diverted) / static_cast<double>(sample.population)) /
      10;
  return image_phrase::sample.format(language, sample.drawn, sample.population, percent, diverted);
}

std::string machine_verdict(const MachineResult& machine, Language language) {
  std::string out = image_phrase::named.format(language, machine.listed.name,
                                               trim(machine_finding(machine, language)));
  const auto add = [&](bool applies, const Phrase& text, const auto& value) {
    if (applies) out += text.format(language, value);
  };
  if (machine.is_accepted) {
    const Errc certificate = machine.host.tpm_certificate;
    add(machine.host.time.has_value(), image_phrase::time,
        evidence::minute_in_words(machine.host.time.value_or(UnixMillis())));
    const std::vector<unsigned> unlisted = unlisted_pcrs(machine);
    add(!unlisted.empty() && machine.changed_pcrs.empty(), image_phrase::firmware_unlisted,
        pcr_names(unlisted));
    add(machine.has_other_firmware, image_phrase::other_firmware, "");
    add(certificate != errc::stocktake_ek_trusted && certificate != errc::stocktake_ek_unchecked,
        image_phrase::doubtful_tpm, sentence(certificate, language));
  }
  add(!machine.listed.inspected.empty(), image_phrase::inspected, machine.listed.inspected);
  return sanitise(out);
}

std::string image_summary(const StocktakeResult& result, Language language) {
  if (!result.image) return {};
  const std::vector<MachineResult>& machines = result.image->machines;
  std::string out = image_phrase::summary.format(
      language, std::ranges::count(machines, MachineStatus::confirmed, &MachineResult::status),
      machines.size());
  for (const MachineSample& sample : result.image->samples)
    if (sample.drawn < sample.population) out += sample_sentence(sample, language);
  const auto forgeable = std::ranges::count_if(machines, [](const MachineResult& one) {
    return one.status == MachineStatus::confirmed && !unlisted_pcrs(one).empty();
  });
  if (forgeable > 0) out += image_phrase::summary_unlisted.format(language, forgeable);
  return out;
}

std::vector<std::string> image_paragraphs(const StocktakeResult& result, Language language,
                                          const std::map<const MachineResult*, Errc>& remarks) {
  if (!result.image) return {};
  std::vector<std::string> out;
  for (const MachineResult& machine : result.image->machines) {
    if (out.size() == machines_named_max) break;
    out.push_back(machine_verdict(machine, language));
    if (const auto remark = remarks.find(&machine); remark != remarks.end())
      out.back() += image_phrase::remark.format(language, sentence(remark->second, language));
  }
  for (const auto& [key, boot] : result.image->unlisted) {
    if (out.size() < machines_named_max)
      out.push_back(image_phrase::unlisted.format(language, to_hex(key)));
  }
  const std::size_t all = result.image->machines.size() + result.image->unlisted.size();
  if (all > out.size()) out.push_back(image_phrase::more.format(language, all - out.size()));
  add_image_assumptions(result, language, out);
  return out;
}

}  // namespace daymark::stocktake
