#include "daymark/inventory/stocktake/result_messages.h"

#include <algorithm>
#include <iterator>
#include <tuple>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/place_summary_internal.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake {

namespace {

struct StatusPhrases {
  Phrase title;
  Phrase meaning;
};

/// Indexed by GpuStatus.
constexpr auto status_phrases = std::to_array<StatusPhrases>({
    {phrase::present_title, phrase::present_meaning},
    {phrase::declared_title, phrase::declared_meaning},
    {phrase::missing_title, phrase::missing_meaning},
    {phrase::twice_title, phrase::twice_meaning},
    {phrase::unexpected_title, phrase::unexpected_meaning},
    {phrase::moved_title, phrase::moved_meaning},
    {phrase::elsewhere_title, phrase::elsewhere_meaning},
    {phrase::refused_title, phrase::refused_meaning},
    {phrase::vouched_title, phrase::vouched_meaning},
});

/// The statuses are fixed by the JSON format, and some of them cover findings of different kinds.
const StatusPhrases& phrases_of(const GpuResult& one) {
  static constexpr StatusPhrases outside{phrase::outside_title, phrase::outside_meaning};
  static constexpr StatusPhrases replaced{phrase::replaced_title, phrase::replaced_meaning};
  static constexpr StatusPhrases by_image{image_phrase::reported_title,
                                          image_phrase::reported_meaning};
  static constexpr StatusPhrases firmware{image_phrase::firmware_title,
                                          image_phrase::firmware_meaning};
  const Errc reason = one.reason.code;
  if (reason == errc::image_reported) return by_image;
  if (reason == errc::image_firmware_differs) return firmware;
  if (reason == errc::stocktake_outside) return outside;
  if (reason == errc::stocktake_replaced || reason == errc::stocktake_relabelled) return replaced;
  return status_phrases.at(static_cast<std::size_t>(one.standing));
}

/// Joins the different phrases of the GPUs that have this status.
std::string join_phrases(const StocktakeResult& result, GpuStatus status,
                         Phrase StatusPhrases::* part, std::string_view separator,
                         Language language) {
  std::vector<const StatusPhrases*> found;
  for (const GpuResult& one : result.accelerators) {
    if (one.standing == status && std::ranges::count(found, &phrases_of(one)) == 0)
      found.push_back(&phrases_of(one));
  }
  if (found.empty()) found.push_back(&status_phrases.at(static_cast<std::size_t>(status)));
  std::string out;
  for (const StatusPhrases* const one : found)
    out += std::string(out.empty() ? "" : separator) + (one->*part).format(language);
  return out;
}

bool is_only_from_image(const StocktakeResult& result) {
  return result.image && result.image->samples.size() == result.challenges.size();
}

/// Adds the limitations that apply to answers from hosts with a known TPM.
void add_tpm_limits(const StocktakeResult& result, Language language,
                    std::vector<std::string>& out) {
  if (count_of(result, GpuStatus::vouched) == 0) return;
  if (!is_only_from_image(result)) out.push_back(phrase::tpm_limit.format(language));
  const auto is_unchecked = [](const HostResult& host) {
    return host.tpm_certificate == errc::stocktake_ek_unchecked;
  };
  if (std::ranges::any_of(result.hosts, is_unchecked)) {
    out.emplace_back(sentence(errc::stocktake_ek_unchecked, language));
  }
}

bool is_claimed_present(const GpuResult& one) {
  return one.standing != GpuStatus::missing && one.standing != GpuStatus::refused;
}

void add_beacon_limits(const StocktakeResult& result, Language language,
                       std::vector<std::string>& out) {
  for (const ChallengeSummary& challenge : result.challenges) {
    for (const ListeningBeacon& one : challenge.beacon_list) {
      std::string text =
          phrase::beacon_limit.format(language, one.name, one.place.latitude / 1e7,
                                      one.place.longitude / 1e7, to_hex(one.key.bytes));
      if (std::ranges::count(out, text) == 0) out.push_back(std::move(text));
    }
  }
}

}  // namespace

std::string title_of(const StocktakeResult& result, GpuStatus status, Language language) {
  return join_phrases(result, status, &StatusPhrases::title, " / ", language);
}

std::string meaning_of(const StocktakeResult& result, GpuStatus status, Language language) {
  return join_phrases(result, status, &StatusPhrases::meaning, " ", language);
}

std::string title_of(GpuStatus status, Language language) {
  return title_of({}, status, language);
}

std::string meaning_of(GpuStatus status, Language language) {
  return meaning_of({}, status, language);
}

std::string summary_of(const StocktakeResult& result, Language language) {
  std::string out = result.rehearsal ? phrase::simulation_mark.format(language) : "";
  out += image_summary(result, language);
  out += describe(basis_of(result), phrase::identity_topic.in(language), language);
  out +=
      phrase::labels_ending.format(language) + internal::place_and_date_summary(result, language);
  const auto add = [&](const Phrase& text, const auto& applies) {
    const auto count = std::ranges::count_if(result.accelerators, applies);
    if (count > 0) out += text.format(language, count);
  };
  add(phrase::conflicts_text,
      [](const GpuResult& one) { return one.is_extra && basis_of(one).is_adverse(); });
  add(phrase::moves_text, [](const GpuResult& one) { return !one.moved_from.empty(); });
  if (result.is_order_unclear) out += phrase::unclear_order_text.format(language);
  for (const std::string& value : result.unused_trust)
    out += phrase::unused_trust_text.format(language, sanitise(value));
  const auto passed =
      std::ranges::count_if(result.compute, [](const auto& one) { return one->chips_shown > 0; });
  if (passed > 0) out += phrase::compute_summary.format(language, passed);
  const auto failed = std::ranges::count(result.cloud_answers, false, &CloudAnswer::is_genuine);
  if (failed > 0) out += phrase::cloud_summary.format(language, failed);
  if (result.skipped_rows > 0) out += phrase::skipped_text.format(language, result.skipped_rows);
  const std::size_t unexpected = count_of(result, GpuStatus::unexpected);
  return unexpected == 0 ? out : out + phrase::unexpected_text.format(language, unexpected);
}

