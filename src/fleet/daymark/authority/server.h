// `daymark service authority`: the process around an Authority.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "daymark/authority/access/rate_limiter.h"
#include "daymark/authority/retry_loop.h"
#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/tls.h"

namespace daymark::authority {

struct ServerOptions {
  std::string folder;        ///< database, log and grants; made where it is missing
  std::string charter_file;  ///< the fleet's first charter; amendments come from the log
  std::string log_key_file;  ///< the log's signing key (0600); its name is the origin
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;
  bool allow_public = false;
  net::TlsIdentity tls;             ///< empty: plain HTTP
  bool insecure_cleartext = false;  ///< whether it may be plain HTTP beyond loopback
  RetryPace retry;                  ///< of orders that too few witnesses cosigned
  RateLimit rate;                   ///< of each credential
  std::string follow;               ///< URL of another authority of the fleet; empty: none
  net::HttpAccess follow_access;    ///< its credential reads orders
  std::string issue_file;  ///< terms of licences (JSON); batches are drafted when they are due
  Millis issue_every = hours(1);    ///< on the domain clock, at most one batch
  Millis peer_check = seconds(10);  ///< real time between two looks at witnesses and mirrors
  /// The page that is served at "/"; empty: none.
  std::string console_file = {};  // NOLINT(readability-redundant-member-init)
  /// URL of a PostgreSQL database, in place of `folder`; it may hold a password. With both it
  /// serves from the one that holds the fleet, and follows a move.
  std::string store = {};
  /// URL at which the other replicas reach this one; empty: the one that it listens at.
  std::string advertise = {};
  /// Where to reach witnesses and mirrors that have moved, by their URL in the charter.
  std::map<std::string, std::string> peer_urls = {};
  std::size_t connections_max = 20'000;  ///< It is lowered to fit the limit on open files.
  /// How long licence batches are kept whole. Without a value, the one that was last used applies.
  std::optional<Millis> batch_retention;
  /// Returns a model's peak in 10^12 operations per second, or 0 if it is unknown. Without it, the
  /// usage history has no utilisation.
  std::function<double(const std::string& model)> peak_of_model = {};
  /// The file of a simulated clock, so that `daymark simulate clock advance` waits for this server.
  std::string clock_file = {};
  /// Whether the interval between batches grows with the fleet, in place of `issue_every`.
  bool scales_issue_interval = false;
  /// The least real time between two requests for a cosignature to the same witness or mirror.
  Millis witness_interval = {};

  [[nodiscard]] std::string url_of_peer(const std::string& listed) const {
    const auto found = peer_urls.find(listed);
    return found == peer_urls.end() ? listed : found->second;
  }
};

/// Serves until SIGINT or SIGTERM, and tries again in the background what is accepted and not
/// public. Prints one line with its URL when it is ready, and on stderr what stays unpublished.
/// Errors: those of the files, the store and the log, errc::log_behind and errc::log_forked where
/// its folder is not as new as a head that somebody cosigned, errc::log_missing where the folder
/// was started before and its log is gone, errc::secret_exposed where others may read the grants,
/// errc::note_vkey where the key isn't the charter's log
/// key, errc::net_cleartext where it would listen beyond loopback without TLS,
/// errc::authority_moving, errc::authority_moved, also when it has served.
[[nodiscard]] Outcome<void> run_authority(const ServerOptions& options, Clock& clock);

}  // namespace daymark::authority
