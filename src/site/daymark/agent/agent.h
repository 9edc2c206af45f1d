// The agent: carries messages between one governor and the rest of the world.
//
// It is trusted with nothing but carrying, and holds nothing that another agent lacks: several may
// serve one governor, and each may end at any time. Each cycle it lets the beacons range the chip,
// hands over orders, asks for and hands over licences, reads the meter, and posts what the governor
// signed.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/agent/fence_watch.h"
#include "daymark/agent/metering/usage_recorder.h"
#include "daymark/agent/offers.h"
#include "daymark/agent/outbox.h"
#include "daymark/agent/ranging_client.h"
#include "daymark/authority/client/client.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/governor/client.h"

namespace daymark::agent {

/// What the meter says of the time since it was asked last; empty where there is nothing to say.
using MeterReading =
    std::function<Outcome<std::vector<governor::UsageRequest>>(const governor::Status& status)>;

struct AgentOptions {
  std::vector<BeaconRoute> beacons;  ///< in the charter's order
  Millis ranging_period = hours(1);  ///< on the domain clock; a geofence may shorten it
  Millis renewal_period = hours(6);  ///< after an accepted licence
  Millis retry_period = hours(6);    ///< of what was refused, where nothing else speaks for it
  RangingPatience patience;
  /// Maps the address that a beacon announces to the one at which this machine reaches it.
  std::map<std::string, std::string> beacon_addresses = {};
};

/// One thing that didn't work in a cycle; the next cycle tries again.
struct Problem {
  /// "enrolment", "ranging", "orders", "appeals", "receipts", "renewal", "meter" or "attestation".
  std::string step;
  Failure failure;
};

/// What the agent knows after a cycle; written to its state file for people and scripts.
struct AgentState {
  std::uint64_t cycle = 0;
  UnixMillis time;  ///< on the domain clock, when the cycle began
  ChipId chip;
  governor::OwnedStatus status;
  std::uint64_t orders_applied = 0;
  std::uint64_t licences_accepted = 0;
  std::string denial;      ///< reason of the newest denial
  bool consistent = true;  ///< whether the authority found the newest attestation in its log
  std::vector<Problem> problems;
  bool absent = false;  ///< a working driver lists this machine's accelerators, and not this one
  UnixMillis appeal_until = {};  ///< The denial's deadline for an appeal, or 0 if it is unknown.
  Digest finding = {};           ///< The finding that the denial cites, or zeros.
  /// Why the GPU is not being metered (LiveMeter::state).
  Outcome<void> metering = {};    // NOLINT(readability-redundant-member-init)
  bool watches_fence = false;     ///< The current or the announced licence has a geofence.
  std::size_t usage_backlog = 0;  ///< The meter readings that are not in the ledger yet.
  Millis licence_validity = {};   ///< Of the newest licence alone, or 0 if it is unknown.
};

/// Not thread-safe. References outlive the agent.
struct AgentPeers {
  governor::Client* governor = nullptr;
  const authority::ChipServices* authority = nullptr;
  Clock* clock = nullptr;
  Random* random = nullptr;
  MeterReading meter;        ///< may be empty
  Outbox* outbox = nullptr;  ///< of receipts; without one they are lost with the agent
  /// A channel to the same governor, for what its host answers (burst_message.h); may be empty.
  governor::Transport host = nullptr;
  /// Keeps a usage record that the governor has counted; may be empty.
  std::function<Outcome<void>(ByteView record)> keep_record = nullptr;
  /// Has a reading counted and stored, in place of `keep_record`; may be empty.
  UsageBacklog::Count count_usage = nullptr;
  /// For AgentState::absent; may be empty.
  std::function<bool()> is_absent = nullptr;
  /// The hash of the agent's credential. Its attestations then show the authority that the chip is
  /// on this host (authority/protocol/host_claim.h).
  std::optional<Digest> credential = {};  // NOLINT(readability-redundant-member-init)
  /// For AgentState::metering; may be empty.
  std::function<Outcome<void>()> metering = nullptr;
  /// Called after `meter` has returned readings, with UsageBacklog::shift(). It may be empty.
  std::function<Outcome<void>(Millis shift)> on_readings = nullptr;
};

class Agent {
 public:
  Agent(AgentOptions options, AgentPeers peers)
      : options_(std::move(options)), peers_(std::move(peers)), offers_(options_.retry_period) {}