std::string rehearsal_words(const StocktakeResult& result, Language language) {
  return result.rehearsal ? phrase::simulation_warning.format(language) : "";
}

std::vector<std::string> signer_notes(const StocktakeResult& result, Language language) {
  const auto signed_by = [&](Signer signer) {
    return std::ranges::count_if(result.accelerators, [&](const GpuResult& one) {
      return one.signer == signer && is_claimed_present(one);
    });
  };
  std::vector<std::string> out;
  const auto add = [&](const Phrase& text, auto count) {
    if (count > 0) out.push_back(text.format(language, count));
  };
  add(phrase::erot_limit, signed_by(Signer::erot));
  add(phrase::bmc_limit, std::ranges::count_if(result.accelerators, &GpuResult::is_from_bmc));
  add(phrase::two_keys_limit,
      std::min(signed_by(Signer::gpu),
               signed_by(Signer::erot) + signed_by(Signer::gpu_through_bmc)));
  add(phrase::ascend_limit, signed_by(Signer::ascend));
  if (!result.compute.empty()) out.push_back(phrase::compute_limit.format(language));
  return out;
}

std::vector<std::string> compute_sentences(const StocktakeResult& result, Language language) {
  std::vector<std::string> out;
  for (const auto& one : result.compute) {
    const std::string host =
        sanitise(one->host + (one->model.empty() ? "" : " (" + one->model + ")"));
    const std::string time = evidence::minute_in_words(one->time);
    const Phrase& nothing = one->model == "trial" ? phrase::compute_trial : phrase::compute_late;
    out.push_back((one->chips_shown > 0 ? phrase::compute_passed : nothing)
                      .format(language, host, time, (one->elapsed_ms + 999) / 1000,
                              one->chips_shown, one->chips_claimed));
  }
  return out;
}

std::vector<std::string> limits_of(const StocktakeResult& result, Language language) {
  std::vector<std::string> out = signer_notes(result, language);
  const auto is_valid = [](const HostResult& host) {
    return !host.refused && host.reason.code != errc::stocktake_again;
  };
  const auto answers = std::ranges::count_if(result.hosts, is_valid);
  const auto untimed = std::ranges::count_if(
      result.hosts, [&](const HostResult& host) { return is_valid(host) && !host.time; });
  const auto silent = std::ranges::count_if(result.accelerators, [](const auto& one) {
    return is_claimed_present(one) && one.level != Level::device_attested;
  });
  const auto is_from_driver = [](const GpuResult& one) {
    return !one.is_from_bmc && is_claimed_present(one);
  };
  if (out.empty() || std::ranges::any_of(result.accelerators, is_from_driver))
    out.push_back(phrase::serial_limit.format(language));
  if (untimed == answers) {
    out.push_back(phrase::no_location_limit.format(language));
  } else if (!is_only_from_image(result)) {
    out.push_back(phrase::relay_limit.format(language));
  }
  add_beacon_limits(result, language, out);
  if (untimed < answers) out.push_back(phrase::beacon_date_limit.format(language));
  if (untimed > 0) out.push_back(phrase::untimed_limit.format(language, untimed, answers));
  const Phrase& of_silent =
      is_only_from_image(result) ? image_phrase::unsigned_limit : phrase::unsigned_limit;
  if (silent > 0) out.push_back(of_silent.format(language, silent));
  add_tpm_limits(result, language, out);
  const auto is_hopper = [](const GpuResult& one) { return one.chip.starts_with("GH1"); };
  if (std::ranges::any_of(result.accelerators, is_hopper))
    out.push_back(phrase::hopper_limit.format(language));
  std::ranges::move(caveats_of(result, language), std::back_inserter(out));
  out.push_back(phrase::purpose_limit.format(language));
  return out;
}

std::vector<GpuGroup> groups_of(const StocktakeResult& result, GpuStatus status) {
  const auto group_key = [](const GpuResult* one) {
    return std::tuple(std::string_view(one->hall), std::string_view(one->host), one->reason.code,
                      std::string_view(one->words), one->level, std::string_view(one->model),
                      std::string_view(one->listed_model), std::string_view(one->listed_hall),
                      std::string_view(one->chassis));
  };
  std::vector<const GpuResult*> all;
  for (const GpuResult& one : result.accelerators) {
    if (one.standing == status) all.push_back(&one);
  }
  std::ranges::stable_sort(all, {}, group_key);
  std::vector<GpuGroup> out;
  for (const GpuResult* const one : all) {
    if (out.empty() || group_key(out.back().first) != group_key(one)) out.push_back({one, {}});
    const std::string& nameless = one->uuid.empty() ? one->chassis : one->uuid;
    out.back().serials.emplace_back(one->serial.empty() ? nameless : one->serial);
  }
  return out;
}

std::string reason_words(const Error& reason, const std::string& words, Language language) {
  std::string_view text = sentence(reason.code, language);
  if (words.empty()) return std::string(text);
  const std::string stop(evidence::full_stop(language));
  if (text.ends_with(stop)) text.remove_suffix(stop.size());
  return std::string(text) + phrase::colon.format(language) + words;
}

std::string place_words(const std::string& site, const std::string& host) {
  return site + (site.empty() || host.empty() ? "" : ", ") + host;
}

}  // namespace daymark::stocktake
