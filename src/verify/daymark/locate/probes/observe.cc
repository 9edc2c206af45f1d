#include "daymark/locate/probes/observe.h"

#include <algorithm>
#include <ranges>
#include <tuple>
#include <vector>

#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/phrase.h"
#include "daymark/base/time.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/gpu/observation.h"

namespace daymark::probes::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/locate/probes/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::probes::phrase

namespace daymark::probes {

namespace {

/// Two probes contradict each other if their discs do not meet. Of each such pair, this names the
/// probe with more contradictions, or both if they have equally many. It takes quadratic time.
std::vector<locate::LandmarkNote> find_impossible_probes(
    const std::vector<locate::Measurement>& probes, const locate::Question& question) {
  std::vector<std::vector<std::size_t>> opponents(probes.size());
  for (std::size_t i = 0; i < probes.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      const double reach_km = radius_km(probes[i], question) + radius_km(probes[j], question);
      if (geo::distance(probes[i].place, probes[j].place).value <= reach_km * 1000) continue;
      opponents[i].push_back(j);
      opponents[j].push_back(i);
    }
  }
  std::vector<locate::LandmarkNote> out;
  for (std::size_t i = 0; i < probes.size(); ++i) {
    const auto weaker = std::ranges::find_if(opponents[i], [&](std::size_t other) {
      return opponents[other].size() <= opponents[i].size();
    });
    if (weaker == opponents[i].end()) continue;
    out.push_back(
        {probes[i].id, phrase::contradicts.format_all(opponents[i].size(), probes[*weaker].id)});
  }
  return out;
}

/// The host's clock sets the key's lifetime, and may differ this much from the network's.
constexpr Millis clock_tolerance = minutes(5);

/// The same file may be given twice.
std::vector<const ProbeResult*> distinct_results(const ProbeResults& all) {
  const auto identity = [](const ProbeResult* one) {
    return std::tie(one->probe, one->measurement, one->time, one->rtt_ms, one->exchange.challenge);
  };
  std::vector<const ProbeResult*> out;
  out.reserve(all.results.size());
  for (const ProbeResult& result : all.results)
    out.push_back(&result);
  std::ranges::stable_sort(out, {}, identity);
  out.erase(std::ranges::unique(out, {}, identity).begin(), out.end());
  return out;
}

/// The verdict is dated by the tightest recent result, which then needs no widening for its age.
UnixMillis time_of_verdict(const std::vector<const ProbeResult*>& used) {
  const UnixMillis newest = std::ranges::max(used, {}, &ProbeResult::time)->time;
  const auto rank = [&](const ProbeResult* one) {
    return std::pair(newest - one->time > minutes(10), one->rtt_ms);
  };
  return std::ranges::min(used, {}, rank)->time;
}

class ProbeObserver {
 public:
  ProbeObserver(const ProbeResults& all, const ProbeChecks& checks)
      : all_(all), checks_(checks), results_(distinct_results(all)) {
    // A challenge that went unanswered counts too, because the host may have seen it.
    for (const ProbeResult* const result : results_)
      uses_[result->exchange.challenge].emplace(result->probe, result->measurement, result->time);
  }

  Outcome<locate::Observation> observe() {
    DAYMARK_CHECK(check_request());
    out_.faults = 1;  // Anybody can run a probe, including the party that is audited.
    std::vector<const ProbeResult*> used;
    for (const ProbeResult* const result : results_) {
      if (std::optional<Translated> objection = objection_to(*result)) {
        out_.left_out.push_back({result->probe, *std::move(objection)});
      } else {
        used.push_back(result);
      }
    }
    DAYMARK_CHECK(name_target());
    if (!used.empty()) measure(used);
    return std::move(out_);
  }

 private:
  [[nodiscard]] Outcome<void> check_request() const {
    if (results_.empty()) return refuse(errc::probe_results, "--results", "It contains no results");
    if (checks_.key == nullptr && std::ranges::none_of(results_, &ProbeResult::is_ping)) {
      return refuse(errc::usage_wrong, "--certificate",
                    "These results can only be verified with the file that `daymark locate "
                    "respond` wrote on the host");
    }
    for (const std::string& id : checks_.excluded) {
      if (std::ranges::find(results_, id, &ProbeResult::probe) == results_.end()) {
        return refuse(errc::usage_wrong, "--exclude-probe",
                      fmt::format("No result is from the probe {}. Probe IDs look like {}", id,
                                  results_.front()->probe));
      }
    }
    return {};
  }

