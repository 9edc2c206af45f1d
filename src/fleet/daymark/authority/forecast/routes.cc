#include "daymark/authority/forecast/routes.h"

#include "daymark/authority/forecast/forecast.h"
#include "daymark/authority/forecast/log_entries.h"
#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/check_order.h"

namespace daymark::authority::forecast {

namespace {

using ForecastJson = nlohmann::ordered_json;
using entitlement::Aspect;

Sources sources_of(Authority& authority) {
  return {authority.records(), authority.batch_summaries(), authority.orders(),
          authority.clock().now()};
}

/// "host/gpu0" if the host has reported its names, and otherwise the chip ID.
Outcome<std::string> name_of_slot(Authority& authority, std::uint64_t slot) {
  DAYMARK_TRY(const std::vector<ChipRecord> found, authority.records().chips_page({slot, 1}));
  if (found.empty()) return std::string();
  DAYMARK_TRY(const ChipDetails details, ChipDirectory(authority).details(found.front().chip));
  return details.host.empty() ? to_hex(found.front().chip.view())
                              : details.host + "/" + details.name;
}

/// A state's name, a limit or null for none, or whether a list, geofence or policy applies.
ForecastJson value_json(Aspect aspect, std::uint64_t value) {
  if (aspect == Aspect::work) return name_of(static_cast<entitlement::WorkState>(value));
  if (is_identifier(aspect)) return value != 0;
  if (aspect == Aspect::allowance_cap || aspect == Aspect::allowance_added) return value;
  return value == entitlement::unlimited ? ForecastJson() : ForecastJson(value);
}

Outcome<ForecastJson> change_json(Authority& authority, const FleetChange& one) {
  std::vector<std::string> names;
  for (const std::uint64_t slot : one.first_slots) {
    DAYMARK_TRY(names.emplace_back(), name_of_slot(authority, slot));
  }
  const entitlement::Change& change = one.change;
  const auto text = [&](Language language) {
    return describe(change, entitlement::describe_gpus(one.gpu_count, names, language), language);
  };
  const bool ends = change.until != entitlement::never;
  return ForecastJson{{"from", to_rfc3339(change.from)},
                      {"until", ends ? ForecastJson(to_rfc3339(change.until)) : ForecastJson()},
                      {"what", name_of(change.aspect)},
                      {"before", value_json(change.aspect, change.before)},
                      {"after", value_json(change.aspect, change.after)},
                      {"gpu_count", one.gpu_count},
                      {"gpus", names},
                      {"text",
                       {text(Language::english), text(Language::simplified_chinese),
                        text(Language::traditional_chinese)}}};
}

Outcome<ForecastJson> forecast_json(Authority& authority, const Forecast& forecast) {
  constexpr std::size_t changes_max = 200;
  ForecastJson changes = ForecastJson::array();
  for (const FleetChange& one : forecast.changes) {
    if (changes.size() == changes_max) break;
    DAYMARK_TRY(changes.emplace_back(), change_json(authority, one));
  }
  return ForecastJson{{"changes", changes},
                      {"omitted", forecast.changes.size() - changes.size()},
                      {"complete", forecast.is_complete}};
}

bool can_be_ineffective(const ParsedFile& parsed) {
  const order::OrderKind kind = parsed.order.kind;
  return kind == order::OrderKind::suspend || kind == order::OrderKind::policy ||
         kind == order::OrderKind::amend;
}

/// Why a valid order would be refused although it had its quorum, or null.
Outcome<ForecastJson> reason_to_refuse(Authority& authority, const ParsedFile& parsed) {
  Outcome<void> checked = authority.orders().check_not_overtaken(parsed);
  if (checked && can_be_ineffective(parsed))
    checked = check_takes_effect(sources_of(authority), parsed);
  if (checked) return ForecastJson();
  const Errc code = checked.error().error.code;
  if (code == errc::authority_order_ineffective) return ForecastJson(checked.error().detail);
  if (code == errc::authority_order_overtaken) return ForecastJson("a later order supersedes it");
  if (code == errc::authority_amendment_waits) return ForecastJson("another amendment is pending");
  return std::unexpected(checked.error());
}

/// Before the third edition a finding does nothing until a batch cites it, so it has no forecast.
Outcome<net::HttpResponse> finding_response(Authority& authority, const order::FindingFile& file) {
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(file), "finding"));
  DAYMARK_TRY(const auto stored, authority.records().finding(finding.hash));
  Forecast forecast{{}, authority.orders().is_third_edition()};
  if (!stored && forecast.is_complete) {
    DAYMARK_TRY(forecast, consequences_of(sources_of(authority), finding));
  }
  DAYMARK_TRY(ForecastJson out, forecast_json(authority, forecast));
  out["ineffective"] = nullptr;
  out["submitted"] = stored.has_value();
  return json_response(out);
}

}  // namespace

