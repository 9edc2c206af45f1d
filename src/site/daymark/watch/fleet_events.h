// Turns what the log and the authority say into events.
#pragma once

#include <span>
#include <vector>

#include "daymark/authority/client/amendment.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/monitor/alarm.h"
#include "daymark/watch/event.h"

namespace daymark::watch {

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

}  // namespace daymark::watch
