// Everything that anybody in the world could hand a chip: orders, leaves, appeals, grants,
// receipts, each valid or with one stated flaw. Equal wishes for whole orders get the same bytes:
// they are kept. A flawed one is good until the next is asked for.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "machine.h"

#include "daymark/governor/client.h"
#include "daymark/order/order_testing.h"

namespace daymark::explore {

/// The explored charter counts in this unit: notice, renewal, freshness, appeal and the longest
/// suspension are one each, a licence and the year's suspensions two.
inline constexpr Millis unit = days(1);
/// Two reservations of the least size.
inline constexpr Millis grace_time = seconds(2);

/// Orders, leaves and the log state their times in seconds.
[[nodiscard]] constexpr UnixMillis whole_second(UnixMillis time) {
  return UnixMillis{time.value / 1000 * 1000};
}

[[nodiscard]] inline bool is_third(const order::Charter& charter) {
  return charter.edition >= order::Edition::third;
}

/// What is wrong with an order or a finding.
enum class Flaw : std::uint8_t {
  none,
  one_signer,       ///< the quorum is not met
  wrong_signature,  ///< one bit of it
  issued_ahead,     ///< more than a day after it was logged
  expired,          ///< logged after its expiry
  stale_proof,      ///< proof and checkpoint of an earlier entry
  few_witnesses,
  zero_time,  ///< cosignatures without a time
  no_mirror,
  no_log_signature,
  unlogged,       ///< no proof at all
  other_charter,  ///< made for another fleet
  other_content,  ///< content that was not committed to
  other_chip,     ///< names another chip
};
inline constexpr std::size_t flaw_count = 14;
[[nodiscard]] std::string_view name_of(Flaw flaw);

/// What an order is about.
struct Wish {
  order::OrderKind kind = order::OrderKind::suspend;
  order::Stream stream = order::Stream::chip;
  Flaw flaw = Flaw::none;
  Digest appeal{};         ///< suspend: confirms the suspension that this appeal is against
  bool other = false;      ///< amend: to another charter than its like
  bool bare = false;       ///< resume: without a proof, which it does not need
  bool restores = false;   ///< resume: a restoration
  bool postdated = false;  ///< resume: issued 100 days from now
  bool upgrades = false;   ///< amend: to the third edition
  bool shortens = false;  ///< amend: halves the longest suspension and the longest time in `lapsed`
  Digest ends{};          ///< amend: the restriction that it names
};

/// An order or a finding as it was made. A finding is `issued` when it is decided.
struct Minted {
  governor::OrderParts parts;
  order::OrderKind kind = order::OrderKind::suspend;
  Digest hash{};
  UnixMillis issued;
  UnixMillis logged_at;
  UnixMillis until;
  Flaw flaw = Flaw::none;
  Digest charter{};
  Digest next{};  ///< the charter that it brings
  bool is_finding = false;
  bool restores = false;
  std::vector<Digest> carried;  ///< the restrictions that an enrolment carries

  /// Whether it is this order or finding, or carries it.
  [[nodiscard]] bool brings(const Digest& other) const {
    return hash == other || std::ranges::find(carried, other) != carried.end();
  }
};

struct LeafWish {
  bool denial = false;
  bool cites_finding = false;  ///< A denial names a logged finding, which it does not deliver.
  std::uint64_t allowance = 1000;
  std::uint32_t cluster_max = 64;
  std::uint32_t link = 50'000;  ///< in megabytes per second
  std::uint32_t job_classes = 0b01;
  bool other_request = false;
  bool other_chip = false;
  bool too_long = false;
  bool ahead = false;        ///< second edition: names an order that the chip has not taken
  bool later = false;        ///< begins when the charter's longest licence would be over
  bool other_batch = false;  ///< its path leads elsewhere
  bool unsigned_batch = false;
};

class Mint {
 public:
  explicit Mint(order::Edition edition = order::Edition::first,
                order::OnSilence on_silence = order::OnSilence::lapse);

  [[nodiscard]] const Minted& order(const Wish& wish, Machine& machine);
  /// If it `carries`, it has a policy and a denial that are in force, and an announced suspension.
  [[nodiscard]] const Minted& enrolment(Flaw flaw, Machine& machine, bool carries = false);
  /// A finding that denies the chip or the fleet, decided and logged now.
  [[nodiscard]] const Minted& finding(order::Stream stream, Flaw flaw, Machine& machine);
  [[nodiscard]] order::Leaf leaf_content(const LeafWish& wish, Machine& machine);
  [[nodiscard]] governor::LeafParts leaf(const LeafWish& wish, Machine& machine);

  [[nodiscard]] const Minted& at(int index) const {
    return *minted_.at(static_cast<std::size_t>(index));
  }

  [[nodiscard]] int index_of(const Minted& minted) const;

  /// Logged appeals against `order`. A flaw: not the owner's.
  [[nodiscard]] const order::testing::LoggedAppeal& appeal(const Digest& order, bool flawed,
                                                           Machine& machine);
  /// The owner's grant of `span`.
  [[nodiscard]] std::vector<Byte> emergency(Millis span, bool flawed, Machine& machine);
  /// What beacon `index` signs for an opened session.
  [[nodiscard]] std::vector<Byte> receipt(std::size_t index, const ranging::Opened& opened,
                                          UnixMillis time, Millis radius);
  [[nodiscard]] ranging::Opened meet(std::size_t beacon, ByteView opening);

  [[nodiscard]] const order::Charter& first_charter() const { return world_.charter(); }

  /// The charter that a chip holds.
  [[nodiscard]] const order::Charter& charter_of(Machine& machine);

  /// The charter with these bytes, which a chip holds or held.
  [[nodiscard]] const order::Charter& charter_of(ByteView encoded) const;

  /// An order or finding that was made without a flaw; null for any other hash.
  [[nodiscard]] const Minted* whole(const Digest& hash) const;

  [[nodiscard]] std::size_t signed_count() const { return signed_; }

 private:
  struct KnownCharter {
    std::vector<Byte> encoded;
    order::Charter charter;
  };

  [[nodiscard]] const order::Charter& known(const order::Charter& charter);
  [[nodiscard]] const order::Charter& next_charter(const Wish& wish, Machine& machine);
  [[nodiscard]] std::vector<Byte> content_of(const Wish& wish, Machine& machine);
  [[nodiscard]] Minted make(const Wish& wish, Machine& machine);
  [[nodiscard]] std::vector<Byte> carried_by(Minted& enrolment);
  void log(const order::OrderFile& file, UnixMillis now, Minted& out);
  void log(UnixMillis now, Minted& out);
  void sign(order::OrderFile& file, const order::Charter& charter, const Minted& as) const;
  [[nodiscard]] const Minted& keep(const std::string& key, Minted minted);
  [[nodiscard]] const Minted* kept_as(const std::string& key) const;

  order::testing::World world_;
  std::map<Digest, std::unique_ptr<KnownCharter>> charters_;
  std::vector<std::unique_ptr<Minted>> minted_;  ///< whole ones
  std::map<std::string, Minted> forged_;         ///< those with a flaw, for a while
  std::size_t signed_ = 0;
  std::map<std::string, std::size_t> known_;
  std::map<Digest, std::size_t> whole_;
  std::map<std::string, order::testing::LoggedAppeal> appeals_;
  std::string old_proof_;
};

}  // namespace daymark::explore
