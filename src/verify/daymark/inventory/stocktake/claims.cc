#include "daymark/inventory/stocktake/claims.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare/answer_timing.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/machines.h"

namespace daymark::stocktake {

using evidence::Basis;
using evidence::Source;

namespace {

Source describer_of(const GpuResult& one) {
  return one.is_from_bmc ? Source::bmc : Source::host;
}

std::vector<RoundTrip> trusted_round_trips(const AnswerTiming& timing,
                                           const ReaderChoices& reader) {
  std::vector<RoundTrip> out = timing.round_trips;
  std::erase_if(out, [&](const RoundTrip& one) {
    return std::ranges::count(reader.beacons, one.beacon) == 0;
  });
  return out;
}

class AnswerLocator {
 public:
  explicit AnswerLocator(const ReaderChoices& reader)
      : reader_(reader), locator_(reader.query, *reader.place_names) {}

  std::shared_ptr<const locate::Location> location_of(const GpuResult& one) {
    // An unsigned second answer for a serial may be about another GPU.
    const bool is_own_host = !one.is_from_bmc && (!one.is_extra || one.proof);
    if (!one.timing || !is_own_host || one.standing == GpuStatus::refused) return nullptr;
    const auto [answer, is_new] = by_answer_.try_emplace(one.timing.get());
    if (is_new) answer->second = choose(*one.timing);
    return answer->second;
  }

 private:
  /// If the trusted beacons decide nothing, the others can still show a difference.
  std::shared_ptr<const locate::Location> choose(const AnswerTiming& timing) {
    const std::vector<RoundTrip> trusted = trusted_round_trips(timing, reader_);
    auto out = find(trusted.empty() ? timing.round_trips : trusted, !trusted.empty());
    if (!out || trusted.empty() || out->verdict.verdict != geo::Verdict::undecided) return out;
    auto by_all = find(timing.round_trips, false);
    return by_all && basis_of(*by_all).is_adverse() ? by_all : out;
  }

  std::shared_ptr<const locate::Location> find(const std::vector<RoundTrip>& trips,
                                               bool is_trusted) {
    locate::Observation seen = observation_of(trips);
    seen.is_trusted = is_trusted;
    auto found = locator_.find(std::move(seen));
    return found ? std::make_shared<const locate::Location>(*std::move(found)) : nullptr;
  }

