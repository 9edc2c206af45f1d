// Configures `service monitor` and `fleet watch` from the context that `up` or `login` saved.
#pragma once

#include <functional>

#include "daymark/authority/client/client.h"
#include "daymark/monitor/log_watcher.h"
#include "daymark/node/installation/context.h"

namespace daymark::cli {

/// `main.charter` must belong to the context's fleet. The log is then read from its authority
/// unless `watcher` has a URL, and from its mirrors. Orders that the key cannot decrypt are fetched
/// with a client from `connect`.
void use_saved_context(const installation::Context& context,
                       const std::function<Outcome<authority::AuthorityClient>()>& connect,
                       monitor::WatcherOptions& watcher, monitor::MonitorOptions& main);

}  // namespace daymark::cli
