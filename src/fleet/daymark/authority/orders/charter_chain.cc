#include "daymark/authority/orders/charter_chain.h"

#include <algorithm>
#include <ranges>
#include <tuple>

#include "daymark/crypto/ports.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

namespace {

/// The defaults for a charter that can't be read, under which no order is lawful.
RestrictionRules restriction_rules_of(ByteView encoded) {
  const Result<order::Charter> charter = order::parse_charter(encoded);
  if (!charter) return {};
  RestrictionRules out{charter->edition,
                       {},
                       charter->bounds.notice,
                       charter->bounds.suspension_longest,
                       charter->silence.lapsed_longest};
  for (std::size_t at = 0; at < charter->ends.size(); at += sizeof(Digest))
    out.ends.push_back(array_of<sizeof(Digest)>(charter->ends.subspan(at, sizeof(Digest))));
  return out;
}

}  // namespace

CharterChain::CharterChain(std::vector<Byte> first) {
  const Digest hash = crypto::sha256(first);
  RestrictionRules rules = restriction_rules_of(first);
  all_.push_back({{{}, std::move(first), hash}, {}, std::move(rules)});
  versions_.push_back({&all_.front()});
}

std::span<const CharterLink* const> CharterChain::links() const {
  const MutexLock lock(mutex_);
  return versions_.back();
}

void CharterChain::add(const Amendment& amendment, ByteView next) {
  const MutexLock lock(mutex_);
  const bool known = std::ranges::any_of(
      all_, [&](const CharterLink& link) { return link.amendment.order == amendment.order; });
  if (known) return;
  all_.push_back({{amendment.binds_at, {next.begin(), next.end()}, crypto::sha256(next)},
                  amendment,
                  restriction_rules_of(next)});
  std::vector<const CharterLink*>& chain = versions_.emplace_back(1, &all_.front());
  while (const CharterLink* const following = successor_of(chain.back()->charter.hash)) {
    // Revisions only rise, so valid amendments cannot form a cycle.
    if (chain.size() == all_.size()) break;
    chain.push_back(following);
  }
}

const CharterLink* CharterChain::successor_of(const Digest& charter) const {
  const CharterLink* out = nullptr;
  const auto logged = [](const CharterLink& link) {
    return std::tie(link.amendment.logged.logged_at, link.amendment.order);
  };
  for (const CharterLink& link : all_ | std::views::drop(1)) {
    if (link.amendment.replaced != charter) continue;
    if (out == nullptr || logged(link) < logged(*out)) out = &link;
  }
  return out;
}

const DatedCharter& CharterChain::in_force(UnixMillis now) const {
  const auto chain = links();
  const DatedCharter* out = &chain.front()->charter;
  for (const CharterLink* const link : chain) {
    if (link->charter.from <= now) out = &link->charter;
  }
  return *out;
}

const DatedCharter* CharterChain::waiting(UnixMillis now) const {
  const auto chain = links();
  const auto found = std::ranges::find_if(
      chain, [&](const CharterLink* link) { return link->charter.from > now; });
  return found == chain.end() ? nullptr : &(*found)->charter;
}

const DatedCharter* CharterChain::find(const Digest& hash) const {
  const MutexLock lock(mutex_);
  const auto found = std::ranges::find_if(
      all_, [&](const CharterLink& link) { return link.charter.hash == hash; });
  return found == all_.end() ? nullptr : &found->charter;
}

std::size_t position_in(std::span<const CharterLink* const> links, const Digest& charter) {
  const auto found = std::ranges::find_if(
      links, [&](const CharterLink* link) { return link->charter.hash == charter; });
  return static_cast<std::size_t>(found - links.begin());
}

std::span<const CharterLink* const> links_until(const CharterChain& charters, UnixMillis now) {
  auto links = charters.links();
  while (links.size() > 1 && links.back()->charter.from > now)
    links = links.first(links.size() - 1);
  return links;
}

Digest lineage_of(const CharterChain& charters, const Digest& charter) {
  const auto links = charters.links();
  std::size_t at = position_in(links, charter);
  if (at == links.size()) return charter;
  while (at > 0 && links[at]->rules.inherits())
    --at;
  return links[at]->charter.hash;
}

Term term_at(const CharterChain& charters, const Digest& charter, UnixMillis time) {
  const auto links = charters.links();
  const auto named = std::ranges::find_if(
      links, [&](const CharterLink* link) { return link->charter.hash == charter; });
  if (named == links.end()) return Term::left;
  if (time < (*named)->charter.from) return Term::ahead;
  const auto next = std::next(named);
  return next == links.end() || time < (*next)->charter.from ? Term::held : Term::left;
}

}  // namespace daymark::authority
