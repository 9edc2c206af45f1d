#include "daymark/audit/inspection/answer_report.h"

#include <algorithm>
#include <cmath>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/phrase.h"
#include "daymark/base/time.h"
#include "daymark/device/errors.h"
#include "daymark/evidence/errors.h"

namespace daymark::inspection {

namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/audit/inspection/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

namespace {

using Json = nlohmann::ordered_json;

Errc explanation_of(Level level) {
  switch (level) {
    case Level::device_attested: return errc::inspection_signed;
    case Level::tpm_bound: return errc::host_bound;
    default: return errc::host_declared;
  }
}

/// Omits the subject, which differs for each GPU.
std::string cause_of(const Failure& failure, Language language) {
  // Driver libraries report a status code, as in "NVML returned 3".
  constexpr std::string_view returned = " returned ";
  std::string detail = failure.detail;
  if (const std::size_t at = detail.find(returned); at != std::string::npos)
    detail.replace(at, returned.size(), phrase::driver_returned.format(language));
  return describe(Failure(failure.error, "", detail), language);
}

std::string key_of(const stocktake::TpmStatement& tpm) {
  return to_hex(crypto::sha256(tpm.key));
}

/// Explains why a GPU has no higher level, and how to raise it.
std::vector<std::string> advice_on(const HostAnswer& answer, const Accelerator& one,
                                   Language language) {
  if (one.report) return {};
  std::vector<std::string> out{cause_of(one.report.error(), language)};
  const auto say = [&](Errc code) { out.emplace_back(sentence(code, language)); };
  if (one.report.error().error.code == errc::device_unsupported) {
    say(one.vendor == "nvidia" ? errc::inspection_mode : errc::inspection_never);
  }
  if (answer.tpm) {
    say(errc::inspection_known);
    out.back() += fmt::format(" [SHA-256 {}]", key_of(*answer.tpm));
    return out;
  }
  out.push_back(describe(answer.tpm.error(), language));
  const Errc why = answer.tpm.error().error.code;
  if (why != errc::inspection_no_tpm) say(errc::inspection_voucher);
  return out;
}

/// GPUs that have the same level for the same reason.
struct Group {
  Level level;
  std::vector<std::string> advice;
  std::vector<const Accelerator*> members;
};

std::vector<Group> grouped(const HostAnswer& answer, Language language) {
  std::vector<Group> out;
  for (const Accelerator& one : answer.survey.accelerators) {
    const Level level = answer.level_of(one);
    std::vector<std::string> advice = advice_on(answer, one, language);
    auto found = std::ranges::find_if(
        out, [&](const Group& group) { return group.level == level && group.advice == advice; });
    if (found == out.end()) found = out.insert(out.end(), {level, std::move(advice), {}});
    found->members.push_back(&one);
  }
  return out;
}

std::string text_of_group(const Group& group, Language language) {
  std::string out = fmt::format("\n{}  {}\n", level_name(group.level),
                                sentence(explanation_of(group.level), language));
  for (const Accelerator* const one : group.members) {
    const evidence::ReportedDevice& device = one->described;
    out += phrase::gpu_line.format(
        language, device.product,
        device.serial.empty() ? phrase::not_stated.format(language) : device.serial, device.uuid);
  }
  for (const std::string& line : group.advice)
    out += fmt::format("    {}\n", line);
  return out;
}

/// True if the auditor would accept an answer made at this time.
bool is_within(const stocktake::Challenge& challenge, UnixMillis time) {
  return challenge.from <= time && time <= challenge.until;
}

std::string text_of_timing(const stocktake::Challenge& challenge, const BeaconTiming& timing,
                           Language language) {
  if (!timing.outcome) {
    return fmt::format("  {}: {}\n", timing.beacon, describe(timing.outcome.error(), language));
  }
  const ranging::Receipt& said = timing.outcome->said;
  return phrase::beacon_line.format(
      language, timing.beacon, static_cast<double>(said.least_round_trip.value) / 1e6,
      std::ceil(km_most(said.least_round_trip)), to_rfc3339(said.time),
      is_within(challenge, said.time) ? "" : phrase::outside_window.format(language));
}

Json json_of_failure(const Failure& failure, Language language) {
  return {{"name", entry_of(failure.error.code).name}, {"text", describe(failure, language)}};
}

Json json_of_accelerator(const HostAnswer& answer, const Accelerator& one, Language language) {
  const evidence::ReportedDevice& device = one.described;
  const Level level = answer.level_of(one);
  return {{"vendor", one.vendor},
          {"model", device.product},
          {"serial", device.serial},
          {"uuid", device.uuid},
          {"pci", device.pci},
          {"level", level_name(level)},
          {"reason", entry_of(explanation_of(level)).name},
          {"problem", one.report ? Json(nullptr) : json_of_failure(one.report.error(), language)},
          {"advice", advice_on(answer, one, language)}};
}

Json json_of_timing(const BeaconTiming& timing, Language language) {
  Json out{{"name", timing.beacon},
           {"time", nullptr},
           {"round_trip_ms", nullptr},
           {"km_most", nullptr},
           {"problem", nullptr}};
  if (timing.outcome) {
    const ranging::Receipt& said = timing.outcome->said;
    out["time"] = to_rfc3339(said.time);
    out["round_trip_ms"] = static_cast<double>(said.least_round_trip.value) / 1e6;
    out["km_most"] = km_most(said.least_round_trip);
  } else {
    out["problem"] = json_of_failure(timing.outcome.error(), language);
  }
  return out;
}

Json json_of_tpm(const Outcome<stocktake::TpmStatement>& tpm, Language language) {
  if (!tpm) return {{"key", nullptr}, {"problem", json_of_failure(tpm.error(), language)}};
  return {{"key", key_of(*tpm)}, {"certificate", !tpm->endorsement.empty()}, {"problem", nullptr}};
}

}  // namespace

std::string to_text(const AnswerReport& report, Language language) {
  const AnswerRequest& question = report.question;
  const HostAnswer& answer = report.answer;
  const std::string& title = question.challenge.title;
  std::string out = phrase::answer_for_auditor.format(
      language, report.file, question.host,
      question.hall.empty() ? "" : phrase::at_site.format(language, question.hall),
      title.empty() ? "" : phrase::to_challenge.format(language, title));
  const std::vector<stocktake::Site>& halls = question.challenge.halls;
  if (question.hall.empty() && !halls.empty()) {
    out += phrase::site_not_named.format(
        language, fmt::join(halls | std::views::transform(&stocktake::Site::name), ", "));
  }
  if (!question.chassis.empty()) {
    out += phrase::chassis_serial.format(language, fmt::join(question.chassis, ", "));
  }
  for (const Group& group : grouped(answer, language))
    out += text_of_group(group, language);
  if (!answer.survey.left_out.empty()) out += phrase::not_in_answer.format(language);
  for (const Failure& one : answer.survey.left_out)
    out += fmt::format("  {}\n", describe(one, language));
  if (!answer.timings.empty()) out += phrase::beacons.format(language);
  for (const BeaconTiming& one : answer.timings)
    out += text_of_timing(question.challenge, one, language);
  return out;
}

std::string to_json(const AnswerReport& report, Language language) {
  const AnswerRequest& question = report.question;
  const HostAnswer& answer = report.answer;
  Json out{{"file", report.file},
           {"title", question.challenge.title},
           {"challenge", to_hex(question.digest)},
           {"host", question.host},
           {"hall", question.hall},
           {"chassis", question.chassis},
           {"accelerators", Json::array()},
           {"left_out", Json::array()},
           {"tpm", json_of_tpm(answer.tpm, language)},
           {"beacons", Json::array()}};
  for (const Accelerator& one : answer.survey.accelerators)
    out["accelerators"].push_back(json_of_accelerator(answer, one, language));
  for (const Failure& one : answer.survey.left_out)
    out["left_out"].push_back(json_of_failure(one, language));
  for (const BeaconTiming& one : answer.timings)
    out["beacons"].push_back(json_of_timing(one, language));
  return print_json(out, 2);
}

}  // namespace daymark::inspection
