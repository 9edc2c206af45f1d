#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/denial.h"
#include "daymark/authority/client/inbox.h"
#include "daymark/authority/client/order_lookup.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/monitor/errors.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/named.h"
#include "daymark/order/timing.h"
#include "daymark/watch/event.h"

namespace daymark::watch {

namespace {

/// A watcher that was not running can verify only the earliest time at which an order takes effect.
std::string start_text(const monitor::AlarmOrder& order, const authority::AuthorityClient* server) {
  if (order.binds_at.value == 0) return {};
  std::string out =
      fmt::format(" It takes effect at {} at the earliest.", to_rfc3339(order.binds_at));
  if (server == nullptr) return out;
  const auto stated = client::fetch_submitted_order(*server, order.hash);
  if (stated && stated->binds_at >= order.binds_at + minutes(1))
    out += fmt::format(" The authority states {}.", to_rfc3339(stated->binds_at));
  return out;
}

std::string appeal_advice(const std::string& suspension) {
  return ". The owner can appeal with: daymark order appeal " + suspension + " --text TEXT";
}

Event order_event(const monitor::AlarmOrder& order, const std::string& targets,
                  const authority::AuthorityClient* server) {
  const std::string hash = to_hex(order.hash);
  Event out{EventKind::order, hash,
            fmt::format("A {} order for {} is in the log.", order::name_of(order.kind), targets),
            "For the details, run: daymark order show " + hash, order.binds_at};
  if (std::ranges::count(order::restricting_kinds, order.kind) != 0)
    out.kind = EventKind::restriction;
  if (order.kind == order::OrderKind::amend) {
    out.kind = EventKind::amendment;
    out.summary = "An amendment of the charter is in the log.";
  }
  if (order.is_confirmation) {
    out.summary = fmt::format(
        "The parties have rejected an appeal, and the suspension of {} stands.", targets);
  } else {
    out.summary += start_text(order, server);
  }
  if (!order.reason.empty()) out.summary += " Reason: " + order.reason;
  if (order.kind == order::OrderKind::suspend && !order.is_confirmation) {
    out.action += appeal_advice(hash);
    out.end = order.until;
  }
  return out;
}

/// The alarm's detail is "order HASH: TEXT".
Event appeal_event(const monitor::Alarm& alarm) {
  const std::string order = alarm.detail.substr(alarm.detail.find(' ') + 1, 2 * sizeof(Digest));
  return {EventKind::appeal, order,
          fmt::format("{} It concerns {}", sentence(alarm.code), alarm.detail),
          "For the details, run: daymark order show " + order};
}

/// Whether the appeal will end the suspension unless the parties act.
bool awaits_confirmation(const client::SubmittedOrder& stated, UnixMillis now) {
  return !stated.appeal.empty() && !stated.is_confirmed && now < stated.end &&
         stated.end == stated.appeal_end;
}

std::string confirmation_advice(const client::SubmittedOrder& stated,
                                const authority::AuthorityClient& server) {
  std::string out = fmt::format(
      "The suspension of {} ends by {}, unless the parties confirm it with: daymark order draft "
      "suspend --propose --reason TEXT --confirms {}",
      client::targets_text(&server, stated.chips), to_rfc3339(stated.appeal_end), stated.appeal);
  for (const ChipId& chip : stated.chips)
    out += " --gpu " + to_hex(chip.view());
  return out;
}

std::string suspension_state(const client::SubmittedOrder& stated, UnixMillis now) {
  std::string end =
      stated.takes_effect
          ? fmt::format("{} at {}", now < stated.end ? "ends" : "ended", to_rfc3339(stated.end))
          : "never takes effect";
  if (stated.latest_end > stated.end) {
    end = fmt::format("should reach the yearly limit at {}, and ends no later than {}",
                      to_rfc3339(stated.end), to_rfc3339(stated.latest_end));
  }
  return fmt::format("The authority states that the {}suspension {}{}{}.",
                     stated.is_confirmed ? "confirmed " : "", end,
                     stated.ends_earlier_for_some ? " (earlier for some of its GPUs)" : "",
                     awaits_confirmation(stated, now) ? ", unless the appeal is rejected" : "");
}

std::string amendment_text(ByteView content, const order::Charter& charter) {
  const Result<order::Charter> next = order::parse_charter(content);
  if (!next) return {};
  std::vector<std::string> members;
  for (const order::CharterDifference& one : order::differences(charter, *next))
    members.push_back(one.member);
  std::string out = fmt::format(" It changes: {}.", fmt::join(members, ", "));
  if (next->silence.sunset != charter.silence.sunset)
    out += fmt::format(" It moves the charter's end to {}.", to_rfc3339(next->silence.sunset));
  return out;
}

Event proposal_event(const client::InboxItem& item, const order::OrderFile& file,
                     const order::Charter& charter, bool is_mine,
                     const authority::AuthorityClient& server) {
  const std::string id = to_hex(item.id);
  Event out{EventKind::proposal, id, fmt::format("Proposed: {}.", item.summary)};
  if (item.kind == order::OrderKind::amend) out.summary += amendment_text(file.content, charter);
  std::vector<ChipId> chips;
  if (const auto targets = order::named_targets(item.kind, file.content))
    std::ranges::transform(*targets, std::back_inserter(chips), &order::Target::chip);
  if (!chips.empty())
    out.summary += fmt::format(" It concerns {}.", client::targets_text(&server, chips));
  if (const auto order = order::parse_order(file.payload))
    out.deadline = order::timing_of(*order, charter, order->issued).deadline;
  out.action = fmt::format("It needs {} before {}. For the details, run: daymark inbox show {}",
                           item.needed, to_rfc3339(out.deadline), id);
  if (is_mine) out.action += ". To sign it, run: daymark inbox sign " + id;
  return out;
}

Event denial_event(const client::CaseView& one, const authority::ChipEntry& gpu, UnixMillis now) {
  const std::string chip = to_hex(one.stored.chip.view());
  Event out{EventKind::denial,
            to_hex(one.id),
            fmt::format("GPU {}: {}. Rule: {}", gpu.label().empty() ? chip : gpu.label(),
                        client::case_state_text(one.stored.state), one.notice.rule),
            "For the details, run: daymark gpu deny " + chip,
            {},
            std::string(authority::name_of(one.stored.state))};
  const auto& period = gpu.details.denial_period;
  if (period && one.stored.state == authority::CaseState::denied) {
    out.deadline = period->from;
    out.action = fmt::format("The denial stops the GPU from {} until {}. {}",
                             to_rfc3339(period->from), to_rfc3339(period->until), out.action);
  }
  if (one.stored.state != authority::CaseState::notice) return out;
  if (one.answer) {
    out.state = "answered";
    out.summary = "The owner has answered, so the parties can decide. " + out.summary;
  } else if (now >= one.notice.answer_until) {
    out.state = "unanswered";
    out.summary = "The time for an answer has ended, so the parties can decide. " + out.summary;
  } else {
    out.deadline = one.notice.answer_until;
    out.action =
        fmt::format("The owner may answer until {}. {}", to_rfc3339(out.deadline), out.action);
  }
  return out;
}

}  // namespace

Event event_of(const monitor::Alarm& alarm, const authority::AuthorityClient* server) {
  if (alarm.order &&
      (alarm.code == errc::monitor_names_fleet || alarm.code == errc::monitor_names_chip))
    return order_event(*alarm.order, client::targets_text(server, alarm.order->chips), server);
  if (alarm.order && alarm.code == errc::monitor_sealed)
    return order_event(*alarm.order, alarm.detail + ", whose names are encrypted,", server);
  if (alarm.code == errc::monitor_appeal) return appeal_event(alarm);
  Event out{EventKind::log, fmt::format("{} {}", entry_of(alarm.code).name, alarm.subject),
            describe(Failure(alarm.code, alarm.subject, alarm.detail)),
            "Keep the watcher's directory as evidence, and tell the other parties."};
  if (alarm.cause) out.summary += " " + std::string(sentence(*alarm.cause));
  return out;
}

bool follow_suspension(Event& event, const authority::AuthorityClient& server, UnixMillis now) {
  const auto hash = from_hex_fixed<sizeof(Digest)>(event.subject);
  const bool is_appeal = event.kind == EventKind::appeal;
  if (!hash || (!is_appeal && event.kind != EventKind::restriction)) return false;
  auto stated = client::fetch_submitted_order(server, *hash);
  const Digest suspension = stated ? stated->confirmed_order.value_or(*hash) : *hash;
  if (suspension != *hash) stated = client::fetch_submitted_order(server, suspension);
  if (!stated || !stated->is_suspension) return false;
  event.action = fmt::format("{} For the details, run: daymark order show {}",
                             suspension_state(*stated, now), to_hex(suspension));
  if (is_appeal) {
    event.deadline = stated->appeal_end;
    if (awaits_confirmation(*stated, now)) event.action = confirmation_advice(*stated, server);
    return true;
  }
  event.end = stated->latest_end;
  if (stated->appeal.empty() && stated->takes_effect && now < event.end)
    event.action += appeal_advice(event.subject);
  return true;
}

std::string proposal_outcome(const authority::AuthorityClient& server, const std::string& id) {
  const auto hash = from_hex_fixed<sizeof(Digest)>(id);
  if (!hash) return {};
  const auto submitted = client::fetch_submitted_order(server, *hash);
  if (submitted) return "This proposal has passed.";
  if (submitted.error().error.code != errc::authority_not_found) return {};
  return "This proposal has not passed, because it expired or was declined or superseded.";
}

Event event_of(const authority::Expiry& expiry, UnixMillis now) {
  const bool is_backup = expiry.kind == authority::ExpiryKind::backup;
  return {EventKind::expiry,
          std::string(name_of(expiry.kind)),
          in_language(expiry.text(now), Language::english),
          in_language(expiry.fix(now), Language::english),
          is_backup ? UnixMillis{} : expiry.at,
          {},
          // After an outage, new licences take a moment.
          expiry.kind == authority::ExpiryKind::licences ? failure_patience : Millis{}};
}

std::vector<Event> events_of(const authority::ProblemReport& report) {
  std::vector<Event> out;
  out.reserve(report.silent_hosts.size() + report.problems.size());
  for (const authority::SilentHost& one : report.silent_hosts) {
    out.push_back(
        {EventKind::silent_host, one.host,
         fmt::format("The host {} has sent nothing since {}.", one.host, to_rfc3339(one.since)),
         "Run `daymark doctor` on it. If it is gone for good, retire its GPUs with `daymark gpu "
         "retire`."});
  }
  for (const authority::Problem& problem : report.problems) {
    if (problem.code == authority::problem_code::hosts_silent && !report.silent_hosts.empty())
      continue;
    const bool may_pass = problem.code != authority::problem_code::gate_opened;
    out.push_back({EventKind::problem,
                   problem.code,
                   problem.message,
                   problem.fix,
                   {},
                   {},
                   may_pass ? failure_patience : Millis{}});
  }
  return out;
}

Outcome<std::vector<Event>> inbox_events(const authority::AuthorityClient& server,
                                         const client::Signing& signing) {
  DAYMARK_TRY(const client::Inbox inbox, client::fetch_inbox(server, signing));
  const tlog::MemberSet own = client::parties_of(signing);
  // A fleet that only meters signs its admissions and renewals by itself, within seconds.
  const Millis delay = order::is_metering_only(signing.charter) ? failure_patience : Millis{};
  std::vector<Event> out;
  std::size_t gpus = 0;
  for (const client::InboxItem& item : inbox.items) {
    if (item.state != client::InboxState::open) continue;
    const bool is_mine = (item.waits_for & own) != 0;
    if (item.type == client::InboxType::admission && (is_mine || own == 0)) ++gpus;
    if (item.type != client::InboxType::order || !item.file) continue;
    out.push_back(proposal_event(item, *item.file, signing.charter, is_mine, server));
    out.back().delay = delay;
  }
  if (gpus != 0) {
    out.push_back({EventKind::proposal,
                   "admissions",
                   fmt::format("GPUs that are waiting to join the fleet: {}.", gpus),
                   "To list them, run: daymark inbox",
                   {},
                   {},
                   delay});
  }
  return out;
}

Outcome<std::vector<Event>> denial_events(const authority::AuthorityClient& server,
                                          const order::Charter& charter, UnixMillis now) {
  DAYMARK_TRY(const std::vector<client::ListedCase> cases, client::list_cases(server));
  std::vector<Event> out;
  for (const client::ListedCase& listed : cases) {
    DAYMARK_TRY(const auto one, client::fetch_case(server, listed.chip, charter, listed.id));
    const auto gpu = client::find_chip(server, to_hex(listed.chip.view()));
    if (one) out.push_back(denial_event(*one, gpu.value_or(authority::ChipEntry{}), now));
  }
  return out;
}

}  // namespace daymark::watch
