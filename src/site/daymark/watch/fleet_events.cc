#include "daymark/watch/fleet_events.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/denial.h"
#include "daymark/authority/client/inbox.h"
#include "daymark/authority/client/order_lookup.h"
#include "daymark/authority/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/monitor/errors.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::watch {

namespace {

std::string gpus_text(std::span<const ChipId> chips,
                      const std::function<std::string(const ChipId&)>& name_of_gpu) {
  constexpr std::size_t named_max = 8;
  std::vector<std::string> names;
  for (const ChipId& chip : chips.first(std::min(chips.size(), named_max)))
    names.push_back(name_of_gpu(chip));
  if (chips.size() > named_max)
    names.push_back(fmt::format("and {} more", chips.size() - named_max));
  return fmt::to_string(fmt::join(names, ", "));
}

Event order_event(const monitor::AlarmOrder& order, const std::string& targets) {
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
  if (order.binds_at.value != 0) {
    out.summary +=
        fmt::format(" It takes effect at {} at the earliest.", to_rfc3339(order.binds_at));
  }
  if (!order.reason.empty()) out.summary += " Reason: " + order.reason;
  if (order.kind == order::OrderKind::suspend)
    out.action += ". The owner can appeal with: daymark order appeal " + hash + " --text TEXT";
  return out;
}

Event proposal_event(const client::InboxItem& item, const order::Charter& charter, bool is_mine) {
  const std::string id = to_hex(item.id);
  Event out{
      EventKind::proposal, id, fmt::format("Proposed: {}.", item.summary),
      fmt::format("It needs {}. For the details, run: daymark inbox show {}", item.needed, id)};
  if (item.kind == order::OrderKind::amend && item.file) {
    const Result<order::Charter> next = order::parse_charter(item.file->content);
    if (next && next->silence.sunset != charter.silence.sunset) {
      out.summary +=
          fmt::format(" It moves the charter's end to {}.", to_rfc3339(next->silence.sunset));
    }
  }
  if (is_mine) out.action += ". To sign it, run: daymark inbox sign " + id;
  return out;
}

Event denial_event(const client::CaseView& one, const std::string& gpu, UnixMillis now) {
  const std::string chip = to_hex(one.stored.chip.view());
  Event out{EventKind::denial,
            to_hex(one.id),
            fmt::format("A case for denying GPU {} its licence: {}. Rule: {}", gpu,
                        client::case_state_text(one.stored.state), one.notice.rule),
            "For the details, run: daymark chip deny " + chip,
            {},
            std::string(authority::name_of(one.stored.state))};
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

Event event_of(const monitor::Alarm& alarm,
               const std::function<std::string(const ChipId&)>& name_of_gpu) {
  if (alarm.order && alarm.code == errc::monitor_names_fleet)
    return order_event(*alarm.order, "the whole fleet");
  if (alarm.order && alarm.code == errc::monitor_names_chip)
    return order_event(*alarm.order, gpus_text(alarm.order->chips, name_of_gpu));
  if (alarm.order && alarm.code == errc::monitor_sealed)
    return order_event(*alarm.order, alarm.detail + ", whose names are encrypted,");
  Event out{EventKind::log, fmt::format("{} {}", entry_of(alarm.code).name, alarm.subject),
            describe(Failure(alarm.code, alarm.subject, alarm.detail))};
  if (alarm.cause) out.summary += " " + std::string(sentence(*alarm.cause));
  if (alarm.code == errc::monitor_appeal) {
    out.kind = EventKind::appeal;
    out.summary = fmt::format("{} It concerns {}", sentence(alarm.code), alarm.detail);
  } else {
    out.action = "Keep the watcher's directory as evidence, and tell the other parties.";
  }
  return out;
}

std::string later_start_text(const authority::AuthorityClient& server,
                             const monitor::AlarmOrder& order) {
  const Outcome<UnixMillis> stated = client::fetch_binding_time(server, order.hash);
  if (!stated || *stated < order.binds_at + minutes(1)) return {};
  return fmt::format(" (According to the authority, it takes effect at {}.)", to_rfc3339(*stated));
}

std::string proposal_outcome(const authority::AuthorityClient& server, const std::string& id) {
  const auto hash = from_hex_fixed<sizeof(Digest)>(id);
  if (!hash) return {};
  const Outcome<UnixMillis> submitted = client::fetch_binding_time(server, *hash);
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
         "Run `daymark doctor` on it. If it is gone for good, retire its GPUs with `daymark chip "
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
    if (item.type != client::InboxType::order) continue;
    out.push_back(proposal_event(item, signing.charter, is_mine));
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
    const std::string label = client::chip_label(server, listed.chip);
    if (one)
      out.push_back(denial_event(*one, label.empty() ? to_hex(listed.chip.view()) : label, now));
  }
  return out;
}

}  // namespace daymark::watch