  Outcome<void> name_target() {
    if (checks_.key != nullptr) {
      out_.method = locate::Method::probes;
      out_.gpus = checks_.key->gpus();
      std::vector<std::string> names;
      for (const locate::NamedGpu& gpu : out_.gpus | std::views::take(2))
        names.push_back(gpu.name.empty() ? to_hex(gpu.chip.view()) : gpu.name);
      out_.target = fmt::format("{}{}", fmt::join(names, ", "), out_.gpus.size() > 2 ? ", …" : "");
      return {};
    }
    std::set<std::string> addresses;
    for (const ProbeResult* const result : results_) {
      if (result->is_ping && !result->target.empty()) addresses.insert(result->target);
    }
    if (addresses.size() > 1) {
      return refuse(errc::usage_wrong, "--results",
                    fmt::format("The pings went to several addresses, such as {} and {}. Pass the "
                                "results for one address",
                                *addresses.begin(), *addresses.rbegin()));
    }
    out_.method = locate::Method::ping;
    out_.target = (addresses.empty() ? "?" : *addresses.begin()) + " (ping)";
    return {};
  }

  [[nodiscard]] std::optional<Translated> objection_to(const ProbeResult& result) const {
    if (checks_.excluded.contains(result.probe)) return phrase::excluded;
    if (result.is_ping && checks_.key != nullptr) return phrase::unsigned_ping;
    if (!result.is_ping && checks_.key == nullptr) return phrase::needs_certificate;
    if (result.is_repeated) return phrase::repeated;
    if (!result.rtt_ms) return phrase::unanswered;
    const auto probe = all_.probes.find(result.probe);
    if (probe == all_.probes.end()) return phrase::unlisted.format_all(result.measurement);
    if (!probe->second.place) return phrase::placeless;
    return result.is_ping ? std::nullopt : objection_to_answer(result, checks_.key->subject());
  }

  [[nodiscard]] std::optional<Translated> objection_to_answer(const ProbeResult& result,
                                                              const ResponderKey& key) const {
    if (result.exchange.challenge.empty()) return phrase::no_challenge;
    if (uses_.at(result.exchange.challenge).size() > 1) return phrase::repeated;
    if (result.is_atlas) {
      const auto definition = all_.draws_challenges.find(result.measurement);
      if (definition == all_.draws_challenges.end())
        return phrase::no_definition.format_all(result.measurement);
      if (!definition->second) return phrase::predictable.format_all(result.measurement);
    }
    if (!is_signed_by(key.key, result.exchange)) return phrase::bad_signature;
    if (result.time + clock_tolerance < key.not_before ||
        result.time > key.not_after + clock_tolerance)
      return phrase::expired.format_all(to_rfc3339(result.time));
    return std::nullopt;
  }

  [[nodiscard]] locate::Measurement measurement_of(const ProbeResult& result) const {
    const Probe& probe = all_.probes.at(result.probe);
    const Millis age{std::abs((out_.as_of - result.time).value) + result.span.value};
    return {probe.id,      probe.place.value_or(geo::LatLon()),
            probe.network, result.rtt_ms.value_or(0),
            age,           probe.margin_km};
  }

  void measure(const std::vector<const ProbeResult*>& used) {
    out_.as_of = time_of_verdict(used);
    const locate::Question question{.zone = geo::Zone::any_of({}),
                                    .speed = checks_.speed,
                                    .widening_km_per_s = locate::moving_km_per_s};
    std::vector<locate::Measurement> all;
    all.reserve(used.size());
    for (const ProbeResult* const result : used)
      all.push_back(measurement_of(*result));
    std::ranges::stable_sort(all, {}, [&](const auto& one) { return radius_km(one, question); });
    std::set<std::string> seen;
    for (locate::Measurement& one : all) {
      if (!seen.insert(one.id).second) continue;
      if (seen.size() <= probes_used_max) {
        out_.measurements.push_back(std::move(one));
      } else {
        out_.left_out.push_back({one.id, phrase::surplus.format_all(probes_used_max)});
      }
    }
    out_.impossible = find_impossible_probes(out_.measurements, question);
  }

  const ProbeResults& all_;
  const ProbeChecks& checks_;
  std::vector<const ProbeResult*> results_;
  /// For each challenge, the probe, measurement and time of each request that carried it.
  std::map<std::string, std::set<std::tuple<std::string, std::string, UnixMillis>>> uses_;
  locate::Observation out_;
};

}  // namespace

Outcome<locate::Observation> observe_probes(const ProbeResults& results,
                                            const ProbeChecks& checks) {
  return ProbeObserver(results, checks).observe();
}

}  // namespace daymark::probes
