#include "daymark/egress/destinations.h"

#include <algorithm>

#include "daymark/egress/errors.h"

namespace daymark::egress {

namespace {

bool rule_allows(const AllowRule& rule, const FlowKey& key) {
  if (rule.protocol && *rule.protocol != key.protocol) return false;
  // The port of a served flow is a local one, so it must not match a declared remote port.
  if ((rule.inbound || rule.ports) && rule.inbound != key.served) return false;
  if (rule.ports && (key.port < rule.ports->first || key.port > rule.ports->last)) return false;
  return network_of(key.address, rule.prefix_bits) == rule.network;
}

std::vector<Errc> causes_of_missing_flows(const Record& record) {
  std::vector<Errc> out;
  if (!gaps_of(record).empty()) out.push_back(errc::egress_has_gaps);
  if (record.unheld != Sum{} || record.small != Sum{}) out.push_back(errc::egress_overflowed);
  if (std::ranges::count(record.periods, CountingMethod::tables, &Period::way) > 0) {
    out.push_back(errc::egress_sampled);
  }
  return out;
}

}  // namespace

DestinationCheck check_destinations(const Record& record, const AllowList& list) {
  DestinationCheck out;
  out.reason = errc::egress_undecided;
  out.allowed = list.entries;
  out.incomplete = causes_of_missing_flows(record);
  for (const Flow& flow : record.flows) {
    const auto allows = [&](const AllowRule& rule) { return rule_allows(rule, flow.key); };
    if (std::ranges::none_of(list.rules, allows)) out.undeclared.push_back(flow);
  }
  if (!out.undeclared.empty()) {
    out.result = DestinationResult::undeclared;
    out.reason = errc::egress_undeclared;
  } else if (out.incomplete.empty()) {
    out.result = DestinationResult::declared;
    out.reason = errc::egress_all_declared;
  }
  return out;
}

}  // namespace daymark::egress
