// Checks that a charter is fair (PROTOCOL §1.2): no single party, log, witness or mirror can
// restrict a GPU, and no outage stops one within the notice period. rules_broken() applies all the
// rules.
#include "daymark/order/charter/check.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/order/charter/check_internal.h"
#include "daymark/order/charter/powers.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"
#include "daymark/order/order.h"

namespace daymark::order {

using tlog::MemberSet;

namespace internal {

std::string_view operator_of(std::string_view name) {
  return name.substr(0, name.find('.'));
}

bool is_named_after(std::string_view name, std::string_view party) {
  if (!name.starts_with(party)) return false;
  return name.size() == party.size() || name[party.size()] == '.';
}

bool holds_key(const Party& party, const crypto::PublicKey& key) {
  return party.key == key || party.spare == key;
}

std::string member_names(const tlog::Policy& policy, MemberSet members) {
  std::string out;
  for (std::size_t i = 0; i < policy.member_count(); ++i) {
    if ((members >> i & 1U) == 0) continue;
    if (!out.empty()) out += " + ";
    out += policy.member_name(i);
  }
  return out.empty() ? "none" : out;
}

void add_new(CharterFinding finding, Findings& out) {
  if (std::ranges::find(out, finding) == out.end()) out.push_back(std::move(finding));
}

std::string kind_detail(OrderKind kind, std::string_view what) {
  return fmt::format("{}: {}", name_of(kind), what);
}

std::optional<CharterFinding> early_stop(std::string_view way, Millis length,
                                         const Bounds& bounds) {
  if (length >= bounds.notice) return std::nullopt;
  return CharterFinding{
      errc::charter_stop_before_notice,
      fmt::format("{} = {} < N = {}", way, to_words(length), to_words(bounds.notice))};
}

std::optional<CharterFinding> too_few_beacons(const Charter& charter) {
  if (charter.faults == 0) return CharterFinding{errc::charter_beacons, "f = 0"};
  const std::size_t needed = 3 * std::size_t{charter.faults} + 1;
  const std::size_t operators = operator_count(charter);
  if (operators >= needed) return std::nullopt;
  return CharterFinding{errc::charter_beacons, fmt::format("{} < 3f+1 = {}", operators, needed)};
}

}  // namespace internal

namespace {

using internal::add_new;
using internal::Findings;
using internal::holds_key;
using internal::is_named_after;
using internal::kind_detail;
using internal::member_names;
using internal::one_member;
using internal::operator_of;
using internal::too_few_beacons;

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

constexpr std::size_t mirrors_least = 2;

/// Parties that sign any kind of order, and the authority: the ones that witnesses watch.
MemberSet watched(const Charter& charter) {
  MemberSet out = 0;
  for (std::size_t number = 1; number <= order_kind_count; ++number) {
    for (const MemberSet set : minimal_signers(charter, static_cast<OrderKind>(number)))
      out |= set;
  }
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    if (charter.parties[i].role == Role::authority) out |= MemberSet{1} << i;
  }
  return out;
}

/// Members of a witness policy that a watched party or the log itself controls.
MemberSet controlled(const Charter& charter, const tlog::Policy& policy,
                     const tlog::Policy& log_policy) {
  const MemberSet parties = watched(charter);
  MemberSet out = 0;
  for (std::size_t i = 0; i < policy.member_count(); ++i) {
    const crypto::PublicKey& key = policy.witness_key(i).key;
    bool held = std::ranges::any_of(log_policy.logs(),
                                    [&](const tlog::VerifierKey& log) { return log.key == key; });
    for (std::size_t p = 0; p < charter.party_count; ++p) {
      const Party& party = charter.parties[p];
      if ((parties >> p & 1U) == 0) continue;
      held = held || is_named_after(policy.member_name(i), party.name) || holds_key(party, key);
    }
    if (held) out |= MemberSet{1} << i;
  }
  return out;
}

std::optional<tlog::Policy> readable(std::string_view text, std::string_view which, Findings& out) {
  const auto policy = tlog::Policy::parse(text);
  if (policy) return *policy;
  out.push_back({errc::charter_quorum_unreachable,
                 fmt::format("{}: {}", which, entry_of(policy.error().code).name)});
  return std::nullopt;
}

void check_witnesses(const Charter& charter, const tlog::Policy& policy, Findings& out) {
  if (policy.logs().empty()) out.push_back({errc::charter_quorum_unreachable, "log: -"});
  const MemberSet held = controlled(charter, policy, policy);
  if (!policy.met_by(held)) return;
  out.push_back({errc::charter_no_independent_witness, member_names(policy, held)});
}

/// PROTOCOL §7: at least two independent mirrors; none of all can be needed, or it had a veto.
void check_mirrors(const Charter& charter, const tlog::Policy& mirrors,
                   const tlog::Policy& log_policy, Findings& out) {
  const MemberSet all = (MemberSet{1} << mirrors.member_count()) - 1;
  const MemberSet held = controlled(charter, mirrors, log_policy);
  std::set<std::string_view> operators;
  for (std::size_t i = 0; i < mirrors.member_count(); ++i) {
    if ((held >> i & 1U) == 0) operators.insert(operator_of(mirrors.member_name(i)));
  }
  if (mirrors.met_by(held) || operators.size() < mirrors_least) {
    out.push_back({errc::charter_no_independent_mirror, member_names(mirrors, all & ~held)});
    return;
  }
  for (std::size_t i = 0; i < mirrors.member_count(); ++i) {
    if (mirrors.met_by(all & ~(MemberSet{1} << i))) continue;
    out.push_back({errc::charter_no_independent_mirror, std::string(mirrors.member_name(i))});
  }
}

/// The rules about the log, its witnesses and its mirrors.
void check_log(const Charter& charter, Findings& out) {
  const auto log = readable(charter.log_policy, "log", out);
  const auto mirrors = readable(charter.mirror_policy, "mirrors", out);
  if (log) check_witnesses(charter, *log, out);
  if (log && mirrors) check_mirrors(charter, *mirrors, *log, out);
}

std::string signers_or_none(const Charter& charter, MemberSet signers) {
  return signers == 0 ? "none" : names_of(charter, signers);
}

/// PROTOCOL §4.4: what was not fetched in one round is fetched in the next before grace ends.
void check_round(const Bounds& b, Findings& out) {
  const Millis two = b.renewal + b.renewal;
  const Millis life = b.licence_longest + b.grace;
  if (two < life) return;
  out.push_back({errc::charter_round_missed,
                 fmt::format("2R = {} >= V+G = {}", to_words(two), to_words(life))});
}

/// Whoever can suspend can resume: every smallest set of signers fills the other quorum, too.
void check_resume(const Charter& charter, Findings& out) {
  const auto resume = quorum_of(charter, OrderKind::resume);
  if (!resume) return;
  const auto sets = minimal_signers(charter, OrderKind::suspend);
  const auto stuck =
      std::ranges::find_if(sets, [&](MemberSet set) { return !resume->met_by(set); });
  if (stuck == sets.end()) return;
  out.push_back(
      {errc::charter_resume, kind_detail(OrderKind::suspend, signers_or_none(charter, *stuck))});
}

/// PROTOCOL §2: the owner and one more party release a chip.
void check_release(const Charter& charter, Findings& out) {
  MemberSet owner = 0;
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    if (charter.parties[i].role == Role::owner) owner |= one_member(i);
  }
  for (const MemberSet set : minimal_signers(charter, OrderKind::release)) {
    if (std::popcount(set) > 1 && (set & owner) != 0) continue;
    out.push_back(
        {errc::charter_release, kind_detail(OrderKind::release, signers_or_none(charter, set))});
  }
}

