// Converts plans and outcomes to and from JSON. Each type lists its fields once, for both
// directions:
//
//   template <class Io>
//   void list(Io& io, FailureRates& rates) { io("failures_a_year", rates.failures); }
//
// Durations are in seconds. A missing field keeps its default, and an unknown field is an error.
#include "daymark/base/json.h"

#include <array>
#include <cmath>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "daymark/base/errors.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/plan.h"

namespace daymark::twin {

namespace {

constexpr std::array<const char*, sign_count> sign_names{"silence", "old-request", "orders-behind",
                                                         "outside", "absent",      "unrecorded"};
constexpr std::array<const char*, rule_count> rule_names{
    "stops-in-time", "slack-holds", "ledger-proves", "only-logged", "suspension-binds"};

using Json = nlohmann::ordered_json;

/// Enums are stored by name. `name_of` must return an empty string after the last value.
template <class T>
concept Named = std::is_enum_v<T>;

class Writer {
 public:
  template <class T>
  void operator()(const char* name, T& value) {
    if (const Json json = of(value); !json.is_null()) out_[name] = json;
  }

  [[nodiscard]] Json take() { return std::move(out_); }

  template <class T>
  [[nodiscard]] static Json of(T& value) {
    if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, std::string>) {
      return value;
    } else if constexpr (Named<T>) {
      return std::string(name_of(value));
    } else if constexpr (std::is_same_v<T, Millis>) {
      return static_cast<double>(value.value) / 1000;
    } else {
      return of_compound(value);
    }
  }

 private:
  template <class T>
  [[nodiscard]] static Json of_compound(std::optional<T>& value) {
    return value ? of(*value) : Json();
  }

  template <class T>
  [[nodiscard]] static Json of_compound(std::vector<T>& values) {
    Json out = Json::array();
    for (T& value : values)
      out.push_back(of(value));
    return out;
  }

  template <class T>
  [[nodiscard]] static Json of_compound(T& value) {
    Writer inner;
    list(inner, value);
    return inner.take();
  }

  Json out_ = Json::object();
};

/// Reads the fields that `list` names from a JsonNode, and keeps the first error.
class Reader {
 public:
  explicit Reader(const JsonNode& object) : object_(object) {}

