// The authority of a SmallFleet: the real server on a loopback port, with its own log in a
// temporary directory.
#pragma once

#include <memory>
#include <string>
#include <thread>

#include "daymark/authority/authority.h"
#include "daymark/authority/client/client.h"
#include "daymark/authority/follower.h"
#include "daymark/base/file_calls.h"
#include "daymark/net/http/http_server.h"
#include "daymark/sim/fleet/stepped_clock.h"

namespace daymark::sim {

/// What an authority needs from its fleet. The clock and random source must outlive the authority.
struct AuthorityConfig {
  Clock* clock = nullptr;
  Random* random = nullptr;
  std::vector<Byte> charter;
  tlog::NoteSigner log;
  authority::AskWitness ask;
};

/// Thread-safe to the same extent as AuthorityClient.
class FleetAuthority {
 public:
  /// Errors: those of the components.
  [[nodiscard]] static Outcome<std::unique_ptr<FleetAuthority>> start(AuthorityConfig config);

  FleetAuthority(const FleetAuthority&) = delete;
  FleetAuthority& operator=(const FleetAuthority&) = delete;
  FleetAuthority(FleetAuthority&&) = delete;
  FleetAuthority& operator=(FleetAuthority&&) = delete;
  ~FleetAuthority();

  /// A client for parties and operators.
  [[nodiscard]] const authority::AuthorityClient& client() const { return *client_; }

  /// A client for the agents of all chips. Both clients remain valid after end().
  [[nodiscard]] const authority::AuthorityClient& agents_client() const { return *agents_client_; }

  /// Stops the authority permanently and deletes its records and its log.
  void end();

  [[nodiscard]] bool ended() const { return !authority_; }

  [[nodiscard]] SkewedClock& clock() { return clock_; }

  /// Replicates the orders that `leader` publishes from now on. `leader` must outlive this object.
  void follow(const authority::AuthorityClient& leader);
  /// Does the server's background work: it catches up with the leader and retries orders that are
  /// waiting for witnesses.
  void attend();

 private:
  explicit FleetAuthority(AuthorityConfig config)
      : config_(std::move(config)), clock_(*config_.clock) {}

  [[nodiscard]] Outcome<void> open();

  AuthorityConfig config_;
  SkewedClock clock_;
  std::string directory_;
  std::unique_ptr<authority::GrantSource> grants_;
  PosixCalls calls_;
  std::unique_ptr<authority::LeafArchive> archive_;
  std::unique_ptr<authority::Records> records_;
  std::unique_ptr<authority::Publisher> publisher_;
  std::unique_ptr<authority::RenewalDesk> renewals_;
  std::unique_ptr<authority::Authority> authority_;
  std::unique_ptr<net::HttpServer> server_;
  std::jthread serving_;
  std::unique_ptr<authority::AuthorityClient> client_;
  std::unique_ptr<authority::AuthorityClient> agents_client_;
  std::unique_ptr<authority::Follower> follower_;
};

}  // namespace daymark::sim
