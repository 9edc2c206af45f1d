#include "daymark/authority/orders/order_life.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/seconds.h"
#include "daymark/base/time.h"
#include "daymark/order/kind.h"
#include "daymark/tlog/policy.h"
#include "daymark/tlog/proof.h"

namespace daymark::authority {

namespace {

/// When the suspension ends: at its stated end, or at the deadline of an unconfirmed appeal.
UnixMillis end_of(const LifeFacts& facts) {
  UnixMillis end = facts.order->until;
  if (!facts.confirmations.empty()) return end;
  for (const StoredAppeal& appeal : facts.appeals)
    end = std::min(end, appeal.logged_at + facts.charter->bounds.appeal);
  return end;
}

/// Lists the members of a policy that cosigned, each with its time.
std::string cosigners(const tlog::Checkpoint& checkpoint, std::string_view policy_text) {
  std::string out;
  const auto policy = tlog::Policy::parse(policy_text);
  for (std::size_t i = 0; policy && i < policy->member_count(); ++i) {
    const auto time = tlog::verify_cosignature(checkpoint, policy->witness_key(i));
    if (!time) continue;
    out += fmt::format("{}{} {}", out.empty() ? "" : ", ", policy->witness_key(i).name,
                       to_rfc3339(*time));
  }
  return out;
}

std::optional<LifeEvent> witnessed(const LifeFacts& facts, const Publication& publication) {
  const auto proof = tlog::parse_proof(publication.proof);
  if (!proof) return std::nullopt;
  const auto checkpoint = tlog::parse_checkpoint(proof->checkpoint);
  if (!checkpoint) return std::nullopt;
  const std::string witnesses = cosigners(*checkpoint, facts.charter->log_policy);
  const std::string mirrors = cosigners(*checkpoint, facts.charter->mirror_policy);
  return LifeEvent{"witnessed", publication.logged_at,
                   fmt::format("cosigned by {}; stored by {}",
                               witnesses.empty() ? "no known witness" : witnesses,
                               mirrors.empty() ? "no known mirror" : mirrors)};
}

void add_publication(const LifeFacts& facts, std::vector<LifeEvent>& out) {
  const std::optional<Publication>& publication = facts.stored->publication;
  if (!publication) return;
  out.push_back(
      {"logged", publication->logged_at, fmt::format("entry {}", publication->index.value)});
  if (auto event = witnessed(facts, *publication)) out.push_back(*std::move(event));
  if (order::is_restriction(facts.order->kind) && !facts.order->is_confirmation()) {
    out.push_back({"announced", publication->logged_at, {}});
  }
  out.push_back({"binding", publication->binds_at, {}});
}

/// Inserts before the first later event. Events without a time keep their position.
void insert_by_time(LifeEvent event, std::vector<LifeEvent>& out) {
  const auto later = std::ranges::find_if(
      out, [&](const LifeEvent& other) { return other.at.value != 0 && other.at > event.at; });
  out.insert(later, std::move(event));
}

void add_end(const LifeFacts& facts, std::vector<LifeEvent>& out) {
  const SuspensionEnds& ends = facts.ends;
  UnixMillis at = end_of(facts);
  const UnixMillis last = ends.each.empty() ? at : std::ranges::max(ends.each);
  std::vector<std::string> notes;
  if (last == UnixMillis{} && facts.stored->publication) {
    std::erase_if(out, [](const LifeEvent& event) { return event.name == "binding"; });
    at = std::min(at, facts.stored->publication->binds_at);
    notes.emplace_back("without taking effect");
  } else {
    if (last < at) notes.push_back("instead of " + to_rfc3339(at));
    at = last;
  }
  if (ends.latest > last) {
    notes.push_back("forecast from the yearly limit, and no later than " + to_rfc3339(ends.latest));
  }
  if (ends.earlier_count() != 0)
    notes.push_back(fmt::format("earlier for {} of its GPUs", ends.earlier_count()));
  if (ends.ignores_amendment)
    notes.emplace_back("governors after release 0.1.0 end it no later than the next amendment");
  insert_by_time({"ends", at, fmt::format("{}", fmt::join(notes, "; "))}, out);
}

}  // namespace

std::size_t SuspensionEnds::earlier_count() const {
  if (each.empty()) return 0;
  return each.size() - static_cast<std::size_t>(std::ranges::count(each, std::ranges::max(each)));
}

std::vector<LifeEvent> life_of(const LifeFacts& facts) {
  std::vector<LifeEvent> out{{"drafted", facts.order->issued, {}},
                             {"signed", {}, facts.signers},
                             {"submitted", whole_seconds(facts.stored->submitted), {}}};
  add_publication(facts, out);
  for (const StoredAppeal& appeal : facts.appeals) {
    insert_by_time({"appealed", appeal.logged_at,
                    fmt::format("entry {}: {}", appeal.index.value, to_hex(appeal.hash))},
                   out);
  }
  for (const StoredOrder& order : facts.confirmations)
    insert_by_time({"confirmed", order.publication->logged_at, to_hex(order.hash)}, out);
  if (facts.order->until.value != 0 && !facts.order->is_restoration()) add_end(facts, out);
  return out;
}

}  // namespace daymark::authority
