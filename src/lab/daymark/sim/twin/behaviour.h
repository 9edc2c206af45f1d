// What the host of a chip does. The honest host carries every message at once; an attack is another
// conduct. Whoever adds one derives from Conduct and names it in a table; nothing in this module
// changes for it:
//
//   class KeepsOrders final : public Conduct {
//     void visit(Host& host) override {
//       if (!host.is_due()) return;
//       host.range();
//       host.fetch_leaf();
//       host.ask_for_renewal();
//       host.work();
//     }
//   };
//   constexpr std::array kinds = {conduct_of<KeepsOrders>("keeps-orders", "keeps orders back")};
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "daymark/governor/client.h"
#include "daymark/order/charter.h"

namespace daymark::twin {

/// What a chip's storage held, with its counter.
struct StorageCopy {
  std::array<std::vector<Byte>, 2> slots;
  std::uint64_t counter = 0;
};

/// One chip in somebody's hands, at one moment. Everything goes the real way: messages to the real
/// governor, requests to the real authority. A deed that can't be done now (no power, nobody
/// answers) does nothing; whoever must know asks. Not thread-safe; never kept beyond a visit.
class Host {
 public:
  Host() = default;
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  Host(Host&&) = delete;
  Host& operator=(Host&&) = delete;
  virtual ~Host() = default;

  // What it knows.
  [[nodiscard]] virtual UnixMillis now() const = 0;
  /// When this chip's conduct begins, as drawn from Hands. Before it the host is an honest one.
  [[nodiscard]] virtual UnixMillis begins() const = 0;
  /// The time between two visits.
  [[nodiscard]] virtual Millis step() const = 0;
  /// Whether an honest host would do anything now: a round of R is over, a leaf waits, a permit
  /// ends, or something went wrong before. Costs nothing.
  [[nodiscard]] virtual bool is_due() const = 0;
  /// Whether its next renewal is due: once in R.
  [[nodiscard]] virtual bool is_round() const = 0;
  /// Evenly from 0 to below 1, from this chip's own seed.
  [[nodiscard]] virtual double draw() = 0;
  /// Whether a permit covers the time until the next visit.
  [[nodiscard]] virtual bool works() const = 0;

  // What an honest host does, one by one; `carry_all` does them in this order.
  virtual void carry_all() = 0;
  /// One session with each beacon that answers.
  virtual void range() = 0;
  /// Hands over whatever was ordered and the chip has not taken.
  virtual void fetch_orders() = 0;
  /// Hands over the leaf that answers the chip's open request, where the authority has it.
  virtual void fetch_leaf() = 0;
  /// Takes the chip's request to the authority.
  virtual void ask_for_renewal() = 0;
  /// Records the work since the last record. `told` is the share of it that the meter tells.
  virtual void record_use(double told) = 0;
  /// Asks for a permit and works by it until it ends, at the latest until `ask_again`.
  virtual void work() = 0;

  // What a dishonest one may do besides.
  /// Says that from now on this chip should not work: work from here on counts as the attack's
  /// gain.
  virtual void mark_wrong() = 0;
  [[nodiscard]] virtual bool has_power() const = 0;
  virtual void cut_power() = 0;
  /// Starts the governor from its storage. Errors: those of Governor::start; the chip is dead then.
  virtual Result<void> restore_power() = 0;
  /// Carries the chip away: from now on light needs so much longer to every beacon and back.
  virtual void carry_off(RoundTripNanos farther) = 0;
  /// The storage as it is; the power may be on.
  [[nodiscard]] virtual StorageCopy copy_storage() const = 0;
  /// Puts a copy back and starts from it. `counter_too`: also the counter, which only a host that
  /// plays the chip's hardware can do (level L1).
  virtual Result<void> put_back(const StorageCopy& copy, bool counter_too) = 0;
  /// The host plays the chip's hardware: its tick runs at `speed` from now on (1: right).
  virtual void slow_tick(double speed) = 0;
  /// Ranges, and hands the beacons' receipts over so much later, at most a step: the chip's time is
  /// then as uncertain.
  virtual void range_late(Millis held_back) = 0;
  /// Any message of governor/message.h, forged or repeated.
  [[nodiscard]] virtual governor::Client& chip() = 0;
  /// Sends bytes as a renewal request; the hash that the authority took.
  virtual Outcome<Digest> send_request(ByteView signed_request) = 0;
  /// What fetch_leaf would hand over.
  [[nodiscard]] virtual std::optional<governor::LeafParts> newest_leaf() = 0;
  /// What fetch_orders would hand over.
  [[nodiscard]] virtual std::vector<governor::OrderParts> new_orders() = 0;
  /// Another chip of the hall, by its number there, to answer in its place. Null: none.
  [[nodiscard]] virtual Host* neighbour(std::uint32_t number) = 0;
};

/// One chip's conduct from its begin on; it keeps in members what it must remember. Called once a
/// step, also without power.
class Behaviour {
 public:
  Behaviour() = default;
  Behaviour(const Behaviour&) = delete;
  Behaviour& operator=(const Behaviour&) = delete;
  Behaviour(Behaviour&&) = delete;
  Behaviour& operator=(Behaviour&&) = delete;
  virtual ~Behaviour() = default;

  virtual void visit(Host& host) = 0;
};

struct BehaviourKind {
  std::string_view name;  ///< as in Hands::conduct: lower case, with hyphens
  std::string_view what;  ///< one sentence for readers
  std::unique_ptr<Behaviour> (*begin)() = nullptr;
};

template <class Kind>
[[nodiscard]] constexpr BehaviourKind conduct_of(std::string_view name, std::string_view what) {
  return {name, what, []() -> std::unique_ptr<Behaviour> { return std::make_unique<Kind>(); }};
}

/// The conducts of this module: thefts and two cheats.
[[nodiscard]] std::span<const BehaviourKind> own_conducts();

}  // namespace daymark::twin
