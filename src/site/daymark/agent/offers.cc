#include "daymark/agent/offers.h"

#include <utility>

#include "daymark/base/timer.h"

namespace daymark::agent {

OrderGround OrderGround::of(const governor::Status& status) {
  OrderGround out{status.fleet_head, status.own_head, status.charter, {}, status.suspending, 0};
  for (std::size_t i = 0; i < status.pending_count; ++i)
    out.announced.push_back(status.pending[i].order);
  return out;
}

bool Offers::is_due(const Digest& what, const OrderGround& ground, UnixMillis now) const {
  const auto found = offers_.find(what);
  if (found == offers_.end()) return true;
  const Offer& last = found->second;
  if (!last.refusal) return last.ground.charter != ground.charter;
  return last.ground != ground || has_elapsed(patience_, last.at, now);
}

const Failure* Offers::refusal_of(const Digest& what) const {
  const auto found = offers_.find(what);
  return found == offers_.end() || !found->second.refusal ? nullptr : &*found->second.refusal;
}

void Offers::note_taken(const Digest& what, const OrderGround& ground) {
  offers_[what] = {ground, {}, std::nullopt};
}

void Offers::note_refused(const Digest& what, OrderGround ground, UnixMillis now, Failure why) {
  offers_[what] = {std::move(ground), now, std::move(why)};
}

}  // namespace daymark::agent
