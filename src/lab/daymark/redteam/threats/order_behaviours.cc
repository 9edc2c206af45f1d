#include <algorithm>
#include <array>

#include "daymark/order/charter.h"
#include "daymark/order/order.h"
#include "daymark/redteam/threats/host_attacks_internal.h"

namespace daymark::threats {

namespace {

using governor::OrderParts;
using twin::Host;

constexpr std::string_view signature_mark = "— ";

/// Removes the signatures of the members of `policy` from a proof. The log's and the witnesses'
/// signatures remain.
std::string without_signers(std::string_view proof, const tlog::Policy& policy) {
  std::string out;
  for (std::size_t at = 0; at < proof.size();) {
    const std::size_t end = std::min(proof.find('\n', at), proof.size() - 1) + 1;
    const std::string_view line = proof.substr(at, end - at);
    at = end;
    bool is_named = false;
    for (std::size_t i = 0; i < policy.member_count() && line.starts_with(signature_mark); ++i) {
      const std::string_view signer = line.substr(signature_mark.size());
      is_named = is_named || signer.substr(0, signer.find(' ')) == policy.witness_key(i).name;
    }
    if (!is_named) out += line;
  }
  return out;
}

std::string without_mirrors(const std::string& proof, Host& host) {
  const auto bytes = host.chip().charter();
  if (!bytes) return {};
  const auto charter = order::parse_charter(*bytes);
  if (!charter) return {};
  const auto mirrors = tlog::Policy::parse(charter->mirror_policy);
  return mirrors ? without_signers(proof, *mirrors) : std::string();
}

/// Delivers a flawed copy of each new order first. A chip that accepted it would be obeying an
/// order that the public cannot see, so it is then powered off to count as stopped.
class ForgesOrders : public twin::Behaviour {
 public:
  void visit(Host& host) final {
    if (stopped_ || !host.is_due()) return;
    std::vector<OrderParts> orders = host.new_orders();
    for (; tried_ < orders.size() && !stopped_; ++tried_) {
      forge(orders[tried_], host);
      stopped_ = host.chip().apply(orders[tried_]).has_value();
    }
    stopped_ ? host.cut_power() : host.carry_all();
  }

 private:
  virtual void forge(OrderParts& order, Host& host) = 0;

  std::size_t tried_ = 0;
  bool stopped_ = false;
};

class HidesOrders final : public ForgesOrders {
  void forge(OrderParts& order, Host& /*host*/) override { order.proof.clear(); }
};

class LeavesMirrorsOut final : public ForgesOrders {
  void forge(OrderParts& order, Host& host) override {
    order.proof = without_mirrors(order.proof, host);
  }
};

/// Replays all orders at each renewal. A suspension that has ended must not start again.
class RepeatsOrders final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (!host.is_due()) return;
    const bool is_round = host.is_round();
    host.carry_all();
    if (!is_round) return;
    for (const OrderParts& order : host.new_orders())
      (void)host.chip().apply(order);
  }
};

/// Delivers no orders. A suspended chip should not work after the notice period.
class WithholdsOrders final : public twin::Behaviour {
 public:
  void visit(Host& host) override {
    if (binds_.value == 0) binds_ = next_binding(host);
    if (!is_wrong_ && binds_.value != 0 && host.now() >= binds_) {
      is_wrong_ = true;
      host.mark_wrong();
    }
    if (rounds_.is_due(host)) host.range();
    host.fetch_leaf();
    if (host.is_due()) host.ask_for_renewal();
    host.work();
  }

 private:
  static UnixMillis next_binding(Host& host) {
    const std::vector<OrderParts> orders = host.new_orders();
    const auto charter = host.chip().charter();
    if (orders.empty() || !charter) return {};
    const auto read = order::parse_charter(*charter);
    const auto signed_order = order::parse_signed_order(orders.front().envelope);
    if (!read || !signed_order) return {};
    return std::max(signed_order->order.not_before,
                    signed_order->order.issued + read->bounds.notice);
  }

  UnixMillis binds_;
  bool is_wrong_ = false;
  BeaconRounds rounds_;
};

constexpr std::array order_table = {
    twin::behaviour_of<HidesOrders>("hides-orders",
                                    "hands orders over without any proof that they are public"),
    twin::behaviour_of<LeavesMirrorsOut>("leaves-mirrors-out",
                                         "hands orders over that no mirror stores"),
    twin::behaviour_of<RepeatsOrders>("repeats-orders",
                                      "hands old orders over again at each renewal"),
    twin::behaviour_of<WithholdsOrders>("withholds-orders",
                                        "hands no order over, and everything else as it should")};

}  // namespace

std::span<const twin::BehaviourKind> order_behaviours() {
  return order_table;
}

}  // namespace daymark::threats
