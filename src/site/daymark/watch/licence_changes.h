// Finds the GPUs whose licence terms differ from one batch to the next. Stricter terms are a
// restriction, but the log shows only the batch's root.
#pragma once

#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/monitor/fleet_view.h"
#include "daymark/watch/event.h"

namespace daymark::watch {

/// Compares the newest batch's leaves with the summary in `file`, calls `report` if any terms
/// differ, and then saves the batch's summary. Without a summary, it compares them with the terms
/// that are in effect at `now`, so that a new watcher reports those that are still under notice.
/// Errors: those of `report`, of client::visit_leaves and of write_file.
[[nodiscard]] Outcome<void> compare_licence_terms(
    const authority::AuthorityClient& server, const monitor::FleetView& fleet, UnixMillis now,
    const std::string& file, const std::function<Outcome<void>(const Event&)>& report);

}  // namespace daymark::watch
