// Drafts an unsigned order, using the charter and the sequence numbers that an authority reports.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/base/random.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/order_file.h"

namespace daymark::client {

struct FirmwareRelease {
  Digest image{};  ///< SHA-256 of the image.
  std::uint64_t version = 0;
  std::string commit;
  std::array<std::vector<Byte>, 2> attestations;  ///< Build attestations by two parties.
};

/// Describes any order except an enrolment or a batch of licences. Fields that do not apply to the
/// kind of order are ignored.
struct OrderRequest {
  order::OrderKind kind = order::OrderKind::suspend;
  std::vector<ChipId> chips;  ///< Empty means the whole fleet.
  std::string reason;
  /// How long the order may take to reach the log. The default is two hours.
  std::optional<Millis> expires;
  UnixMillis not_before;
  std::optional<Millis> duration;  ///< The length of a suspension.
  /// Starts a suspension one notice period after the order expires, so that it lasts for the full
  /// `duration` however late the last signature arrives.
  bool fixed_start = false;
  std::optional<Digest> appeal;  ///< Confirms the suspension that this appeal is against.
  bool ends_denials = false;     ///< Makes a resume a restoration, which lifts no suspension.
  /// The end of a policy. The default is 90 days after it takes effect.
  std::optional<UnixMillis> until;
  std::vector<order::Program> programs;  ///< The programs that a policy approves.
  FirmwareRelease firmware;
  std::vector<Byte> new_charter;        ///< For an amendment or a transfer.
  crypto::Signer* new_owner = nullptr;  ///< Consents to a transfer, and is required for one.
};

/// Returns an order that passes order::check_order. It is dated after every order that the
/// authority knows, because the latest order of a kind wins. Errors: errc::usage_wrong with the
/// command-line option as its subject; those of the client, order::draft_order and check_order.
[[nodiscard]] Outcome<order::OrderFile> draft_order(const authority::AuthorityClient& server,
                                                    const OrderRequest& request, UnixMillis now,
                                                    Random& random);

/// `now` in whole seconds, or the second after the newest order or finding that the authority knows
/// if that is later. Errors: those of the client.
[[nodiscard]] Outcome<UnixMillis> next_issue_time(const authority::AuthorityClient& server,
                                                  UnixMillis now);

/// Drafts a `resume` order without the authority (PROTOCOL §2.7). It does not continue the streams
/// of orders, so a first-edition firmware image rejects it. Errors: errc::usage_wrong for any other
/// kind; those of order::draft_order and check_order.
[[nodiscard]] Outcome<order::OrderFile> draft_offline(const order::Charter& charter,
                                                      const OrderRequest& request, UnixMillis now,
                                                      Random& random);

}  // namespace daymark::client
