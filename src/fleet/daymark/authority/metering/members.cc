#include "daymark/authority/metering/members.h"

#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/order/named.h"

namespace daymark::authority::metering {

namespace {

/// An order that was logged after its charter had been replaced has no proof that verifies.
Outcome<std::optional<governor::OrderParts>> provable_order(Authority& authority,
                                                            const StoredOrder& stored) {
  DAYMARK_TRY(HandedOrder handed, authority.orders().handed(stored));
  if (handed.proof.empty()) return std::nullopt;
  return governor::OrderParts{std::move(handed.envelope), std::move(handed.proof), handed.salt,
                              std::move(handed.content)};
}

}  // namespace

Outcome<Members> Members::load(Authority& authority) {
  Members out(authority);
  DAYMARK_TRY(std::vector<StoredOrder> orders, authority.records().binding_orders());
  for (StoredOrder& stored : orders) {
    const bool releases = stored.kind == order::OrderKind::release;
    if (!stored.publication || (!releases && stored.kind != order::OrderKind::transfer)) continue;
    DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, parse_file(stored.file));
    DAYMARK_TRY(const auto targets,
                about(order::named_targets(stored.kind, parsed->file.content), "order"));
    const UnixMillis time = releases ? stored.publication->logged_at : stored.publication->binds_at;
    const Departure departure{time, std::make_shared<StoredOrder>(std::move(stored))};
    for (const order::Target& target : targets) {
      Departure& first = out.departures_.try_emplace(target.chip, departure).first->second;
      if (time < first.time) first = departure;
    }
  }
  return out;
}

Outcome<billing::Member> Members::member_of(const ChipRecord& chip, bool with_orders) const {
  billing::Member out{chip.key, {}, chip.model, {}, {}};
  DAYMARK_TRY(const auto first, authority_->records().order_at({chip.chip, 1}));
  if (first && first->kind == order::OrderKind::enrol && first->publication) {
    out.joined = first->publication->logged_at;
    if (with_orders) {
      DAYMARK_TRY(out.enrolment, provable_order(*authority_, *first));
    }
  }
  const auto departure = departures_.find(chip.chip);
  if (departure == departures_.end()) return out;
  out.left = departure->second.time;
  if (with_orders) {
    DAYMARK_TRY(out.departure, provable_order(*authority_, *departure->second.order));
  }
  return out;
}

Outcome<std::vector<billing::Member>> Members::of(std::span<const ChipRecord> chips,
                                                  bool with_orders) const {
  std::vector<ChipId> ids;
  if (with_orders) std::ranges::transform(chips, std::back_inserter(ids), &ChipRecord::chip);
  DAYMARK_TRY(const auto documents,
              authority_->records().documents_among(DocumentKind::gpu_name, ids));
  std::map<ChipId, std::string_view> names;
  for (const Document& name : documents)
    names[name.chip] = text_of(name.body);
  std::vector<billing::Member> out;
  for (const ChipRecord& chip : chips) {
    DAYMARK_TRY(out.emplace_back(), member_of(chip, with_orders));
    out.back().name = names[chip.chip];
  }
  return out;
}

Outcome<billing::CharterLine> Members::charter_line(Authority& authority) {
  const auto links = links_until(authority.orders().charters(), authority.clock().now());
  billing::CharterLine out{links.front()->charter.encoded, {}};
  for (const CharterLink* const link : links.subspan(1)) {
    DAYMARK_TRY(const auto stored, authority.records().order(link->amendment.order));
    if (!stored) return refuse(errc::authority_not_found, "amendment");
    DAYMARK_TRY(auto amendment, provable_order(authority, *stored));
    if (!amendment) return refuse(errc::authority_not_found, "amendment");
    out.amendments.push_back(*std::move(amendment));
  }
  return out;
}

}  // namespace daymark::authority::metering
