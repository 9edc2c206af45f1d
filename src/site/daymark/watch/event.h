// The events that a party is notified of, and the functions that find them in the log and in the
// authority's responses.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/authority/client/amendment.h"
#include "daymark/authority/client/client.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/base/units.h"
#include "daymark/monitor/alarm.h"
#include "daymark/monitor/fleet_view.h"

namespace daymark::watch {

enum class EventKind : std::uint8_t {
  restriction,
  amendment,
  order,
  appeal,
  log,
  licence_terms,
  proposal,
  denial,
  expiry,
  silent_host,
  problem,
  permission,
  contact
};

/// These names appear in notifications and in metrics, so they must not change.
inline constexpr std::array<std::string_view, 13> event_names{
    "restriction", "amendment", "order",       "appeal",  "log",        "licence_terms", "proposal",
    "denial",      "expiry",    "silent_host", "problem", "permission", "contact"};

[[nodiscard]] constexpr std::string_view name_of(EventKind kind) {
  return event_names.at(static_cast<std::size_t>(kind));
}

struct Event {
  EventKind kind = EventKind::log;
  std::string subject;  ///< With the kind, it identifies the event.
  std::string summary;
  std::string action = {};   ///< What the reader should do.
  UnixMillis deadline = {};  ///< 0 if there is none.
  std::string state = {};    ///< A condition is reported again when this changes.
  Millis delay = {};         ///< A condition is reported only once it has lasted this long.
  UnixMillis end = {};       ///< Something that has happened stays current at least until then.
};

/// A failure that ends within this time is not reported.
inline constexpr Millis failure_patience = minutes(10);

/// The authority supplies names and other details. `server` is null if it cannot be reached.
[[nodiscard]] Event event_of(const monitor::Alarm& alarm, const authority::AuthorityClient* server);

/// If the event is about a suspension, its appeal or its confirmation, sets its action and its end
/// from what the authority now says. Returns false if it is not, or if the authority does not
/// answer.
bool follow_suspension(Event& event, const authority::AuthorityClient& server, UnixMillis now);

/// Says whether a proposal that has left the inbox has passed. It is empty if that is unknown.
[[nodiscard]] std::string proposal_outcome(const authority::AuthorityClient& server,
                                           const std::string& id);

[[nodiscard]] Event event_of(const authority::Expiry& expiry, UnixMillis now);

/// The silent hosts, and the authority's other problems.
[[nodiscard]] std::vector<Event> events_of(const authority::ProblemReport& report);

/// The open proposals, and one event for all GPUs that wait for these keys. Errors: those of
/// client::fetch_inbox.
[[nodiscard]] Outcome<std::vector<Event>> inbox_events(const authority::AuthorityClient& server,
                                                       const client::Signing& signing);

/// Errors: those of client::list_cases and client::fetch_case.
[[nodiscard]] Outcome<std::vector<Event>> denial_events(const authority::AuthorityClient& server,
                                                        const order::Charter& charter,
                                                        UnixMillis now);

/// Finds the GPUs whose licence terms have changed, which the log does not show because it has only
/// each batch's root. It compares the newest batch's leaves with the summary in `file`, calls
/// `report` if any terms differ, and then saves the batch's summary. Without a summary, it compares
/// them with the terms that are in effect at `now`, so that a new watcher reports those that are
/// still under notice. Errors: those of `report`, of client::visit_leaves and of write_file.
[[nodiscard]] Outcome<void> compare_licence_terms(
    const authority::AuthorityClient& server, const monitor::FleetView& fleet, UnixMillis now,
    const std::string& file, const std::function<Outcome<void>(const Event&)>& report);

}  // namespace daymark::watch
