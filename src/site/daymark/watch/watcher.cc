#include "daymark/watch/watcher.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/exposition.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/monitor/errors.h"
#include "daymark/tlog/errors.h"
#include "daymark/watch/event.h"

namespace daymark::watch {

namespace {

/// A new watcher reads the whole log, but leaves out orders that took effect longer ago than this.
constexpr Millis history_reported = days(30);

/// Ignores the error for data that the charter does not let this party read.
Outcome<void> unless_withheld(Outcome<void> result) {
  const bool is_withheld =
      !result && result.error().detail.contains(sentence(errc::authority_role_denied));
  return is_withheld ? Outcome<void>{} : std::move(result);
}

Outcome<void> repeat_conditions(const Outbox& outbox, const Deliver& send) {
  for (nlohmann::json& one : outbox.current()) {
    one.erase("replaces");
    if (one["lasts"] == true) DAYMARK_CHECK(send(one));
  }
  return {};
}

void follow_suspensions(Outbox& outbox, const authority::AuthorityClient& server, UnixMillis now) {
  for (const nlohmann::json& one : outbox.current()) {
    const bool is_appeal = one["kind"] == name_of(EventKind::appeal);
    if (!is_appeal && one["kind"] != name_of(EventKind::restriction)) continue;
    Event event{
        is_appeal ? EventKind::appeal : EventKind::restriction, one.value("subject", ""), {}};
    event.deadline = time_field(one, "deadline").value_or(UnixMillis{});
    if (follow_suspension(event, server, now)) outbox.revise(event);
  }
}

bool names_any_key(const order::Charter& charter,
                   std::span<const std::unique_ptr<crypto::Signer>> keys) {
  return std::ranges::any_of(keys, [&](const auto& key) {
    return charter.party_of(crypto::key_id(key->public_key())).has_value();
  });
}

}  // namespace

Outcome<std::unique_ptr<Watcher>> Watcher::open(WatchOptions options, Clock& clock,
                                                Random& random) {
  Outcome<tlog::FolderLock> lock = tlog::FolderLock::take(options.directory);
  if (!lock && lock.error().error.code == errc::folder_locked) {
    return refuse(
        errc::usage_wrong, options.directory,
        "Another `daymark fleet watch` is running with this directory. Read its output, or "
        "stop it first.");
  }
  if (!lock) return std::unexpected(lock.error());
  std::vector<std::string> names;
  names.reserve(options.destinations.size());
  for (const auto& [name, send] : options.destinations)
    names.push_back(name);
  DAYMARK_TRY(Outbox outbox, Outbox::open(options.directory + "/outbox.json", names));
  monitor::WatcherOptions logs = options.logs;
  logs.directory = options.directory + "/monitor";
  monitor::MonitorOptions main = options.main_log;
  auto out = std::make_unique<Watcher>(std::move(options), *std::move(lock), std::move(outbox),
                                       clock, random);
  main.following.all_chips = true;
  main.on_alarm = std::bind_front(&Watcher::note_alarm, out.get());
  DAYMARK_TRY(monitor::LogWatcher opened,
              monitor::LogWatcher::open(std::move(logs), std::move(main), clock));
  out->logs_.emplace(std::move(opened));
  return out;
}

Outcome<void> Watcher::note_alarm(const monitor::Alarm& alarm) {
  Event event = event_of(alarm, server_ ? &*server_ : nullptr);
  // The witnesses' time counts, because a clock that is ahead would hide a current order.
  const UnixMillis now =
      std::min(clock_.now(), logs_ ? logs_->main().witnessed_at() : UnixMillis{});
  if (server_) follow_suspension(event, *server_, now);
  if (is_reading_history_ && event.deadline.value != 0 && event.deadline + history_reported < now &&
      event.end < now)
    return {};
  const auto is_appealed = [&](const nlohmann::json& one) {
    return alarm.detail.contains(one.value("subject", ""));
  };
  if (event.kind == EventKind::appeal && is_reading_history_ &&
      std::ranges::none_of(outbox_.current(), is_appealed))
    return {};
  return outbox_.add(event, clock_.now());
}

RoundResult Watcher::round() {
  RoundResult out;
  server_.reset();
  const Outcome<authority::AuthorityClient> server = options_.connect();
  if (server) server_ = *server;
  is_reading_history_ = logs_->head().size.value == 0;
  out.log = logs_->round();
  // A mirror will do. The authority's outage is reported separately.
  const bool is_mirrored = !out.log &&
                           entry_of(out.log.error().error.code).name.starts_with("net_") &&
                           logs_->main().is_up_to_date() && logs_->main().logs().size() == 1;
  if (is_mirrored) out.log = {};
  // The main log's alarms were noted as they arose. Those of further logs were not.
  for (const monitor::Alarm& alarm : logs_->take_alarms())
    static_cast<void>(note_alarm(alarm));  // A failure to save is reported below.
  if (out.log) log_verified_at_ = clock_.now();
  std::vector<Event> denied;
  out.authority = server ? ask_authority(denied) : std::unexpected(server.error());
  if (out.authority) {
    authority_reached_at_ = clock_.now();
    outbox_.update("permission", denied, clock_.now());
  }
  note_expiries();
  out.storage = outbox_.save();
  note_contact(out);
  deliver(out);
  return out;
}

Outcome<void> Watcher::ask_authority(std::vector<Event>& denied) {
  DAYMARK_TRY(const std::vector<Byte> encoded, server_->charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), server_->url()));
  // A key that only a pending amendment names can read no more than the log.
  if (!names_any_key(charter, options_.keys) &&
      charter.revision < logs_->main().fleet()->charter().revision &&
      names_any_key(logs_->main().fleet()->charter(), options_.keys))
    return {};
  DAYMARK_TRY(net::HttpResponse response, server_->exchange("GET", "/problems", {}, {}));
  if (response.status == 401 || response.status == 403) {
    denied.push_back(
        {EventKind::permission, "authority",
         "The authority refuses this watcher's key or credential, so it sees only the log. " +
             authority::error_sentence(response.body),
         "If this machine's clock is right, run `daymark login` with a key of the charter in "
         "force, and restart the watcher."});
    return {};
  }
  const UnixMillis certificate_end = response.certificate_end;
  DAYMARK_TRY(const std::string body, authority::checked_body(std::move(response), server_->url()));
  DAYMARK_TRY(report_, authority::parse_problems(body));
  authority::note_certificate(*report_, certificate_end);
  follow_suspensions(outbox_, server_->keeping_connection(),
                     std::min(clock_.now(), logs_->main().witnessed_at()));
  outbox_.update("problems", events_of(*report_), clock_.now());
  return ask_as_party(server_->keeping_connection(), charter);
}