  const ReaderChoices& reader_;
  locate::Locator locator_;
  std::map<const AnswerTiming*, std::shared_ptr<const locate::Location>> by_answer_;
};

/// Bits 0 to 3 stand for the firmware's PCRs, bit 4 for the audit image, and bit 5 for reading the
/// serial number.
struct BootChecks {
  unsigned made = 0;
  unsigned to_clear = 0;
};

constexpr unsigned firmware_checks = 0b01111;
constexpr unsigned image_check = 0b10000;
constexpr unsigned serial_check = 0b100000;

/// What the audit image found must not be cleared by an answer that root can forge, or by one whose
/// firmware was not compared.
std::map<const AnswerTiming*, BootChecks> boot_checks_by_answer(const StocktakeResult& result) {
  std::map<const AnswerTiming*, BootChecks> out;
  if (!result.image) return out;
  for (const MachineResult& machine : result.image->machines) {
    BootChecks checks{firmware_checks | image_check, image_check};
    for (const unsigned pcr : machine.unrecorded_pcrs)
      checks.made &= ~(1U << pcr);
    for (const unsigned pcr : machine.changed_pcrs)
      checks.to_clear |= 1U << pcr;
    if (machine.timing) out[machine.timing.get()] = checks;
  }
  return out;
}

/// Completes the checks of the GPU's answer. A count cannot clear a difference in serial numbers.
BootChecks checks_of_gpu(const GpuResult& one, BootChecks out) {
  const Errc reason = one.reason.code;
  if (!one.timing && reason == errc::image_gpu_absent) out = {image_check, image_check};
  if (one.serial.empty() || out.made == 0) return out;
  out.made |= serial_check;
  if (reason == errc::image_gpu_absent || reason == errc::image_other_machine ||
      reason == errc::stocktake_unlisted)
    out.to_clear |= serial_check;
  return out;
}

/// A missing GPU has a time if its server answered without showing it.
UnixMillis observation_time(const GpuResult& one, UnixMillis start) {
  const UnixMillis time = one.standing == GpuStatus::missing ? one.time : basis_of(one).time();
  return time.value == 0 ? start : time;
}

UnixMillis first_opening(const StocktakeResult& result) {
  return std::ranges::min_element(result.challenges, {}, &ChallengeSummary::from)->from;
}

void prove_dates(const ReaderChoices& reader, StocktakeResult& result) {
  const auto is_timed = [&](const GpuResult& one) {
    // If a trusted beacon saw the answer, an untrusted one must not determine the date.
    const auto is_first = [&](const RoundTrip& trip) { return trip.time - one.time < minutes(10); };
    return one.timing && std::ranges::any_of(trusted_round_trips(*one.timing, reader), is_first);
  };
  bool trusts_challenges = true;
  for (ChallengeSummary& one : result.challenges) {
    one.is_trusted = std::ranges::count(reader.challenges, one.digest) > 0;
    trusts_challenges = trusts_challenges && one.is_trusted && !one.is_scheduled;
  }
  // A missing GPU takes its date from the other answers.
  const bool has_date = trusts_challenges || std::ranges::any_of(result.accelerators, is_timed);
  for (GpuResult& one : result.accelerators) {
    one.is_date_proved = basis_of(one).shown() == 0 ? has_date : trusts_challenges || is_timed(one);
    // An untrusted beacon must not move a failed stocktake to before an earlier, good one.
    if (one.reason.code == errc::stocktake_early && !is_timed(one))
      one.time = first_opening(result);
  }
}

}  // namespace

void apply_reader_choices(const ReaderChoices& reader, StocktakeResult& result) {
  prove_dates(reader, result);
  if (!reader.place_names) return;
  result.has_zone = reader.query.zone.has_value();
  AnswerLocator locator(reader);
  for (GpuResult& one : result.accelerators)
    one.location = locator.location_of(one);
}

Basis basis_of(const GpuResult& one) {
  const Basis reported = Basis::reported(describer_of(one), one.level, one.time);
  const Basis differs = Basis::differs(describer_of(one), one.time);
  // Only these two reasons are based on what the device signed.
  if (one.reason.code == errc::stocktake_device_twice ||
      one.reason.code == errc::stocktake_other_model)
    return Basis::contradicted(one.signer == Signer::erot ? Source::erot : Source::chip, one.time);
  switch (one.standing) {
    case GpuStatus::present: return one.proof ? *one.proof : reported;
    case GpuStatus::vouched:
    case GpuStatus::declared: return reported;
    case GpuStatus::twice:
    case GpuStatus::moved:
    case GpuStatus::unexpected: return differs;
    case GpuStatus::missing:
    case GpuStatus::elsewhere:
    case GpuStatus::refused: break;
  }
  const bool is_different = one.reason.code == errc::stocktake_stated_model ||
                            one.reason.code == errc::stocktake_outside ||
                            one.reason.code == errc::image_gpu_absent;
  return is_different ? differs : Basis::not_shown();
}

Basis model_basis_of(const GpuResult& one) {
  if (one.reason.code == errc::stocktake_other_model ||
      one.reason.code == errc::stocktake_stated_model)
    return basis_of(one);
  if (one.standing == GpuStatus::missing || one.standing == GpuStatus::refused || one.is_from_cloud)
    return Basis::not_shown();
  const Level level = one.standing == GpuStatus::vouched ? one.level : Level::declared;
  return Basis::reported(describer_of(one), level, one.time);
}

Basis firmware_basis_of(const GpuResult& one) {
  if (!one.proof) return Basis::not_shown();
  if (one.firmware.finding == evidence::Finding::held) return *one.proof;
  return evidence::contradicts_references(one.firmware)
             ? Basis::contradicted(Source::chip, one.time)
             : Basis::not_shown();
}

Basis time_basis_of(const GpuResult& one) {
  const Basis identity = basis_of(one);
  if (identity.shown() == 0) return Basis::not_shown();
  return one.is_date_proved ? identity
                            : Basis::reported(Source::unknown_signer, Level::declared, one.time);
}

Basis site_basis_of(const GpuResult& one, const StocktakeResult& result) {
  if (one.reason.code == errc::stocktake_outside) {
    const bool is_trusted =
        one.location && one.location->observation.is_trusted &&
        one.location->observation.measurements.size() == one.timing->round_trips.size();
    return is_trusted ? Basis::contradicted(Source::third_party, one.time)
                      : Basis::differs(Source::unknown_signer, one.time);
  }
  const bool is_measured = one.timing && !one.is_from_bmc && basis_of(one).shown() > 0 &&
                           !is_site_unchecked(one) &&
                           std::ranges::all_of(result.challenges, &ChallengeSummary::checks_place);
  return is_measured ? Basis::reported(Source::host, Level::host_signed, one.time)
                     : Basis::not_shown();
}

Basis zone_basis_of(const GpuResult& one) {
  return one.location ? basis_of(*one.location) : Basis::not_shown();
}

bool is_site_unchecked(const GpuResult& one) {
  return !one.listed_hall.empty() && basis_of(one).shown() > 0 &&
         normal_site(one.listed_hall) != normal_site(one.hall);
}

UnixMillis start_of(const StocktakeResult& result) {
  const UnixMillis from = first_opening(result);
  // If a trusted beacon dates all answers before the window, the auditor's clock was fast.
  UnixMillis last_answer{};
  for (const GpuResult& one : result.accelerators)
    if (one.timing && one.is_date_proved) last_answer = std::max(last_answer, one.time);
  return last_answer.value == 0 ? from : std::min(from, last_answer);
}

std::vector<std::string> gpu_names_of(const StocktakeResult& result) {
  std::vector<std::string> out(result.accelerators.size());
  std::map<std::string_view, std::size_t> numbered;
  // Missing GPUs get the last numbers, so the others keep theirs when the list is corrected.
  for (const bool is_missing : {false, true}) {
    for (std::size_t i = 0; i < out.size(); ++i) {
      const GpuResult& one = result.accelerators[i];
      if ((one.standing == GpuStatus::missing) != is_missing) continue;
      out[i] = one.serial.empty() ? one.uuid : one.serial;
      if (out[i].empty()) out[i] = fmt::format("{}#{}", one.chassis, ++numbered[one.chassis]);
    }
  }
  return out;
}

void add_to_history(const StocktakeResult& result, const std::string& file,
                    evidence::DeviceHistory& history) {
  using enum evidence::DeviceClaim;
  const UnixMillis start = start_of(result);
  const bool checks_sites = std::ranges::all_of(result.challenges, &ChallengeSummary::checks_place);
  const std::vector<std::string> names = gpu_names_of(result);
  auto boot_checks = boot_checks_by_answer(result);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const GpuResult& one = result.accelerators[i];
    const Basis basis = basis_of(one);
    const UnixMillis time = observation_time(one, start);
    const std::string site = normal_site(one.listed_hall);
    const BootChecks checks = checks_of_gpu(one, boot_checks[one.timing.get()]);
    if (one.location) {
      const locate::Observation& seen = one.location->observation;
      history.add(names[i], {place, file, zone_basis_of(one), seen.as_of, seen.is_trusted,
                             one.device, 0, false, checks_sites && basis.shown() > 0 ? site : "",
                             checks.made, checks.to_clear});
    }
    if (one.is_extra) continue;
    // An earlier location no longer holds for a GPU that is absent, or whose host avoided the
    // beacons.
    if (!one.location && basis.shown() == 0)
      history.add(names[i], {place, file, Basis::not_shown(), time, one.is_date_proved});
    const bool lacks_serial = one.is_from_cloud && one.serial == serial_from_key(one.device);
    const Digest key = one.standing == GpuStatus::twice || lacks_serial ? Digest{} : one.device;
    history.add(
        names[i],
        {identity, file, basis, time, one.is_date_proved, key, static_cast<unsigned>(one.signer),
         one.reason.code == errc::stocktake_replaced, site, checks.made, checks.to_clear});
    if (one.firmware.finding == evidence::Finding::not_judged) continue;
    history.add(names[i],
                {firmware, file, firmware_basis_of(one), one.time, one.is_date_proved, one.device});
  }
}

}  // namespace daymark::stocktake
