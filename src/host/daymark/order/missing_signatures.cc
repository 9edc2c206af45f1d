#include "daymark/order/missing_signatures.h"

#include <algorithm>
#include <bit>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order {

namespace {

std::string party_names(const Charter& charter, tlog::MemberSet parties) {
  std::vector<std::string_view> names;
  for (tlog::MemberSet left = parties; left != 0; left &= left - 1)
    names.push_back(charter.parties.at(static_cast<std::size_t>(std::countr_zero(left))).name);
  return fmt::to_string(fmt::join(names, ", "));
}

std::size_t binomial(int n, int k) {
  std::size_t out = 1;
  for (int i = 0; i < k; ++i)
    out = out * static_cast<std::size_t>(n - i) / static_cast<std::size_t>(i + 1);
  return out;
}

/// "2 of a, b, c" for a simple threshold, and otherwise every sufficient set.
std::string quorum_words(const Charter& charter, OrderKind kind,
                         const std::vector<tlog::MemberSet>& sets) {
  tlog::MemberSet all = 0;
  for (const tlog::MemberSet set : sets)
    all |= set;
  const int needed = std::popcount(sets.front());
  const bool is_threshold = sets.size() > 1 && std::popcount(sets.back()) == needed &&
                            sets.size() == binomial(std::popcount(all), needed);
  if (is_threshold) return fmt::format("{} of {}", needed, party_names(charter, all));
  return "the signatures of " + internal::sets_text(charter, kind, Language::english);
}

std::string signed_words(const Charter& charter, tlog::MemberSet signers) {
  if (signers == 0) return "nobody has signed";
  return fmt::format("only {} {} signed", party_names(charter, signers),
                     std::has_single_bit(signers) ? "has" : "have");
}

}  // namespace

std::string missing_signatures(const Charter& charter, OrderKind kind, tlog::MemberSet signers) {
  const std::vector<tlog::MemberSet> sets = minimal_signers(charter, kind);
  const auto has_signed = [&](tlog::MemberSet set) { return (set & signers) == set; };
  if (sets.empty() || std::ranges::any_of(sets, has_signed)) return {};
  const std::string noun =
      kind == OrderKind::suspend ? "suspension" : fmt::format("{} order", name_of(kind));
  return fmt::format("This {} needs {}; {}. Add a signature with `daymark order sign`.", noun,
                     quorum_words(charter, kind, sets), signed_words(charter, signers));
}

}  // namespace daymark::order