/// A query that fails does not block the others.
Outcome<void> Watcher::ask_as_party(const authority::AuthorityClient& server,
                                    const order::Charter& charter) {
  const UnixMillis now = clock_.now();
  const auto update = [&](const char* source, const Outcome<std::vector<Event>>& found,
                          const DescribeEnd& describe_end) -> Outcome<void> {
    if (!found) return std::unexpected(found.error());
    outbox_.update(source, *found, now, describe_end);
    return {};
  };
  const std::array results{
      update("inbox", inbox_events(server, {charter, options_.keys, now, random_, {}}),
             std::bind_front(proposal_outcome, std::cref(server))),
      update("denials", denial_events(server, charter, now),
             [](const std::string&) { return "This case is closed."; }),
      logs_->main().is_up_to_date()
          ? compare_licence_terms(server, *logs_->main().fleet(),
                                  std::min(now, logs_->main().witnessed_at()),
                                  options_.directory + "/terms",
                                  [&](const Event& event) { return outbox_.add(event, now); })
          : Outcome<void>{}};
  for (const Outcome<void>& result : results)
    DAYMARK_CHECK(unless_withheld(result));
  return {};
}

/// The charter's end comes from the verified log, so the authority cannot hide it.
void Watcher::note_expiries() {
  if (logs_->head().size.value == 0 && !logs_->main().is_up_to_date()) return;
  authority::ProblemReport report = report_.value_or(authority::ProblemReport{});
  report.charter_end.reset();
  report.tracks_backups = report.tracks_backups && options_.is_operator;
  expiries_ = authority::list_expiries(report, logs_->main().fleet()->charter());
  const UnixMillis now = clock_.now();
  std::vector<Event> charter;
  std::vector<Event> others;
  for (const authority::Expiry& one : expiries_) {
    if (one.is_due(now))
      (one.kind == authority::ExpiryKind::charter ? charter : others).push_back(event_of(one, now));
  }
  outbox_.update("charter", charter, now);
  if (report_) outbox_.update("expiries", others, now);
}

