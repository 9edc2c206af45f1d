// One round of an agent's loop. Besides running the agent's cycle, it requests the GPU's enrolment
// if necessary, looks up its beacons, and writes the state and metrics files.
#pragma once

#include <map>
#include <string>

#include "daymark/agent/agent.h"
#include "daymark/agent/applicant.h"
#include "daymark/base/time.h"

namespace daymark::authority::sync {
class Client;
}

namespace daymark::agent {

struct RoundOptions {
  ChipLabel label;            ///< Enrolment is requested only if this has a model.
  bool finds_beacons = true;  ///< If false, the beacons in the agent's options are used.
  std::string state_file;     ///< May be empty.
  std::string metrics_file;   ///< For node_exporter's textfile collector. May be empty.
  std::string who = "agent";  ///< The prefix of its log messages.
  /// Keeps the beacons' addresses for a start during an outage; may be empty.
  std::string beacons_file = {};  // NOLINT(readability-redundant-member-init)
  /// Another authority of the fleet, which is asked for them as well; may be null.
  const authority::AuthorityClient* standby = nullptr;
  EnrolmentPolicy enrolment =
      {};  ///< Which charter the GPU may be enrolled under, and when it asks.
  /// If this is set, beacon addresses and news of the enrolment come from it, without polling.
  authority::sync::Client* sync = nullptr;
};

/// Logs a problem once, and again only when it changes.
class Teller {
 public:
  explicit Teller(std::string who) : who_(std::move(who)) {}

  void tell(const Outcome<void>& done);

 private:
  std::string who_;
  std::string told_;
};

/// Finds the addresses of the GPU's beacons from the authorities and from their earlier responses.
class BeaconSearch {
 public:
  BeaconSearch(const authority::AuthorityClient& authority, governor::Client& chip,
               std::string file = {}, const authority::AuthorityClient* standby = nullptr)
      : authority_(authority), standby_(standby), chip_(chip), file_(std::move(file)) {}

  /// Queries them again after some minutes, and whenever the GPU's charter changes. Errors: those
  /// of the authority and the governor.
  [[nodiscard]] Outcome<void> look(Agent& agent);
  /// Like look, with announcements that the sync has delivered. They may be empty.
  [[nodiscard]] Outcome<void> look_in(const std::vector<Byte>& announced, Agent& agent);

 private:
  [[nodiscard]] Outcome<void> update(Agent& agent, std::optional<ByteView> announced);
  [[nodiscard]] Outcome<void> ask(const authority::AuthorityClient& authority,
                                  const order::Charter& charter, UnixMillis now);
  void take(ByteView list, const order::Charter& charter, UnixMillis now);
  [[nodiscard]] Outcome<void> save();

  const authority::AuthorityClient& authority_;
  const authority::AuthorityClient* standby_;
  governor::Client& chip_;
  std::string file_;
  std::vector<Byte> saved_;
  std::vector<Byte> announced_;
  std::map<crypto::PublicKey, authority::SignedHelper> beacons_;
  SystemClock clock_;
  Digest charter_{};
  TickMillis looked_;
};

/// Not thread-safe. The referenced objects must outlive it.
class Round {
 public:
  Round(Agent& agent, governor::Client& chip, const authority::AuthorityClient& authority,
        RoundOptions options);

  /// Problems are logged, and the next round tries again.
  void run(const std::stop_token& stop);
  /// The two halves of run(), for a caller that sends the agents' statements in between.
  void relay(const std::stop_token& stop);
  void report();

  /// Lets the next round ask about the enrolment even if the last one has just done so.
  void skip_backoff() { ask_again_ = {}; }

 private:
  void apply();
  [[nodiscard]] bool awaits_enrolment();
  [[nodiscard]] Outcome<void> write_down() const;

  Agent& agent_;
  RoundOptions options_;
  Applicant applicant_;
  bool asks_;
  Outcome<void> applied_;  ///< The result of the latest request for enrolment.
  SystemClock clock_;
  TickMillis ask_again_;
  std::optional<UnixMillis> applied_at_;  ///< When the waiting request for enrolment was sent.
  ByteArray<16> awaited_{};               ///< sync::Client::awaited_enrolment since then.
  Outcome<void> cycled_;
  BeaconSearch beacons_;
  Teller waiting_;
  Teller working_;
  Teller searching_;
};

}  // namespace daymark::agent
