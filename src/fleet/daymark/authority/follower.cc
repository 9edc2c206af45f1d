#include "daymark/authority/follower.h"

#include "daymark/base/json.h"
#include "daymark/order/kind.h"

namespace daymark::authority {

Outcome<std::size_t> Follower::catch_up() {
  const std::size_t before = settled_.size();
  refusal_.reset();
  bool complete = true;
  for (std::string cursor = page_;;) {
    DAYMARK_TRY(const ListAnswer page, leader_.list_page("/orders", cursor));
    for (const std::string& item : page.items) {
      DAYMARK_TRY(const bool settled, take(item));
      complete = complete && settled;
    }
    if (page.next.empty()) break;
    cursor = page.next;
    if (complete) page_ = cursor;
  }
  if (refusal_) return std::unexpected(*refusal_);
  return settled_.size() - before;
}

Outcome<bool> Follower::take(const std::string& item) {
  DAYMARK_TRY(const auto order, about(parse_json(item), leader_.url()));
  const std::string hash = text_field(order, "hash");
  const bool licence = text_field(order, "kind") == order::name_of(order::OrderKind::license);
  if (licence || settled_.contains(hash)) return true;
  DAYMARK_TRY(const governor::OrderParts logged, leader_.message(hash));
  if (logged.proof.empty()) return false;
  const Outcome<void> adopted = adopt_(logged);
  if (adopted) {
    settled_.insert(hash);
  } else if (!refusal_) {
    refusal_ = adopted.error();
  }
  return adopted.has_value();
}

}  // namespace daymark::authority
