#include "daymark/order/charter/check.h"

#include <algorithm>
#include <bit>
#include <optional>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/order/charter/check_internal.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"
#include "daymark/order/order.h"

namespace daymark::order {

namespace {

using internal::Findings;
using internal::kind_detail;
using internal::one_member;
using tlog::MemberSet;

/// Kinds without which a charter is a trap: nobody could license, free or amend.
constexpr std::array<OrderKind, 5> kinds_needed = {
    OrderKind::enrol, OrderKind::license, OrderKind::resume, OrderKind::amend, OrderKind::release};

MemberSet everybody(const Charter& charter) {
  return internal::first_members(charter.party_count);
}

/// The quorum of `kind`, if it can be read; else a finding.
std::optional<tlog::Policy> readable_quorum(const Charter& charter, OrderKind kind, Findings& out) {
  if (charter.quorums[static_cast<std::size_t>(kind)].empty()) {
    const bool is_exempt = kind == OrderKind::license && is_metering_only(charter);
    if (!is_exempt && std::ranges::find(kinds_needed, kind) != kinds_needed.end()) {
      out.push_back({errc::charter_quorum_unreachable, kind_detail(kind, "-")});
    }
    return std::nullopt;
  }
  auto policy = quorum_of(charter, kind);
  if (policy) return *policy;
  const std::string_view why = entry_of(policy.error().code).name;
  out.push_back({errc::charter_quorum_unreachable, kind_detail(kind, why)});
  return std::nullopt;
}

void check_one_party(const Charter& charter, OrderKind kind, const tlog::Policy& policy,
                     Findings& out) {
  if (policy.met_by(0)) {
    out.push_back({errc::charter_one_party_restricts, kind_detail(kind, "none")});
    return;
  }
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    if (!policy.met_by(one_member(i))) continue;
    out.push_back({errc::charter_one_party_restricts, kind_detail(kind, charter.parties[i].name)});
  }
}

/// Says whose signatures amend without party `owner`.
void report_without_owner(const Charter& charter, std::size_t owner, Findings& out) {
  const auto sets = minimal_signers(charter, OrderKind::amend);
  const auto without =
      std::ranges::find_if(sets, [&](MemberSet set) { return (set & one_member(owner)) == 0; });
  out.push_back({errc::charter_amend_without_owner,
                 kind_detail(OrderKind::amend, names_of(charter, *without))});
}

void check_amend(const Charter& charter, const tlog::Policy& policy, Findings& out) {
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    const Party& party = charter.parties[i];
    const bool reachable_without = policy.met_by(everybody(charter) & ~one_member(i));
    if (party.role == Role::owner && reachable_without) {
      report_without_owner(charter, i, out);
    }
    // A party with a spare can lose either key and still sign. The owner signs every amendment.
    const bool needed = !reachable_without || party.role == Role::owner;
    if (party.spare == party.key && needed) {
      out.push_back({errc::charter_amend_fragile, kind_detail(OrderKind::amend, party.name)});
    }
  }
}

void check_quorums(const Charter& charter, Findings& out) {
  for (std::size_t number = 1; number <= order_kind_count; ++number) {
    const auto kind = static_cast<OrderKind>(number);
    const auto policy = readable_quorum(charter, kind, out);
    if (!policy) continue;
    if (!policy->met_by(everybody(charter))) {
      out.push_back({errc::charter_quorum_unreachable, kind_detail(kind, "all")});
    }
    if (is_restriction(kind)) check_one_party(charter, kind, *policy, out);
    if (kind == OrderKind::amend) check_amend(charter, *policy, out);
  }
}

/// PROTOCOL §1.2: no path to a stop is shorter than the notice.
void check_notice(const Bounds& b, Findings& out) {
  const std::array<std::pair<std::string_view, Millis>, 3> ways = {
      {{"V-R+G", b.licence_longest - b.renewal + b.grace},
       {"time_age+G", b.time_age + b.grace},
       {"fence_age+G", b.fence_age + b.grace}}};
  for (const auto& [name, length] : ways) {
    if (auto found = internal::early_stop(name, length, b)) out.push_back(*std::move(found));
  }
}

/// Time and place rest on 2f+1 operators: with fewer no chip ever knows them.
void check_beacons(const Charter& charter, Findings& out) {
  const std::size_t operators = operator_count(charter);
  const std::size_t needed = 2 * std::size_t{charter.faults} + 1;
  if (operators >= needed) return;
  out.push_back({errc::charter_beacons, fmt::format("{} < 2f+1 = {}", operators, needed)});
}

/// Whether an amend order with a charter of this size still fits into 4 KiB.
void check_size(const Charter& charter, Findings& out) {
  constexpr std::size_t payload_overhead = 256;
  constexpr std::size_t box_overhead = 72;
  constexpr std::size_t sealed_key = 82;
  constexpr std::size_t signature = 90;
  std::size_t readers = 0;
  for (const Party& party : charter.party_list())
    readers += (party.reads >> static_cast<unsigned>(OrderKind::amend)) & 1U;
  const auto sets = minimal_signers(charter, OrderKind::amend);
  const std::size_t signers =
      sets.empty() ? 0 : static_cast<std::size_t>(std::popcount(sets.front()));
  const std::size_t size = charter.encoded.size() + payload_overhead + box_overhead +
                           readers * sealed_key + signers * signature;
  if (size <= order_size_max && charter.encoded.size() <= content_size_max) return;
  out.push_back({errc::charter_amend_size, fmt::format("{} B > {} B", size, order_size_max)});
}

/// The rules of one edition, whatever the charter's own.
Findings rules_broken(const Charter& charter, Edition edition, std::optional<UnixMillis> from) {
  Findings out;
  check_quorums(charter, out);
  if (is_metering_only(charter)) {
    check_size(charter, out);
    if (from && charter.silence.sunset <= *from + charter.bounds.notice)
      out.push_back({errc::charter_sunset, to_rfc3339(charter.silence.sunset)});
    return out;
  }
  internal::check_log(charter, out);
  check_notice(charter.bounds, out);
  if (edition == Edition::first) check_beacons(charter, out);
  check_size(charter, out);
  if (edition >= Edition::second) internal::check_second(charter, from, out);
  return out;
}

}  // namespace

std::vector<CharterFinding> check_charter(const Charter& charter) {
  return charter.trial ? Findings{} : rules_broken(charter, charter.edition, std::nullopt);
}

CharterJudgement judge_charter(const Charter& charter, std::optional<UnixMillis> from) {
  CharterJudgement out;
  out.findings = rules_broken(charter, charter.edition, from);
  if (charter.edition >= Edition::second) return out;
  for (CharterFinding& finding : rules_broken(charter, Edition::second, from)) {
    const bool said = std::ranges::find(out.findings, finding) != out.findings.end();
    if (!said) out.advice.push_back(std::move(finding));
  }
  return out;
}

std::string print_finding(const CharterFinding& finding, Language language) {
  return fmt::format("{}: {} ({})", entry_of(finding.rule).name, sentence(finding.rule, language),
                     finding.detail);
}

}  // namespace daymark::order
