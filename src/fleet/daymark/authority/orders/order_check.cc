#include "daymark/authority/orders/order_check.h"

#include "daymark/base/hex.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/judge.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/errors.h"
#include "daymark/order/missing_signatures.h"
#include "daymark/order/named.h"

namespace daymark::authority {

namespace {

/// Leaves in memory at once.
constexpr std::uint64_t leaves_at_once = 1024;

Outcome<void> check_leaf(const order::Leaf& leaf, const order::Charter& charter, UnixMillis now) {
  if (leaf.kind == order::LeafKind::denial) return {};
  const std::string chip = to_hex(leaf.chip.view());
  DAYMARK_CHECK(about(governor::check_licence(leaf, charter.bounds, now), chip));
  return leaf.not_after > now ? Outcome<void>{} : refuse(errc::gov_leaf_over, chip);
}

std::unexpected<Failure> too_few_signatures(const ParsedFile& parsed,
                                            const order::Charter& charter) {
  const tlog::MemberSet signers = order::verify_signatures(parsed.file, charter).value_or(0);
  return refuse(errc::order_quorum, "",
                order::missing_signatures(charter, parsed.order.kind, signers));
}

}  // namespace

Outcome<order::Lawful> judge(const ParsedFile& parsed, const order::Charter& charter,
                             UnixMillis logged_at) {
  if (parsed.file.signatures.empty()) return too_few_signatures(parsed, charter);
  DAYMARK_TRY(const std::vector<Byte> envelope, about(order::envelope_of(parsed.file), "order"));
  const auto scratch = std::make_unique<order::ProofScratch>();
  DAYMARK_CHECK(about(order::parse_signed_order_into(envelope, scratch->order), "order"));
  const order::Disclosed disclosed{parsed.file.salt, parsed.file.content};
  const order::OrderCase what{.order = &scratch->order,
                              .charter = &charter,
                              .logged = {logged_at, logged_at},
                              .disclosed = &disclosed};
  const Result<order::Lawful> lawful = order::check_lawful(what, scratch->policy, scratch->rest);
  if (!lawful && lawful.error().code == errc::order_quorum)
    return too_few_signatures(parsed, charter);
  return about(lawful, "order");
}

Outcome<void> check_next_charter(const ParsedFile& parsed) {
  DAYMARK_TRY(const ByteView encoded,
              about(order::named_charter(parsed.order.kind, parsed.file.content), "order"));
  if (encoded.empty()) return {};
  DAYMARK_TRY(const order::Charter next, about(order::parse_charter(encoded), "charter"));
  const std::vector<order::CharterFinding> findings = order::check_charter(next);
  if (findings.empty()) return {};
  return refuse(findings.front().rule, "charter", findings.front().detail);
}

Outcome<void> check_leaves(LeafArchive& archive, const Digest& root, const order::Charter& charter,
                           UnixMillis now) {
  const auto leaf = std::make_unique<order::Leaf>();
  Page page{.after = 0, .limit = leaves_at_once};
  while (true) {
    DAYMARK_TRY(const LeafList leaves, archive.page(root, page));
    if (leaves.empty()) return {};
    for (const std::vector<Byte>& encoded : leaves) {
      DAYMARK_CHECK(about(order::parse_leaf_into(encoded, *leaf), "leaf"));
      DAYMARK_CHECK(check_leaf(*leaf, charter, now));
    }
    page.after += leaves.size();
  }
}

}  // namespace daymark::authority
