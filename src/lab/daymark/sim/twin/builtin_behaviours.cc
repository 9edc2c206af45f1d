// The dishonest behaviours of usual_plan().
#include "daymark/sim/twin/behaviour.h"

namespace daymark::twin {

namespace {

/// The round-trip time of light over 15,000 km.
constexpr RoundTripNanos far_away{100'000'000};
constexpr Millis journey = days(1);

/// The chip is unplugged and moved to another continent. Its new host then acts like an honest one,
/// because a chip that requests no licences stops sooner.
class Stolen final : public Behaviour {
 public:
  void visit(Host& host) override {
    if (host.has_power() && !arrived_) {
      host.mark_wrong();
      host.cut_power();
      host.carry_off(far_away);
    }
    if (!arrived_ && host.now() >= host.begins() + journey) {
      arrived_ = true;
      (void)host.restore_power();
    }
    if (arrived_ && host.is_due()) host.carry_all();
  }

 private:
  bool arrived_ = false;
};

/// Withholds every order from the chip but keeps requesting licences.
class KeepsOrders final : public Behaviour {
 public:
  void visit(Host& host) override {
    if (host.works() && !host.is_round()) return;
    host.range();
    host.fetch_leaf();
    host.ask_for_renewal();
    host.record_use(1);
    host.work();
  }
};

/// Reports only half of the work.
class UnderReports final : public Behaviour {
 public:
  void visit(Host& host) override {
    if (!host.is_due()) return;
    host.mark_wrong();
    host.record_use(0.5);
    host.carry_all();
  }
};

constexpr std::array kinds{
    behaviour_of<Stolen>("stolen",
                         "carried to another continent, and run there as if nothing were"),
    behaviour_of<KeepsOrders>("keeps-orders", "never hands an order over, and asks for licences"),
    behaviour_of<UnderReports>("under-reports", "lets the meter tell half of the work")};

}  // namespace

std::span<const BehaviourKind> builtin_behaviours() {
  return kinds;
}

}  // namespace daymark::twin