void Watcher::note_contact(const RoundResult& result) {
  std::vector<Event> lost;
  const auto add = [&](const char* subject, const char* text, const Failure& why) {
    lost.push_back({EventKind::contact,
                    subject,
                    text + describe(why),
                    "Run `daymark doctor` on the watcher's machine.",
                    {},
                    {},
                    failure_patience});
  };
  if (!result.log) {
    add("log", "The watcher cannot verify the log, so it may miss a restriction. ",
        result.log.error());
  }
  if (!result.authority) {
    add("authority",
        "The watcher cannot ask the authority, so it may miss a proposal or a denial. ",
        result.authority.error());
  }
  if (!result.storage) {
    lost.push_back({EventKind::problem, "watcher_storage",
                    "The watcher cannot save its state, so it may miss a restriction. " +
                        describe(result.storage.error()),
                    "Check the free space and the permissions of " + options_.directory + "."});
  }
  outbox_.update("contact", lost, clock_.now());
}

/// Also writes the file from which `daymark doctor` learns of failures.
void Watcher::deliver(RoundResult& result) {
  std::string failures;
  for (const auto& [name, send] : options_.destinations) {
    Outcome<void> sent = outbox_.deliver(name, send);
    if (sent && name == options_.repeated_destination) sent = repeat_conditions(outbox_, send);
    if (sent) continue;
    result.deliveries.push_back(sent.error());
    failures += sanitise(describe(sent.error())) + "\n";
  }
  const std::string file = options_.directory + "/failures";
  if (result.storage) result.storage = outbox_.save();
  if (result.storage && read_text(file).value_or("") != failures)
    result.storage = write_text(file, failures);
}

std::string Watcher::metrics() const {
  const auto in_seconds = [](UnixMillis time) { return static_cast<double>(time.value) / 1000; };
  Exposition out(ExpositionForm::open_metrics);
  const std::vector<nlohmann::json> current = outbox_.current();
  out.gauge("watch_events", "Number of current events of the kind in the kind label");
  for (const std::string_view name : event_names) {
    const auto count = std::ranges::count_if(
        current, [&](const nlohmann::json& one) { return one["kind"] == name; });
    out.sample(static_cast<double>(count), fmt::format(R"(kind="{}")", name));
  }
  out.gauge("watch_undelivered", "Number of notifications that are waiting for the destination");
  for (const auto& [name, send] : options_.destinations) {
    out.sample(static_cast<double>(outbox_.undelivered(name)),
               fmt::format(R"(destination="{}")", name));
  }
  out.gauge(
      "watch_success_timestamp_seconds",
      "When the log was last verified, or the authority last asked; 0 if not since the start");
  out.sample(in_seconds(log_verified_at_), R"(source="log")");
  out.sample(in_seconds(authority_reached_at_), R"(source="authority")");
  out.gauge("watch_log_entries", "Number of log entries that the watcher has verified",
            static_cast<double>(verified_entries().value));
  authority::put_expiries(out, authority::metrics_of(expiries_));
  return out.finish();
}

}  // namespace daymark::watch
