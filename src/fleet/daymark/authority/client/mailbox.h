// The statements that a host has queued for the authority, and the responses that it has received.
// There is no I/O here.
#pragma once

#include <map>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/sync_message.h"

namespace daymark::authority::sync {

/// The result of posting a receipt that the authority has not acknowledged yet.
inline constexpr Errc still_queued = errc::authority_busy;
/// An attestation that says nothing new is sent this often.
inline constexpr Millis attestation_period = hours(1);

/// The agents state in every round what they want and what they have. The mailbox answers from
/// memory, and puts only what is new into the next request. An error is the authority's latest
/// refusal of that kind for the GPU. Not thread-safe.
class Mailbox {
 public:
  /// A refused statement is sent again after `retry_period`.
  explicit Mailbox(Millis retry_period) : retry_period_(retry_period) {}

  // These mean the same as in ChipServices.
  [[nodiscard]] Result<std::vector<governor::OrderParts>> orders_for(const ChipId& chip,
                                                                     const Digest& charter);
  [[nodiscard]] std::vector<AppealParts> appeals(const Digest& suspension);
  [[nodiscard]] Result<std::optional<governor::LeafParts>> leaf(const ChipId& chip);
  [[nodiscard]] Result<void> post_renewal(ByteView request);
  /// Succeeds only once the receipt is stored, so post it again until then.
  [[nodiscard]] Result<void> post_receipt(ByteView receipt);
  /// Returns whether the last attestation that was sent agreed with the log.
  [[nodiscard]] Result<bool> post_attestation(ByteView attestation, UnixMillis now);
  [[nodiscard]] Result<void> post_ranging(const ChipId& chip, ByteView list);
  /// Returns the verdict once, as soon as there is one. Post the summary again until then.
  [[nodiscard]] std::optional<Verdict> post_summary(const ChipId& chip, ByteView summary);
  /// `label` is "host/gpu0".
  void set_name(const ChipId& chip, std::string_view label);

  /// Has a value while the GPU's request for enrolment waits. It changes with the charter.
  [[nodiscard]] std::optional<Tag> awaited_enrolment(const ChipId& chip);

  /// The announcements of witnesses, mirrors and beacons. It is empty before the first response.
  [[nodiscard]] const std::vector<Byte>& helpers() const { return helpers_; }

  /// Drops the subscriptions that this round did not repeat.
  void end_round(UnixMillis now);

  /// Whether the next request says anything that the last one did not.
  [[nodiscard]] bool has_changes() const { return has_changes_; }

  [[nodiscard]] Request next_request();
  /// Returns whether the agents have something to do. There must be a verdict for each statement.
  [[nodiscard]] bool receive(const Request& request, Response response, UnixMillis now);
  /// Call this after a failed request. The authority may return from a backup, so all is sent
  /// again.
  void start_over();

 private:
  struct Item {
    Kind kind = Kind::renewal;
    std::vector<Byte> body = {};
    bool is_queued = true;
    Verdict verdict = {};
    UnixMillis answered_at = {};
  };

  struct Gpu {
    std::optional<Subscription> subscription;
    bool wants_orders = false;  ///< These two are about the current round.
    bool wants_leaf = false;
    Result<std::vector<governor::OrderParts>> orders;
    Result<std::optional<governor::LeafParts>> leaf;
    /// Any number of receipts and summaries, and the latest of each other kind.
    std::vector<Item> items;
    Tag attested{};  ///< Of the claims whose change is sent at once.
    UnixMillis attested_at;
  };

  struct Suspension {
    bool is_wanted = false;
    std::vector<AppealParts> appeals;
  };

  [[nodiscard]] static std::vector<Item>::iterator find(Gpu& gpu, Kind kind, ByteView body = {});
  Item& put(Gpu& gpu, Kind kind, ByteView body);
  void queue(Item& item);
  [[nodiscard]] bool receive_verdict(const Statement& statement, const Verdict& verdict,
                                     UnixMillis now);
  [[nodiscard]] Gpu* still_subscribed(const Request& request, const ChipId& chip);

  Millis retry_period_;
  std::map<ChipId, Gpu> gpus_;
  std::map<Digest, Suspension> suspensions_;
  std::vector<Byte> helpers_;
  Tag helpers_tag_{};
  bool has_changes_ = false;
};

}  // namespace daymark::authority::sync