Outcome<net::HttpResponse> post_consequences(Authority& authority, const RouteCall& call) {
  if (const auto finding = order::parse_finding_file(bytes_of(call.request->body)))
    return finding_response(authority, *finding);
  const Sources sources = sources_of(authority);
  DAYMARK_TRY(const auto parsed, parse_file(bytes_of(call.request->body)));
  DAYMARK_TRY(const auto stored, authority.records().order(parsed->order.hash));
  ForecastJson ineffective;
  Forecast forecast{{}, has_consequences(parsed->order.kind)};
  if (!stored) {
    DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
    DAYMARK_CHECK(order::check_order(parsed->file, charter, sources.now));
    DAYMARK_TRY(ineffective, reason_to_refuse(authority, *parsed));
  }
  if (!stored && ineffective.is_null() && forecast.is_complete) {
    DAYMARK_TRY(forecast, consequences_of(sources, *parsed));
  }
  DAYMARK_TRY(ForecastJson out, forecast_json(authority, forecast));
  out["ineffective"] = ineffective;
  out["submitted"] = stored.has_value();
  return json_response(out);
}

Outcome<net::HttpResponse> future_response(Authority& authority, const ChipId& chip) {
  DAYMARK_TRY(const ChipRecord record, authority.chips().chip(chip));
  DAYMARK_TRY(const Forecast forecast, future_of(sources_of(authority), record));
  DAYMARK_TRY(const ForecastJson out, forecast_json(authority, forecast));
  return json_response(out);
}

Outcome<void> add_outcome(Authority& authority, OrderFacts& facts) {
  const auto parsed = authority.orders().history().find(facts.order.hash);
  if (!parsed || parsed->order.kind != order::OrderKind::suspend) return {};
  if (!parsed->order.is_confirmation()) {
    DAYMARK_TRY(facts.ends, ends_of_suspension(sources_of(authority), parsed->order));
    return {};
  }
  DAYMARK_TRY(const auto scope, about(order::parse_scope(parsed->file.content), "order"));
  DAYMARK_TRY(const LogEntries log, LogEntries::read(authority.records(), authority.orders()));
  if (const auto appealed = log.find_appealed(scope.appeal))
    facts.confirmed_order = appealed->suspension->order.hash;
  return {};
}

Outcome<void> check_submitted(Authority& authority, ByteView order_file) {
  const auto parsed = parse_file(order_file);
  if (!parsed || !can_be_ineffective(**parsed)) return {};
  const Sources sources = sources_of(authority);
  DAYMARK_TRY(const auto stored, authority.records().order((*parsed)->order.hash));
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  const bool is_new_and_valid = !stored &&
                                order::check_order((*parsed)->file, charter, sources.now) &&
                                authority.orders().check_not_overtaken(**parsed);
  return is_new_and_valid ? check_takes_effect(sources, **parsed) : Outcome<void>{};
}

}  // namespace daymark::authority::forecast