  /// One round of everything that is due. `stop` ends it before the next step, and the waiting for
  /// a beacon at once; no step is left half done. Errors: only where the governor itself doesn't
  /// answer.
  [[nodiscard]] Outcome<void> cycle(const std::stop_token& stop = {});

  /// Counts what the meter still has, before the agent ends. Errors: those of the meter, the
  /// governor and the file of records.
  [[nodiscard]] Outcome<void> count_rest();

  [[nodiscard]] const AgentState& state() const { return state_; }

  /// Whom the next cycle ranges with. If they have changed, it does so at once.
  void set_beacons(std::vector<BeaconRoute> beacons);

  /// Records a failed step among the problems of the current cycle.
  void step(const char* name, Outcome<void> done);

 private:
  [[nodiscard]] Outcome<void> range(const std::stop_token& stop);

  [[nodiscard]] Outcome<void> carry_orders();
  [[nodiscard]] Outcome<void> carry_by_position();
  [[nodiscard]] Outcome<void> carry_inherited(const governor::OrderParts& order);
  [[nodiscard]] Outcome<void> carry_finding(const governor::OrderParts& finding);
  [[nodiscard]] Outcome<bool> holds_third_edition();
  [[nodiscard]] Outcome<void> hand_over(const governor::OrderParts& order, const Digest& key);
  [[nodiscard]] Outcome<void> keep_receipt(governor::Signed<governor::OrderReceipt> receipt);
  bool tell_refusal(const char* name, const Digest& key);
  [[nodiscard]] Outcome<void> carry_appeals();
  [[nodiscard]] Outcome<void> carry_appeals_against(const Digest& order);
  [[nodiscard]] Outcome<void> hand_over(const authority::AppealParts& appeal, const Digest& key);
  [[nodiscard]] Outcome<void> post_receipts();
  [[nodiscard]] Outcome<void> renew();
  [[nodiscard]] Outcome<void> hold_request();
  void note_leaf(ByteView leaf);
  void note_fence(ByteView leaf, governor::LeafOutcome outcome);
  [[nodiscard]] Outcome<void> hand_over(const governor::LeafParts& leaf, const Digest& key);
  [[nodiscard]] Outcome<void> settle_refusal(const Digest& key, std::uint64_t refusals,
                                             const Failure& why);
  [[nodiscard]] OrderGround ground() const;
  [[nodiscard]] Outcome<void> read_meter();
  [[nodiscard]] Outcome<void> attest();
  [[nodiscard]] Outcome<void> post_attestation(ByteView attestation);
  [[nodiscard]] Outcome<void> refresh();
  [[nodiscard]] bool enrolled() const;
  [[nodiscard]] bool released() const;

  [[nodiscard]] Outbox& outbox() { return peers_.outbox ? *peers_.outbox : own_outbox_; }

  AgentOptions options_;
  AgentPeers peers_;
  AgentState state_;
  UnixMillis ranged_at_;
  UnixMillis ranging_posted_at_;
  FenceWatch fence_;
  UnixMillis renewed_at_;
  UnixMillis renew_by_;  ///< on the chip's clock: half of its licence is gone then; 0: not known
  UsageBacklog backlog_;
  std::stop_token stop_;       ///< of the cycle that runs
  std::vector<Byte> request_;  ///< the chip's open one, while its status names it
  Offers offers_;
  std::uint64_t taken_ = 0;   ///< orders that the chip took
  bool by_position_ = false;  ///< the governor is an old one: it wants every order in its turn
  Digest read_charter_{};     ///< the hash of the charter whose edition is `held_edition_`
  order::Edition held_edition_ = order::Edition::first;
  std::optional<order::Edition> known_edition_;  ///< the newest that the governor knows
  Outbox own_outbox_;                            ///< where no other was given
  bool own_socket_ = true;  ///< of the governor's process, until it said that it has none
  bool owes_attestation_ = false;
  std::vector<Byte> last_attestation_;  ///< The first one after the release.
};

/// The state as JSON, one object; docs/reference/settings.md names the members.
[[nodiscard]] std::string agent_state_json(const AgentState& state);

}  // namespace daymark::agent
