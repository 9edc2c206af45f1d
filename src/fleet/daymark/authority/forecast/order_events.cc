#include "daymark/authority/forecast/order_events.h"

#include <algorithm>

#include "daymark/authority/orders/standing_restrictions.h"
#include "daymark/order/geofence.h"

namespace daymark::authority::forecast {

namespace {

namespace model = entitlement;
using Content = decltype(model::Event::what);

Outcome<Content> scoped_content(const LogEntries& log, const ParsedFile& parsed,
                                std::vector<ChipId>& chips) {
  const order::Order& order = parsed.order;
  DAYMARK_TRY(const auto content, about(order::parse_scope(parsed.file.content), "order"));
  std::ranges::transform(content.target_list(), std::back_inserter(chips), &order::Target::chip);
  const model::Scope scope = chips.empty() ? model::Scope::fleet : model::Scope::gpu;
  if (order.kind == order::OrderKind::release) return model::Release{};
  if (order.is_restoration()) return model::Restoration{};
  if (order.kind == order::OrderKind::resume) return model::Resume{scope};
  if (!order.is_confirmation()) return model::Suspension{number_of(order.hash), scope, order.until};
  const auto appealed = log.find_appealed(content.appeal);
  // An earlier version accepted a confirmation with another scope than its suspension's.
  const bool counts = appealed && appealed->suspension->order.stream() == order.stream();
  return model::Confirmation{counts ? number_of(appealed->suspension->order.hash) : 0};
}

Outcome<Content> policy_content(const ParsedFile& parsed) {
  DAYMARK_TRY(const auto content, about(order::parse_policy(parsed.file.content), "order"));
  DAYMARK_TRY(const auto list, about(order::parse_programs(content.programs), "order"));
  const UnixMillis until = parsed.order.until;  // A policy of the first edition has no end.
  model::Policy out{number_of(parsed.order.hash),
                    {},
                    content.level_least,
                    until.value == 0 ? model::never : until};
  for (const order::Program& program : std::span(list.entries).first(list.count))
    out.programs.insert(number_of(program.digest));
  return out;
}

Outcome<void> add_findings(Records& records, const CharterChain& charters,
                           std::vector<OrderEvent>& out) {
  std::uint64_t count = 0;
  LoggedDenials denials;
  DAYMARK_CHECK(read_denials(records, charters, count, denials));
  for (const auto& [chip, list] : denials) {
    for (const auto& [one, charter, logged] : list) {
      out.push_back({{model::Finding{number_of(one.hash)},
                      logged.logged_at,
                      logged.logged_at,
                      one.issued,
                      {}},
                     chip ? std::vector{*chip} : std::vector<ChipId>{}});
    }
  }
  return {};
}

/// A GPU learns of an appeal no sooner than of its suspension.
void add_appeals(const LogEntries& log, const Digest& hash, const OrderEvent& suspension,
                 std::vector<OrderEvent>& out) {
  for (const StoredAppeal& appeal : log.appeals_against(hash)) {
    const UnixMillis received = std::max(appeal.logged_at, suspension.event.received);
    out.push_back(
        {{model::Appeal{number_of(hash)}, received, appeal.logged_at, {}, {}}, suspension.chips});
  }
}

/// What enrolments carried from earlier chip IDs, as if it had been logged in time for its start.
Outcome<void> add_carried(const LogEntries& log, std::vector<OrderEvent>& out) {
  const CharterChain& charters = log.orders().charters();
  DAYMARK_TRY(const auto documents, log.records().documents_of_all(DocumentKind::carried));
  for (const Document& document : documents) {
    order::CarriedList list;
    DAYMARK_CHECK(about(order::parse_carried_into(document.body, list), "enrolment"));
    const Millis notice = links_until(charters, document.received).back()->rules.notice;
    for (const order::Restriction& one : list.list()) {
      if (!one.is_for_chip()) continue;
      const UnixMillis logged = one.from + -notice;
      Content content = model::Finding{number_of(one.hash)};
      if (one.is_suspension())
        content = model::Suspension{number_of(one.hash), model::Scope::gpu, one.until};
      out.push_back({{content, document.received, logged, std::min(logged, one.issued), one.from},
                     {document.chip}});
      const bool is_confirmed = one.appeal_deadline == one.until;
      if (!is_confirmed) add_appeals(log, one.hash, OrderEvent(out.back()), out);
    }
  }
  return {};
}

}  // namespace

model::Rules rules_of(const order::Charter& charter) {
  return {static_cast<int>(charter.edition), charter.bounds, charter.silence};
}

model::Licence licence_of(const order::Leaf& leaf) {
  using model::Term;
  model::Licence out{leaf.not_before, leaf.not_after, leaf.allowance, {}};
  out.terms[Term::cluster] = leaf.cluster_max;
  out.terms[Term::level] = leaf.level_least;
  out.terms[Term::programs] = number_of(leaf.program_root);
  if (leaf.link_megabytes_per_second != 0) out.terms[Term::link] = leaf.link_megabytes_per_second;
  if (leaf.job_classes != 0) out.terms[Term::job_classes] = leaf.job_classes;
  if (leaf.has_fence) out.terms[Term::geofence] = number_of(order::fence_id(leaf.fence));
  return out;
}

std::uint64_t number_of(ByteView hash) {
  std::uint64_t out = 0;
  for (const Byte byte : hash.first(sizeof(out)))
    out = out << 8U | byte;
  return out;
}

Outcome<std::optional<OrderEvent>> event_of(const LogEntries& log, const ParsedFile& parsed,
                                            UnixMillis logged_at) {
  const order::Order& order = parsed.order;
  OrderEvent out{{{}, logged_at, logged_at, order.issued, order.not_before}, {}};
  if (order.kind == order::OrderKind::amend) {
    DAYMARK_TRY(const auto next, about(order::parse_charter(parsed.file.content), "order"));
    model::Amendment amendment{rules_of(next), {}};
    for (std::size_t at = 0; at < next.ends.size(); at += sizeof(Digest)) {
      const ByteView hash = next.ends.subspan(at, sizeof(Digest));
      DAYMARK_TRY(const bool is_known, log.is_known_restriction(hash));
      if (is_known) amendment.ends.insert(number_of(hash));
    }
    out.event.what = std::move(amendment);
  } else if (order.kind == order::OrderKind::policy) {
    DAYMARK_TRY(out.event.what, policy_content(parsed));
  } else if (order.kind == order::OrderKind::suspend || order::is_relief(order.kind)) {
    DAYMARK_TRY(out.event.what, scoped_content(log, parsed, out.chips));
  } else {
    return std::nullopt;
  }
  return out;
}

Outcome<std::vector<OrderEvent>> logged_events(const LogEntries& log) {
  std::vector<OrderEvent> out;
  for (const auto& [parsed, place] : log.orders().history().all()) {
    const order::Order& order = parsed->order;
    // PROTOCOL §2.7: a resume counts before it is logged.
    if (place == unlogged && order.kind != order::OrderKind::resume) continue;
    const UnixMillis logged_at = place == unlogged ? order.issued : place.logged_at;
    DAYMARK_TRY(const auto event, event_of(log, *parsed, logged_at));
    if (!event) continue;
    out.push_back(*event);
    add_appeals(log, order.hash, *event, out);
  }
  DAYMARK_CHECK(add_findings(log.records(), log.orders().charters(), out));
  DAYMARK_CHECK(add_carried(log, out));
  std::ranges::stable_sort(out, {}, [](const OrderEvent& one) { return one.event.received; });
  return out;
}

}  // namespace daymark::authority::forecast