  template <class T>
  void operator()(const char* name, T& value) {
    names_.emplace_back(name);
    const std::optional<JsonNode> field = object_.find(name);
    if (field && result_) result_ = read(*field, value);
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read(const JsonNode& from, T& value) {
    if constexpr (std::is_same_v<T, std::string>) {
      DAYMARK_TRY(value, from.text());
    } else if constexpr (std::is_same_v<T, bool>) {
      DAYMARK_TRY(value, from.boolean());
    } else if constexpr (std::is_integral_v<T>) {
      DAYMARK_TRY(value, from.number<T>());
    } else if constexpr (std::is_same_v<T, double>) {
      DAYMARK_TRY(value, from.real());
    } else if constexpr (Named<T>) {
      return read_name(from, value);
    } else if constexpr (std::is_same_v<T, Millis>) {
      DAYMARK_TRY(const double seconds, from.real());
      if (std::abs(seconds) >= 1e12) return from.must_be("a duration in seconds");
      value = {std::llround(seconds * 1000)};
    } else {
      return read_compound(from, value);
    }
    return {};
  }

 private:
  template <class T>
  [[nodiscard]] static Outcome<void> read_name(const JsonNode& from, T& value) {
    std::vector<std::string_view> names;
    while (!name_of(static_cast<T>(names.size())).empty())
      names.push_back(name_of(static_cast<T>(names.size())));
    DAYMARK_TRY(const std::size_t index, from.word(names));
    value = static_cast<T>(index);
    return {};
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read_compound(const JsonNode& from, std::optional<T>& value) {
    return read(from, value.emplace());
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read_compound(const JsonNode& from, std::vector<T>& values) {
    DAYMARK_TRY(const std::vector<JsonNode> items, from.items());
    values.clear();
    for (const JsonNode& item : items)
      DAYMARK_CHECK(read(item, values.emplace_back()));
    return {};
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read_compound(const JsonNode& from, T& value) {
    Reader fields(from);
    list(fields, value);
    return fields.result_ ? from.has_only(fields.names_) : fields.result_;
  }

  const JsonNode& object_;
  std::vector<std::string_view> names_;
  Outcome<void> result_;
};

/// Errors: errc::json_malformed, naming the invalid field.
template <class T>
Outcome<T> parse_as(std::string_view text, const char* subject) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {subject}));
  T out;
  DAYMARK_CHECK(Reader::read(document.root(), out));
  return out;
}

template <class Io>
void list(Io& io, order::Outages& outages) {
  io("availability", outages.availability);
  io("mean_s", outages.mean);
}

template <class Io>
void list(Io& io, ServerOutages& outages) {
  io("authority", outages.authority);
  io("log", outages.log);
  io("witness", outages.witness);
  io("beacon", outages.beacon);
}

template <class Io>
void list(Io& io, FailureRates& rates) {
  io("failures_a_year", rates.failures);
  io("restarts_a_year", rates.restarts);
  io("moves_a_year", rates.moves);
  io("move_takes_s", rates.move_takes);
  io("visits_lost", rates.visits_lost);
}

template <class Io>
void list(Io& io, HostGroup& group) {
  io("conduct", group.conduct);
  io("share", group.share);
  io("from_s", group.from);
  io("until_s", group.until);
  io("suspended", group.suspended);
}

template <class Io>
void list(Io& io, PlannedSuspension& suspension) {
  io("at_s", suspension.at);
  io("lasting_s", suspension.lasting);
  io("share", suspension.share);
}

template <class Io>
void list(Io& io, Monitoring& monitoring) {
  io("missed_rounds", monitoring.missed_rounds);
  io("inspected_a_day", monitoring.inspected_a_day);
  io("unrecorded_tolerance", monitoring.unrecorded_tolerance);
}

template <class Io>
void list(Io& io, TwinPlan& plan) {
  io("seed", plan.seed);
  io("chips", plan.chips);
  io("chips_a_hall", plan.chips_a_hall);
  io("span_s", plan.span);
  io("renewal_s", plan.timing.renewal);
  io("validity_s", plan.timing.validity);
  io("grace_s", plan.timing.grace);
  io("step_s", plan.step);
  io("outages", plan.outages);
  io("wear", plan.wear);
  io("hands", plan.hands);
  io("suspension", plan.suspension);
  io("issuing_stops_s", plan.issuing_stops);
  io("watch", plan.watch);
  io("only", plan.only);
}

/// Alert counts, keyed by the names of their signals.
struct NamedAlerts {
  std::array<std::uint64_t, sign_count>* counts = nullptr;
};

template <class Io>
void list(Io& io, NamedAlerts& alerts) {
  for (std::size_t i = 0; i < sign_count; ++i)
    io(sign_names[i], (*alerts.counts)[i]);
}

template <class Io>
void list(Io& io, HonestOutcome& honest) {
  io("chips", honest.chips);
  io("hours", honest.hours);
  io("worked_hours", honest.worked_hours);
  io("broken_hours", honest.broken_hours);
  io("refused_hours", honest.refused_hours);
  io("suspended_hours", honest.suspended_hours);
  io("lapsed", honest.lapsed);
  io("failed", honest.failed);
  io("suspended", honest.suspended);
  NamedAlerts alerts{&honest.alarms};
  io("alarms", alerts);
}

template <class Io>
void list(Io& io, ChipOutcome& chip) {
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
void list(Io& io, LoadPoint& point) {
  io("at_s", point.at);
  io("working", point.working);
  io("requests", point.requests);
  io("leaves", point.leaves);
  io("handed", point.handed);
  io("sessions", point.sessions);
}

template <class Io>
void list(Io& io, Violation& violation) {
  io("rule", violation.rule);
  io("chip", violation.chip);
  io("at_s", violation.at);
  io("detail", violation.detail);
}

template <class Io>
void list(Io& io, FleetOutcome& outcome) {
  io("plan", outcome.plan);
  io("honest", outcome.honest);
  io("others", outcome.others);
  io("load", outcome.load);
  io("breaches", outcome.breaches);
  io("log_entries", outcome.log_entries);
  io("governor_messages", outcome.governor_messages);
  io("ideal_signatures", outcome.ideal_signatures);
  if constexpr (std::is_same_v<Io, Reader>) {
    // The output of `daymark simulate fleet --json` also has a sentence, which is not needed here.
    std::string summary;
    io("summary", summary);
  }
}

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

std::string_view name_of(Sign sign) {
  const auto i = static_cast<std::size_t>(sign);
  return i < sign_names.size() ? std::string_view(sign_names[i]) : std::string_view();
}

std::string_view name_of(Rule rule) {
  const auto i = static_cast<std::size_t>(rule);
  return i < rule_names.size() ? std::string_view(rule_names[i]) : std::string_view();
}

std::string plan_to_json(const TwinPlan& plan) {
  TwinPlan copy = plan;
  return print_json(Writer::of(copy));
}

Outcome<TwinPlan> plan_from_json(std::string_view text) {
  DAYMARK_TRY(TwinPlan out, parse_as<TwinPlan>(text, "plan"));
  DAYMARK_CHECK(check(out));
  return out;
}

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
  return print_json(Writer::of(sent));
}

Outcome<FleetOutcome> answer_from_json(std::string_view text) {
  DAYMARK_TRY(Answer answer, parse_as<Answer>(text, "answer"));
  if (answer.outcome) return *std::move(answer.outcome);
  if (!answer.failure) return refuse(errc::json_malformed, "answer");
  const SentFailure& why = *answer.failure;
  return std::unexpected(
      Failure(Error{Errc{why.code}, FieldId{why.field}, why.offset}, why.subject, why.detail));
}

std::string outcome_to_json(const FleetOutcome& outcome) {
  FleetOutcome copy = outcome;
  return print_json(Writer::of(copy));
}

Outcome<FleetOutcome> outcome_from_json(std::string_view text) {
  return parse_as<FleetOutcome>(text, "outcome");
}

}  // namespace daymark::twin
