// What an agent does again and again: one cycle, and what surrounds it. It asks for the chip's
// enrolment while it has none, looks for its beacons, and writes down what is known.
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
  ChipLabel label;            ///< to ask for the enrolment; without a model nobody asks
  bool finds_beacons = true;  ///< by the authority; else those of the agent's options stay
  std::string state_file;     ///< these two may be empty
  std::string metrics_file;   ///< for node_exporter's textfile collector
  std::string who = "agent";  ///< speaks in the log
  /// Keeps the beacons' addresses for a start during an outage; may be empty.
  std::string beacons_file = {};  // NOLINT(readability-redundant-member-init)
  /// Another authority of the fleet, which is asked for them as well; may be null.
  const authority::AuthorityClient* standby = nullptr;
  EnrolmentPolicy enrolment =
      {};  ///< Which charter the GPU may be enrolled under, and when it asks.
  /// If this is set, beacon addresses and news of the enrolment come from it, without polling.
  authority::sync::Client* sync = nullptr;
};

/// Tells of trouble once, until it changes.
class Teller {
 public:
  explicit Teller(std::string who) : who_(std::move(who)) {}

  void tell(const Outcome<void>& done);

 private:
  std::string who_;
  std::string told_;
};

/// Where the chip's beacons are: by the authorities, and by what they said before.
class BeaconSearch {
 public:
  BeaconSearch(const authority::AuthorityClient& authority, governor::Client& chip,
               std::string file = {}, const authority::AuthorityClient* standby = nullptr)
      : authority_(authority), standby_(standby), chip_(chip), file_(std::move(file)) {}

  /// Looks again after some minutes, and whenever the chip holds another charter. Errors: those of
  /// the authority and the governor.
  [[nodiscard]] Outcome<void> look(Agent& agent);
  /// The same with announcements that have arrived by themselves. They may be empty.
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

/// Not thread-safe. References outlive it.
class Round {
 public:
  Round(Agent& agent, governor::Client& chip, const authority::AuthorityClient& authority,
        RoundOptions options);

  /// Trouble is told in the log; the next round tries again.
  void run(const std::stop_token& stop);
  /// Its two halves, for a caller that sends the agents' statements in between.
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
