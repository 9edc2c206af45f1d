#include "status/text.h"

#include <optional>

#include "common/localised.h"
#include "status/phrases.h"

#include "daymark/agent/words.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/device/errors.h"
#include "daymark/node/gpu_status.h"
#include "daymark/node/health/diagnosis.h"

namespace daymark::cli {

namespace {

Phrase announced_name(order::OrderKind kind) {
  switch (kind) {
    case order::OrderKind::suspend: return status_phrase::suspension;
    case order::OrderKind::license: return status_phrase::denial;
    case order::OrderKind::policy: return status_phrase::policy_change;
    case order::OrderKind::firmware: return status_phrase::firmware_order;
    case order::OrderKind::transfer: return status_phrase::transfer;
    case order::OrderKind::amend: return status_phrase::charter_amendment;
    default: return status_phrase::order;
  }
}

/// {0} is the time left and {1} is the order or licence that takes effect.
std::optional<Phrase> next_event_format(governor::NextEvent event) {
  using enum governor::NextEvent;
  switch (event) {
    case licence_ends: return status_phrase::licence_ends_in;
    case grace_ends: return status_phrase::grace_period_ends_in;
    case suspension_ends: return status_phrase::suspension_ends_in;
    case restriction_binds: return status_phrase::takes_effect_in;
    case lapse_ends: return status_phrase::lapse_ends_in;
    case sunset: return status_phrase::charter_ends_in;
    case time_ages: return status_phrase::time_sync_needed_within;
    case none: break;
  }
  return {};
}

std::string event_text(const node::UpcomingEvent& event, Language language) {
  if (event.kind == governor::NextEvent::time_ages && event.left == Millis{})
    return status_phrase::time_sync_needed.format(language);
  const std::optional<Phrase> format = next_event_format(event.kind);
  if (!format) return {};
  return format->format(language, localised_duration(language, event.left),
                        event.order ? announced_name(*event.order) : status_phrase::new_licence);
}

/// " (2026-03-01T00:00:00Z)", or empty if the governor gave no date.
std::string date_suffix(UnixMillis time) {
  return time.value == 0 ? "" : " (" + to_rfc3339(time) + ")";
}

std::string announcements(const governor::Status& status, Language language) {
  std::string out;
  for (std::size_t i = 0; i < status.pending_count; ++i) {
    const governor::Announced& order = status.pending[i];
    out += status_phrase::announced_order.format(language, announced_name(order.kind),
                                                 to_rfc3339(order.binds_at), to_hex(order.order));
  }
  if (status.current.fenced)
    out += status_phrase::fence_line.format(language, agent::name_of(status.fence));
  if (status.queued.id == 0) return out;
  out += status_phrase::announced_licence.format(language, status.queued.id,
                                                 to_rfc3339(status.queued.not_before));
  return status.queued.fenced ? out + status_phrase::announced_fence.format(language) : out;
}

/// What the agent reports beyond the governor's status.
std::string agent_lines(const agent::AgentState& state, Language language) {
  std::string out;
  for (const agent::Problem& problem : state.problems) {
    const bool is_shown =
        !state.absent && !state.metering && state.metering.error().error == problem.failure.error;
    if (problem.step == "enrolment" || is_shown) continue;
    out += status_phrase::problem_line.format(language, sanitise(problem.step),
                                              health::translate(problem.failure));
  }
  if (state.consistent) return out;
  return out + status_phrase::problem_line.format(
                   language, "attestation", sentence(errc::authority_attestation_fork, language));
}

std::string denial_lines(const agent::AgentState& state, Language language) {
  if (!is_denied(state)) return {};
  std::string out = status_phrase::denial_line.format(language, health::denial_text(state));
  if (state.finding == Digest{}) return out;
  return out + status_phrase::finding_line.format(language, to_hex(state.finding));
}

}  // namespace

std::string state_label(std::string_view name, Language language) {
  static constexpr std::array labels{
      status_phrase::unprovisioned, status_phrase::observing, status_phrase::licensed,
      status_phrase::grace,         status_phrase::lapsed,    status_phrase::suspended,
      status_phrase::released,      status_phrase::pending,   status_phrase::unreachable,
      status_phrase::no_report,
  };
  return std::string(translation_of(name, labels, language));
}

bool is_pending(const agent::AgentState& state) {
  return state.status.status.standing == governor::Standing::unprovisioned;
}

bool is_denied(const agent::AgentState& state) {
  return !state.denial.empty() && state.status.status.standing != governor::Standing::released;
}

std::string upcoming_text(const governor::Status& status, Language language) {
  std::string out;
  for (const node::UpcomingEvent& event : node::upcoming_events(status)) {
    if (!out.empty()) out += status_phrase::separator.format(language);
    out += event_text(event, language);
  }
  return out;
}

std::string absent_gpu_text(Language language) {
  return status_phrase::absent_reason.format(language);
}

std::string not_metered_text(const agent::AgentState& state, Language language) {
  if (state.metering || state.absent) return {};
  const Failure& failure = state.metering.error();
  if (failure.error.code != errc::device_released)
    return in_language(health::translate(failure), language);
  // The detail is "until TIME".
  return status_phrase::released_until.format(
      language, sanitise(failure.detail.substr(failure.detail.find(' ') + 1)));
}

std::string gpu_status_text(const health::GpuFacts& gpu, Language language) {
  const agent::AgentState& state = *gpu.state;
  const governor::Status& status = state.status.status;
  // A GPU outside an installation has not necessarily requested enrolment.
  const bool is_waiting = is_pending(state) && !gpu.chip.name.empty();
  std::string out = status_phrase::gpu_line.format(
      language, to_hex(state.chip.view()),
      state_label(is_waiting ? "pending" : agent::name_of(status.standing), language));
  if (state.absent) {
    out += status_phrase::absent_line.format(language, absent_gpu_text(language));
  }
  if (const std::string why = not_metered_text(state, language); !why.empty())
    out += status_phrase::not_metered_line.format(language, why);
  if (is_waiting) {
    out += status_phrase::reason_line.format(language, health::pending_text(gpu));
  } else if (status.reason != Errc{}) {
    out += status_phrase::reason_line.format(language, sentence(status.reason, language));
  }
  if (status.standing == governor::Standing::grace && status.grace_left.value == 0)
    out += status_phrase::stop_waived_line.format(language);
  const std::vector<node::UpcomingEvent> events = node::upcoming_events(status);
  for (const node::UpcomingEvent& event : events) {
    out += status_phrase::next_line.format(language,
                                           event_text(event, language) + date_suffix(event.at));
  }
  if (events.empty())
    out += status_phrase::next_line.format(language, status_phrase::nothing_scheduled);
  out += announcements(status, language) + denial_lines(state, language);
  if (!gpu.chip.name.empty())
    out += status_phrase::location_line.format(language, installation::host_name(), gpu.chip.name);
  if (is_waiting && !gpu.is_declined) {
    out += status_phrase::remedy_line.format(language,
                                             health::replacement_advice(installation::host_name()));
  }
  return out + agent_lines(state, language);
}

std::string signers_line(const nlohmann::ordered_json& order, Language language) {
  const auto text_of_field = [](const nlohmann::ordered_json& field) {
    return field.is_string() ? sanitise(field.get<std::string>()) : "";
  };
  const std::string hash = text_of_field(order.value("hash", nlohmann::ordered_json()));
  if (order.contains("error"))
    return status_phrase::order_not_read.format(language, hash, text_of_field(order["error"]));
  if (!order.contains("signers"))
    return status_phrase::order_without_signers.format(language, hash);
  std::string signers;
  for (const nlohmann::ordered_json& name : order["signers"])
    signers += (signers.empty() ? "" : ", ") + text_of_field(name);
  std::string out = status_phrase::order_signed_by.format(language, hash, signers);
  if (order.contains("reason") && order["reason"].is_string())
    out += status_phrase::with_reason.format(language, '"' + text_of_field(order["reason"]) + '"');
  return out + "\n";
}

std::vector<std::string> remedies_of(const Restrictions& gpu, Language language) {
  std::vector<std::string> out;
  if (gpu.state == "suspended") {
    out = {status_phrase::remedy_wait.format(language, gpu.suspended_until),
           status_phrase::remedy_resume.format(language)};
  }
  if (gpu.is_denied && gpu.state != "released") {
    out.push_back(status_phrase::remedy_denied.format(language, gpu.chip));
  } else if (gpu.reason == "gov_allowance") {
    out.push_back(status_phrase::remedy_allowance.format(language));
  } else if (gpu.reason == "gov_fence_outside") {
    out.push_back(status_phrase::remedy_geofence.format(language));
  } else if (gpu.reason == "gov_time_unknown" || gpu.reason == "gov_fence_stale") {
    out.push_back(status_phrase::remedy_beacons.format(language));
  } else if (gpu.state == "lapsed" || gpu.state == "grace") {
    out.push_back(status_phrase::remedy_licence.format(language));
  }
  return out;
}

std::string remedy_lines(const Restrictions& gpu, Language language) {
  std::string out;
  for (const std::string& remedy : remedies_of(gpu, language))
    out += status_phrase::remedy_line.format(language, remedy);
  return out;
}

nlohmann::ordered_json problems_json(std::span<const health::Problem> problems) {
  nlohmann::ordered_json out = nlohmann::ordered_json::array();
  for (const health::Problem& problem : problems) {
    out.push_back({{"check", health::name_of(problem.check)},
                   {"subject", problem.subject},
                   {"text", in_language(problem.text, Language::english)},
                   {"fix", in_language(problem.fix, Language::english)}});
  }
  return out;
}

std::string problems_text(std::span<const health::Problem> problems, Language language) {
  std::string out;
  for (const health::Problem& problem : problems)
    out += status_phrase::problem_lines.format(language, problem.text, problem.fix);
  return out;
}

}  // namespace daymark::cli
