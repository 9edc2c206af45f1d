#include <string>
#include <type_traits>

#include "daymark/base/json.h"
#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/plan_json_internal.h"

namespace daymark::twin {

namespace {

constexpr std::array<const char*, sign_count> sign_names{"silence", "old-request", "orders-behind",
                                                         "outside", "absent",      "unrecorded"};
constexpr std::array<const char*, rule_count> rule_names{
    "stops-in-time", "slack-holds", "ledger-proves", "only-logged", "suspension-binds"};

}  // namespace

std::string_view name_of(Sign sign) {
  const auto i = static_cast<std::size_t>(sign);
  return i < sign_names.size() ? std::string_view(sign_names[i]) : std::string_view();
}

std::string_view name_of(Rule rule) {
  const auto i = static_cast<std::size_t>(rule);
  return i < rule_names.size() ? std::string_view(rule_names[i]) : std::string_view();
}

namespace {

/// Alert counts, keyed by the names of their signals.
struct NamedAlerts {
  std::array<std::uint64_t, sign_count>* counts = nullptr;
};

template <class Io>
void list(Io& io, NamedAlerts& alarms) {
  for (std::size_t i = 0; i < sign_count; ++i)
    io(sign_names[i], (*alarms.counts)[i]);
}

}  // namespace

template <class Io>
static void list(Io& io, HonestOutcome& honest) {
  io("chips", honest.chips);
  io("hours", honest.hours);
  io("worked_hours", honest.worked_hours);
  io("broken_hours", honest.broken_hours);
  io("refused_hours", honest.refused_hours);
  io("suspended_hours", honest.suspended_hours);
  io("lapsed", honest.lapsed);
  io("failed", honest.failed);
  io("suspended", honest.suspended);
  NamedAlerts alarms{&honest.alarms};
  io("alarms", alarms);
}

template <class Io>
static void list(Io& io, ChipOutcome& chip) {
  io("chip", chip.chip);
  io("conduct", chip.conduct);
  io("begun_s", chip.begun);
  io("was_wrong", chip.was_wrong);
  io("wrong_from_s", chip.wrong_from);
  io("worked_after_s", chip.worked_after);
  io("stopped", chip.stopped);
  io("noticed", chip.noticed);
  io("noticed_after_s", chip.noticed_after);
  io("sign", chip.sign);
}

template <class Io>
static void list(Io& io, LoadPoint& point) {
  io("at_s", point.at);
  io("working", point.working);
  io("requests", point.requests);
  io("leaves", point.leaves);
  io("handed", point.handed);
  io("sessions", point.sessions);
}

template <class Io>
static void list(Io& io, Violation& breach) {
  io("rule", breach.rule);
  io("chip", breach.chip);
  io("at_s", breach.at);
  io("detail", breach.detail);
}

template <class Io>
static void list(Io& io, FleetOutcome& outcome) {
  io("plan", outcome.plan);
  io("honest", outcome.honest);
  io("others", outcome.others);
  io("load", outcome.load);
  io("breaches", outcome.breaches);
  io("log_entries", outcome.log_entries);
  io("governor_messages", outcome.governor_messages);
  io("ideal_signatures", outcome.ideal_signatures);
  if constexpr (std::is_same_v<Io, internal::Reader>) {
    // The output of `daymark simulate fleet --json` also has a sentence, which is not needed here.
    std::string summary;
    io("summary", summary);
  }
}

namespace {

/// A Failure in the form in which it is sent between processes.
struct SentFailure {
  std::uint16_t code = 0;
  std::uint16_t field = 0;
  std::uint32_t offset = 0;
  std::string subject;
  std::string detail;
};

template <class Io>
void list(Io& io, SentFailure& failure) {
  io("code", failure.code);
  io("field", failure.field);
  io("offset", failure.offset);
  io("subject", failure.subject);
  io("detail", failure.detail);
}

struct Answer {
  std::optional<FleetOutcome> outcome;
  std::optional<SentFailure> failure;
};

template <class Io>
void list(Io& io, Answer& answer) {
  io("outcome", answer.outcome);
  io("failure", answer.failure);
}

}  // namespace

std::string answer_to_json(const Outcome<FleetOutcome>& answer) {
  Answer sent;
  if (answer) {
    sent.outcome = *answer;
  } else {
    const Failure& why = answer.error();
    sent.failure = {static_cast<std::uint16_t>(why.error.code),
                    static_cast<std::uint16_t>(why.error.field), why.error.offset, why.subject,
                    why.detail};
  }
  return print_json(internal::Writer::of(sent));
}

Outcome<FleetOutcome> answer_from_json(std::string_view text) {
  DAYMARK_TRY(Answer answer, read_json<Answer>(text, "answer"));
  if (answer.outcome) return *std::move(answer.outcome);
  if (!answer.failure) return refuse(errc::json_malformed, "answer");
  const SentFailure& why = *answer.failure;
  return std::unexpected(
      Failure(Error{Errc{why.code}, FieldId{why.field}, why.offset}, why.subject, why.detail));
}

std::string outcome_to_json(const FleetOutcome& outcome) {
  FleetOutcome copy = outcome;
  return print_json(internal::Writer::of(copy));
}

Outcome<FleetOutcome> outcome_from_json(std::string_view text) {
  return read_json<FleetOutcome>(text, "outcome");
}

}  // namespace daymark::twin
