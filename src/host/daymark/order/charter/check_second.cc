// The rules that the second edition adds, and what both editions share.
#include <algorithm>
#include <bit>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/order/charter/check_internal.h"
#include "daymark/order/charter/powers.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"

namespace daymark::order::internal {

namespace {

using tlog::MemberSet;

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

}  // namespace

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

}  // namespace daymark::order::internal
