// An authority of a fleet in memory: the real one behind a loopback port, with its own log.
#pragma once

#include <memory>
#include <string>
#include <thread>

#include "daymark/authority/authority.h"
#include "daymark/authority/client.h"
#include "daymark/authority/follower.h"
#include "daymark/base/file_calls.h"
#include "daymark/net/http_server.h"
#include "daymark/sim/fleet/stepped_clock.h"

namespace daymark::sim {

/// What an authority gets from its fleet; all of it outlives the authority.
struct AuthorityConfig {
  Clock* clock = nullptr;
  Random* random = nullptr;
  std::vector<Byte> charter;
  tlog::NoteSigner log;
  authority::AskWitness ask;
};

/// Thread-safe as far as AuthorityClient is.
class FleetAuthority {
 public:
  /// Errors: those of the parts.
  [[nodiscard]] static Outcome<std::unique_ptr<FleetAuthority>> start(AuthorityConfig setting);

  FleetAuthority(const FleetAuthority&) = delete;
  FleetAuthority& operator=(const FleetAuthority&) = delete;
  FleetAuthority(FleetAuthority&&) = delete;
  FleetAuthority& operator=(FleetAuthority&&) = delete;
  ~FleetAuthority();

  /// A client for parties and operators.
  [[nodiscard]] const authority::AuthorityClient& client() const { return *client_; }

  /// A client for the agents of all chips. Both stay when it has ended.
  [[nodiscard]] const authority::AuthorityClient& agents_client() const { return *agents_client_; }

  /// It is gone for good, with its records and its log.
  void end();

  [[nodiscard]] bool ended() const { return !authority_; }

  [[nodiscard]] SkewedClock& clock() { return clock_; }

  /// Takes over what `leader` makes public from now on; it outlives this one.
  void follow(const authority::AuthorityClient& leader);
  /// What the server does in the background: follows, and tries again what waits for witnesses.
  void attend();

 private:
  explicit FleetAuthority(AuthorityConfig setting)
      : setting_(std::move(setting)), clock_(*setting_.clock) {}

  [[nodiscard]] Outcome<void> open();

  AuthorityConfig setting_;
  SkewedClock clock_;
  std::string folder_;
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
