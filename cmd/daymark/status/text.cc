#include "status/text.h"

#include <algorithm>
#include <optional>

#include "common/localised.h"
#include "status/phrases.h"

#include "daymark/agent/words.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"

namespace daymark::cli {

namespace {

Phrase announced_name(order::OrderKind kind) {
  switch (kind) {
    case order::OrderKind::suspend: return status_phrase::suspension;
    case order::OrderKind::policy: return status_phrase::policy_change;
    case order::OrderKind::firmware: return status_phrase::firmware_order;
    case order::OrderKind::transfer: return status_phrase::transfer;
    case order::OrderKind::amend: return status_phrase::charter_amendment;
    default: return status_phrase::order;
  }
}

bool is_order_next(const governor::Status& status) {
  return status.pending_count > 0 && status.pending[0].binds_at == status.next_at;
}

/// The next restriction is the first announced order, or else the queued licence.
Phrase next_restriction(const governor::Status& status) {
  return is_order_next(status) ? announced_name(status.pending[0].kind)
                               : status_phrase::new_licence;
}

/// {0} is the time left and {1} is the next restriction.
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
  if (status.queued.id == 0) return out;
  return out + status_phrase::announced_licence.format(language, status.queued.id,
                                                       to_rfc3339(status.queued.not_before));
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

std::string next_event_text(const governor::Status& status, Language language) {
  const std::optional<Phrase> event = next_event_format(status.next);
  if (!event) return {};
  return event->format(language, localised_duration(language, status.next_in),
                       next_restriction(status));
}

std::string upcoming_text(const governor::Status& status, Language language) {
  std::string out = next_event_text(status, language);
  const bool knows_time = status.clock.earliest.value > 0;
  if (status.pending_count == 0 || is_order_next(status) || !knows_time) return out;
  const governor::Announced& order = status.pending[0];
  return out + status_phrase::separator.format(language) +
         status_phrase::takes_effect_in.format(
             language, localised_duration(language, order.binds_at - status.clock.earliest),
             announced_name(order.kind));
}

std::string absent_gpu_text(Language language) {
  return status_phrase::absent_reason.format(language);
}

std::string gpu_status_text(const agent::AgentState& state, Language language) {
  const governor::Status& status = state.status.status;
  std::string out = status_phrase::gpu_line.format(
      language, to_hex(state.chip.view()), state_label(agent::name_of(status.standing), language));
  if (state.absent) {
    out += status_phrase::absent_line.format(language, absent_gpu_text(language));
  }
  if (status.reason != Errc{}) {
    out += status_phrase::reason_line.format(language, sentence(status.reason, language));
  }
  const std::string next = status.next == governor::NextEvent::none
                               ? status_phrase::nothing_scheduled.format(language)
                               : next_event_text(status, language) + date_suffix(status.next_at);
  out += status_phrase::next_line.format(language, next);
  return out + announcements(status, language);
}

std::vector<std::string> remedies_of(const governor::Status& status, Language language) {
  switch (status.standing) {
    case governor::Standing::suspended:
      return {status_phrase::remedy_wait.format(language, to_rfc3339(status.suspended_until)),
              status_phrase::remedy_resume.format(language)};
    case governor::Standing::lapsed: return {status_phrase::remedy_lapsed.format(language)};
    case governor::Standing::grace: return {status_phrase::remedy_grace.format(language)};
    default: return {};
  }
}

}  // namespace daymark::cli
