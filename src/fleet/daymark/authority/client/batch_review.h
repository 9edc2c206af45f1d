// Reviews the leaves of a licence batch before it is signed. Leaves are streamed, so memory use
// does not grow with the size of the fleet.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/base/error_table.h"
#include "daymark/order/finding.h"
#include "daymark/order/leaf.h"
#include "daymark/order/order.h"

namespace daymark::client {

/// Returning an error stops the iteration.
using VisitLeaf = std::function<Outcome<void>(const order::Leaf& leaf)>;

/// Visits every leaf and checks that the leaves are those that the order commits to. Errors:
/// errc::tlog_root for a wrong root or count; those of parse_leaf and of the client.
[[nodiscard]] Outcome<void> visit_leaves(const authority::AuthorityClient& server,
                                         const order::BatchContent& batch, const VisitLeaf& visit);

/// Like visit_leaves, and also checks that there is one leaf for each enrolled chip, in slot order,
/// as a signer must (PROTOCOL §3.2). Chips whose enrolment was issued after the batch are left
/// to the next one. Further errors: errc::batch_omits, errc::batch_stranger.
[[nodiscard]] Outcome<void> check_leaves(const authority::AuthorityClient& server,
                                         const order::Order& batch, const VisitLeaf& visit);

/// Checks the denials in a batch, one leaf at a time (PROTOCOL §4.3). A finding that several leaves
/// cite is fetched and verified once. The referenced objects must outlive it.
class DenialCheck {
 public:
  DenialCheck(const authority::AuthorityClient& server, const order::Charter& charter)
      : server_(server), charter_(charter) {}

  /// A licence passes. So does the denial of a chip that sent no request or was released. Any other
  /// denial must cite a logged finding against that chip or the fleet. Errors:
  /// errc::authority_finding_unknown, errc::finding_chip, errc::finding_dismissed, those of
  /// fetch_finding.
  [[nodiscard]] Outcome<void> check(const order::Leaf& leaf);

  /// One line for each denial that cites a finding, and one with the number of other denials.
  [[nodiscard]] std::string summary() const;

 private:
  [[nodiscard]] Outcome<order::Finding> cited_finding(const Digest& hash, const std::string& chip);

  const authority::AuthorityClient& server_;
  const order::Charter& charter_;
  std::map<Digest, order::Finding> verified_;
  std::string lines_;
  std::uint64_t without_finding_ = 0;
};

/// Runs check_leaves and DenialCheck, and returns the terms of the licences, their geofences and
/// the denials, for a signer to read. `borders_file` is as for GeofenceReview. Errors: those of
/// both.
[[nodiscard]] Outcome<std::string> review_batch(const authority::AuthorityClient& server,
                                                const order::Charter& charter,
                                                const order::Order& batch, Language language,
                                                const std::string& borders_file = {});

}  // namespace daymark::client
