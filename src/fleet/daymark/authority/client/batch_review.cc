#include "daymark/authority/client/batch_review.h"

#include <fmt/format.h>

#include "daymark/authority/client/chip_list.h"
#include "daymark/authority/client/findings.h"
#include "daymark/authority/client/geofence_review.h"
#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/order/batch.h"
#include "daymark/order/batch_summary.h"
#include "daymark/order/errors.h"

namespace daymark::client {

Outcome<void> visit_leaves(const authority::AuthorityClient& server,
                           const order::BatchContent& batch, const VisitLeaf& visit) {
  order::BatchChecker checker(batch);
  DAYMARK_CHECK(server.each_leaf(batch.root, [&](ByteView encoded) -> Outcome<void> {
    DAYMARK_TRY(const order::Leaf parsed, about(order::parse_leaf(encoded), "leaf"));
    DAYMARK_TRY(const order::Leaf* const leaf, about(checker.add(parsed.chip, encoded), "batch"));
    return visit(*leaf);
  }));
  return about(checker.finish(), "batch");
}

Outcome<void> check_leaves(const authority::AuthorityClient& server, const order::Order& batch,
                           const VisitLeaf& visit) {
  const order::BatchContent content{batch.batch_root, batch.count};
  order::BatchChecker checker(content);
  const authority::AuthorityClient connected = server.keeping_connection();
  EnrolledChips enrolled(connected);
  DAYMARK_CHECK(connected.each_leaf(content.root, [&](ByteView encoded) -> Outcome<void> {
    DAYMARK_TRY(const auto chip, enrolled.next());
    if (!chip) return refuse(errc::batch_stranger, "batch");
    DAYMARK_TRY(const order::Leaf* const leaf, about(checker.add(*chip, encoded), "batch"));
    return visit(*leaf);
  }));
  DAYMARK_TRY(const auto omitted, enrolled.next());
  if (omitted && !are_enrolled_since(connected, content.leaves, batch.issued).value_or(false))
    return refuse(errc::batch_omits, to_hex(omitted->view()));
  return about(checker.finish(), "batch");
}

Outcome<void> DenialCheck::check(const order::Leaf& leaf) {
  if (leaf.kind != order::LeafKind::denial) return {};
  if (authority::needs_no_finding(leaf)) {
    ++without_finding_;
    return {};
  }
  const std::string chip = to_hex(leaf.chip.view());
  if (leaf.finding == Digest{}) return refuse(errc::authority_finding_unknown, chip);
  const std::string hash = to_hex(leaf.finding);
  DAYMARK_TRY(const order::Finding finding, cited_finding(leaf.finding, chip));
  const bool covers_chip = !finding.notice.chip || *finding.notice.chip == leaf.chip;
  if (!covers_chip) return refuse(errc::finding_chip, hash, chip);
  if (!finding.decision.denies) return refuse(errc::finding_dismissed, hash, chip);
  lines_ += fmt::format("{} denied: {}; finding {}: {}; appeal until {}\n", chip,
                        sanitise(leaf.denial_reason), hash, sanitise(finding.notice.rule),
                        to_rfc3339(leaf.appeal_until));
  return {};
}

std::string DenialCheck::summary() const {
  if (without_finding_ == 0) return lines_;
  return lines_ +
         fmt::format("GPUs denied because they sent no renewal request or were released: {}\n",
                     without_finding_);
}

Outcome<order::Finding> DenialCheck::cited_finding(const Digest& hash, const std::string& chip) {
  if (const auto found = verified_.find(hash); found != verified_.end()) return found->second;
  const Outcome<LoggedFinding> logged = fetch_finding(server_, hash, charter_);
  if (logged) return verified_.emplace(hash, logged->finding).first->second;
  if (logged.error().error.code != errc::authority_not_found)
    return std::unexpected(logged.error());
  return refuse(errc::authority_finding_unknown, to_hex(hash), chip);
}

Outcome<std::string> review_batch(const authority::AuthorityClient& server,
                                  const order::Charter& charter, const order::Order& batch,
                                  Language language, const std::string& borders_file) {
  order::BatchSummary terms(language);
  GeofenceReview geofences(server, charter, borders_file);
  DenialCheck denials(server, charter);
  DAYMARK_CHECK(check_leaves(server, batch, [&](const order::Leaf& leaf) {
    const ReviewedGeofence* const geofence = geofences.of(leaf);
    terms.add(leaf, geofence == nullptr ? "" : geofence->label);
    return denials.check(leaf);
  }));
  return terms.text(charter) + geofences.text() + denials.summary();
}

}  // namespace daymark::client
