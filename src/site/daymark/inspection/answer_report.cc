#include "daymark/inspection/answer_report.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/device/errors.h"
#include "daymark/evidence/errors.h"
#include "daymark/inspection/errors.h"

namespace daymark::inspection {

namespace {

using Json = nlohmann::ordered_json;

std::string name_of(Level level) {
  return fmt::format("L{}", static_cast<unsigned>(level));
}

Errc worth_of(Level level) {
  switch (level) {
    case Level::device_attested: return errc::inspection_signed;
    case Level::tpm_bound: return errc::host_bound;
    default: return errc::host_declared;
  }
}

/// Without its subject, which differs for each accelerator.
std::string cause_of(const Failure& failure, Language language) {
  return describe(Failure(failure.error, "", failure.detail), language);
}

std::string key_of(const stocktake::TpmStatement& tpm) {
  return to_hex(crypto::sha256(tpm.key));
}

/// Why an accelerator has no higher level, and what would give it one.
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

/// Accelerators of one level for one reason.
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
  std::string out =
      fmt::format("\n{}  {}\n", name_of(group.level), sentence(worth_of(group.level), language));
  for (const Accelerator* const one : group.members) {
    const evidence::ReportedDevice& device = one->described;
    out += fmt::format("      {}  serial {}  {}\n", device.product,
                       device.serial.empty() ? "not stated" : device.serial, device.uuid);
  }
  for (const std::string& line : group.advice)
    out += fmt::format("    {}\n", line);
  return out;
}

/// Whether an auditor would count an answer that existed then.
bool is_within(const stocktake::Challenge& challenge, UnixMillis time) {
  return challenge.from <= time && time <= challenge.until;
}

std::string text_of_timing(const stocktake::Challenge& challenge, const Timing& timing,
                           Language language) {
  if (!timing.outcome) {
    return fmt::format("  {}: {}\n", timing.beacon, describe(timing.outcome.error(), language));
  }
  const ranging::Receipt& said = timing.outcome->said;
  return fmt::format("  {}: {:.3f} ms, so at most {:.0f} km away, at {}{}\n", timing.beacon,
                     static_cast<double>(said.least_round_trip.value) / 1e6,
                     km_most(said.least_round_trip), to_rfc3339(said.time),
                     is_within(challenge, said.time) ? "" : ", which is outside the window");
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
          {"level", name_of(level)},
          {"reason", entry_of(worth_of(level)).name},
          {"problem", one.report ? Json(nullptr) : json_of_failure(one.report.error(), language)},
          {"advice", advice_on(answer, one, language)}};
}

Json json_of_timing(const Timing& timing, Language language) {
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
  const Question& question = report.question;
  const HostAnswer& answer = report.answer;
  const std::string& title = question.challenge.title;
  std::string out = fmt::format("{}: the answer of {}{}{}, for the auditor\n", report.file,
                                question.host, question.hall.empty() ? "" : " in " + question.hall,
                                title.empty() ? "" : " to “" + title + "”");
  const std::vector<stocktake::Hall>& halls = question.challenge.halls;
  if (question.hall.empty() && !halls.empty()) {
    out += fmt::format("It does not say where the host stands: name the hall by --hall ({}).\n",
                       fmt::join(halls | std::views::transform(&stocktake::Hall::name), ", "));
  }
  if (!question.chassis.empty())
    out += fmt::format("Chassis serial: {}\n", fmt::join(question.chassis, ", "));
  for (const Group& group : grouped(answer, language))
    out += text_of_group(group, language);
  if (!answer.survey.left_out.empty()) out += "\nNot in the answer\n";
  for (const Failure& one : answer.survey.left_out)
    out += fmt::format("  {}\n", describe(one, language));
  if (!answer.timings.empty()) out += "\nBeacons\n";
  for (const Timing& one : answer.timings)
    out += text_of_timing(question.challenge, one, language);
  return out;
}

std::string to_json(const AnswerReport& report, Language language) {
  const Question& question = report.question;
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
  for (const Timing& one : answer.timings)
    out["beacons"].push_back(json_of_timing(one, language));
  return out.dump(2, ' ', false, Json::error_handler_t::replace);
}

}  // namespace daymark::inspection
