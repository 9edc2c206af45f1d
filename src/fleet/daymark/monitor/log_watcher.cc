#include "daymark/monitor/log_watcher.h"

#include <algorithm>
#include <memory>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/governor/documents.h"
#include "daymark/order/leaf_file.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::monitor {

namespace {

/// The first log that the charter or the policy names.
Outcome<LogName> find_main_log(const MonitorOptions& main, const WatcherOptions& options) {
  std::string text = main.policy;
  if (!main.charter.empty()) {
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(main.charter), options.charter_name));
    text = charter.log_policy;
  }
  DAYMARK_TRY(const tlog::Policy policy, about(tlog::Policy::parse(text), "policy"));
  LogName out;
  if (policy.logs().empty()) return out;
  const tlog::VerifierKey& key = policy.logs().front();
  out.origin = key.name;
  out.vkey = tlog::format_vkey(key.name, key.type, key.key);
  out.url = options.log_urls.empty() ? std::string(policy.log_url(0)) : options.log_urls.front();
  if (out.url.empty()) out.url = options.default_url;
  return out;
}

Outcome<FollowedLog> open_followed_log(const std::string& directory, const LogName& log,
                                       MonitorOptions options, const net::TlsTrust& trust,
                                       Clock& clock) {
  DAYMARK_TRY(Memory memory, Memory::open(directory, log.vkey));
  options.origin = log.origin;
  FollowedLog out{log.origin, {}, {}};
  DAYMARK_TRY(out.monitor, Monitor::open(std::move(memory), std::move(options), clock));
  if (!log.url.empty())
    out.source = std::make_unique<HttpLogSource>(log.url, net::HttpLimits{}, trust);
  return out;
}

}  // namespace

Outcome<LogWatcher> LogWatcher::open(WatcherOptions options, MonitorOptions main, Clock& clock) {
  DAYMARK_TRY(const LogName log, find_main_log(main, options));
  if (log.url.empty() && options.heads.empty()) {
    return refuse(errc::usage_wrong, "--log-url",
                  "Specify the URL of the authority or of a mirror, or run `daymark login` first.");
  }
  DAYMARK_TRY(FollowedLog followed,
              open_followed_log(options.directory, log, std::move(main), options.trust, clock));
  return LogWatcher(std::move(options), std::move(followed), clock);
}

Outcome<void> LogWatcher::round() {
  DAYMARK_CHECK(add_new_logs());
  for (const std::string& file : options_.heads) {
    DAYMARK_TRY(const std::string note, read_text(file, tlog::note_size_max));
    DAYMARK_CHECK(logs_.hear(note, file));
  }
  Outcome<void> checked = check_logs();
  // An amendment that was just read may name another log.
  DAYMARK_TRY(const bool added, add_new_logs());
  if (added) checked = check_logs();
  DAYMARK_CHECK(check_documents());
  return checked;
}

/// Follows each further log in the newest charter whose URL is known. Returns true if one is new.
Outcome<bool> LogWatcher::add_new_logs() {
  bool added = false;
  std::size_t index = 0;
  for (LogName& log : logs_.first().logs()) {
    if (log.origin == main_origin_) continue;
    if (++index < options_.log_urls.size()) log.url = options_.log_urls[index];
    if (log.url.empty() || logs_.follows(log.origin)) continue;
    MonitorOptions options;
    options.beside = &logs_.first();
    const Digest name = crypto::sha256(bytes_of(log.origin));
    const std::string directory = options_.directory + "/log-" + to_hex(ByteView(name).first(4));
    DAYMARK_TRY(FollowedLog opened,
                open_followed_log(directory, log, std::move(options), {}, clock_));
    logs_.add(std::move(opened));
    added = true;
  }
  return added;
}

Outcome<void> LogWatcher::check_logs() {
  std::vector<std::unique_ptr<HttpLogSource>> mirrors;
  std::vector<LogSource*> sources;
  const bool knows_no_amendment = head().size.value == 0 && !options_.mirror_urls.empty();
  const std::vector<std::string> urls =
      knows_no_amendment ? options_.mirror_urls : logs_.first().mirror_urls();
  for (const std::string& url : urls) {
    mirrors.push_back(std::make_unique<HttpLogSource>(url));
    sources.push_back(mirrors.back().get());
  }
  DAYMARK_CHECK(logs_.look(sources));
  // A server may publish a head, and then fail while its entries are fetched.
  const bool is_behind = !main().is_up_to_date() && !unreachable().empty();
  return is_behind ? std::unexpected(unreachable().back()) : Outcome<void>{};
}

Outcome<void> LogWatcher::check_documents() {
  for (const std::string& file : options_.attestations) {
    DAYMARK_TRY(const auto bytes, read_file(file, governor::document_size_max));
    DAYMARK_CHECK(logs_.check_attestation(bytes, file));
  }
  for (const std::string& file : options_.leaves) {
    DAYMARK_TRY(const auto bytes, read_file(file, order::leaf_file_size_max));
    DAYMARK_CHECK(logs_.check_leaf(bytes, file));
  }
  return {};
}

}  // namespace daymark::monitor