/// A charter that ended before its own notice was over could never be renewed.
void check_sunset(const Charter& charter, UnixMillis from, Findings& out) {
  const UnixMillis sunset = charter.silence.sunset;
  if (sunset > from + charter.bounds.notice) return;
  out.push_back({errc::charter_sunset, to_rfc3339(sunset)});
}

/// The rules that single parties and helpers could break, each said once.
void add_broken(const std::vector<Effect>& effects, Findings& out) {
  for (const Effect& effect : effects) {
    if (effect.breaks) add_new(*effect.breaks, out);
  }
}

/// The rules that the second edition adds to those of the first.
void check_second(const Charter& charter, std::optional<UnixMillis> from, Findings& out) {
  if (auto broken = too_few_beacons(charter)) out.push_back(*std::move(broken));
  check_round(charter.bounds, out);
  check_resume(charter, out);
  check_release(charter, out);
  if (from) check_sunset(charter, *from, out);
  for (const Power& power : charter_powers(charter, from)) {
    add_broken(power.silent, out);
    add_broken(power.wrong, out);
  }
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
  check_log(charter, out);
  check_notice(charter.bounds, out);
  if (edition == Edition::first) check_beacons(charter, out);
  check_size(charter, out);
  if (edition >= Edition::second) check_second(charter, from, out);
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
