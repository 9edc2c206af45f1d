#include "service/monitor_context.h"

#include "daymark/authority/client/disclosures.h"
#include "daymark/base/text.h"
#include "daymark/node/installation/trust.h"

namespace daymark::cli {

void use_saved_context(const installation::Context& context,
                       const std::function<Outcome<authority::AuthorityClient>()>& connect,
                       monitor::WatcherOptions& watcher, monitor::MonitorOptions& main) {
  watcher.default_url = context.authority;
  const bool reads_authority =
      watcher.log_urls.empty() || trim_right(watcher.log_urls.front(), "/") == context.authority;
  if (reads_authority && !watcher.trust.is_pinned() && watcher.trust.ca_file.empty())
    watcher.trust = installation::trust_of(context);
  const std::string saved = installation::Directory(context.directory).disclosures();
  const std::vector<Byte> newest = client::newest_saved_charter(main.charter, saved);
  if (const auto charter = order::parse_charter(newest))
    monitor::add_mirror_urls(*charter, watcher.mirror_urls);
  main.following.disclose = [connect, saved](const order::Order& order) {
    if (auto known = client::find_disclosure(order, nullptr, saved)) return known;
    const Outcome<authority::AuthorityClient> server = connect();
    return client::find_disclosure(order, server ? &*server : nullptr, saved);
  };
}

}  // namespace daymark::cli
