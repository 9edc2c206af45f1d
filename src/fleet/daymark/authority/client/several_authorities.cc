#include "daymark/authority/client/several_authorities.h"

#include <algorithm>

#include "daymark/order/leaf.h"

namespace daymark::authority {

namespace {

using Orders = std::vector<governor::OrderParts>;

/// Calls `ask` with every member and hands each answer to `take`.
template <class Ask, class Take>
Outcome<void> gather(const std::vector<const ChipServices*>& members, const Ask& ask,
                     const Take& take) {
  std::optional<Failure> first;
  bool answered = false;
  for (const ChipServices* member : members) {
    auto answer = ask(*member);
    if (answer) {
      answered = true;
      take(*std::move(answer));
    } else if (!first) {
      first = answer.error();
    }
  }
  return answered ? Outcome<void>{} : std::unexpected(*first);
}

/// Posts to every member, and succeeds if at least one accepts.
template <class Post>
Outcome<void> post_all(const std::vector<const ChipServices*>& members, const Post& post) {
  std::optional<Failure> first;
  bool taken = false;
  for (const ChipServices* member : members) {
    const Outcome<void> done = post(*member);
    taken = taken || done.has_value();
    if (!done && !first) first = done.error();
  }
  return taken ? Outcome<void>{} : std::unexpected(*first);
}

void merge(Orders& known, Orders more) {
  for (governor::OrderParts& order : more) {
    const auto same = std::ranges::find(known, order.envelope, &governor::OrderParts::envelope);
    if (same == known.end()) {
      known.push_back(std::move(order));
    } else if (same->proof.empty()) {
      *same = std::move(order);
    }
  }
}

std::uint64_t licence_id_of(const governor::LeafParts& leaf) {
  const auto parsed = order::parse_leaf(leaf.leaf);
  return parsed ? parsed->id : 0;
}

}  // namespace

Outcome<Orders> SeveralAuthorities::feed(const ChipId& chip, std::uint64_t fleet_seq,
                                         std::uint64_t own_seq) const {
  Orders out;
  DAYMARK_CHECK(gather(
      members_, [&](const ChipServices& member) { return member.feed(chip, fleet_seq, own_seq); },
      [&](Orders orders) { merge(out, std::move(orders)); }));
  return out;
}

Outcome<Orders> SeveralAuthorities::orders_for(const ChipId& chip, const Digest& charter) const {
  Orders out;
  DAYMARK_CHECK(gather(
      members_, [&](const ChipServices& member) { return member.orders_for(chip, charter); },
      [&](Orders orders) { merge(out, std::move(orders)); }));
  return out;
}

Outcome<std::vector<AppealParts>> SeveralAuthorities::appeals(const Digest& order) const {
  std::vector<AppealParts> out;
  DAYMARK_CHECK(gather(
      members_, [&](const ChipServices& member) { return member.appeals(order); },
      [&](std::vector<AppealParts> appeals) {
        for (AppealParts& appeal : appeals) {
          const auto known = std::ranges::find(out, appeal.envelope, &AppealParts::envelope);
          if (known == out.end()) out.push_back(std::move(appeal));
        }
      }));
  return out;
}

Outcome<std::optional<governor::LeafParts>> SeveralAuthorities::leaf(const ChipId& chip) const {
  std::optional<governor::LeafParts> newest;
  DAYMARK_CHECK(gather(
      members_, [&](const ChipServices& member) { return member.leaf(chip); },
      [&](std::optional<governor::LeafParts> leaf) {
        if (leaf && (!newest || licence_id_of(*leaf) > licence_id_of(*newest)))
          newest = std::move(leaf);
      }));
  return newest;
}

Outcome<void> SeveralAuthorities::post_renewal(ByteView request) const {
  return post_all(members_,
                  [&](const ChipServices& member) { return member.post_renewal(request); });
}

Outcome<void> SeveralAuthorities::post_receipt(ByteView receipt) const {
  return post_all(members_,
                  [&](const ChipServices& member) { return member.post_receipt(receipt); });
}

Outcome<std::string> SeveralAuthorities::post_attestation(ByteView attestation) const {
  std::string first;
  DAYMARK_CHECK(gather(
      members_, [&](const ChipServices& member) { return member.post_attestation(attestation); },
      [&](std::string answer) {
        if (first.empty()) first = std::move(answer);
      }));
  return first;
}

Outcome<void> SeveralAuthorities::post_ranging(
    const ChipId& chip, const std::vector<std::vector<Byte>>& receipts) const {
  return post_all(members_,
                  [&](const ChipServices& member) { return member.post_ranging(chip, receipts); });
}

}  // namespace daymark::authority
