// A typed client of the authority's HTTP interface, for agents and the command line.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/protocol/admission.h"
#include "daymark/authority/protocol/answers.h"
#include "daymark/authority/protocol/helper.h"
#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/net/http/http_client.h"

namespace daymark::authority {

/// Takes one item of a walk; an error ends it.
using TakeBytes = std::function<Outcome<void>(ByteView item)>;

/// The body of a response with status 200. Errors: errc::authority_not_found and
/// errc::authority_refused with the authority's sentence; errc::net_* for a proxy's web page.
[[nodiscard]] Outcome<std::string> checked_body(net::HttpResponse response, const std::string& url);

/// What the agent of one chip asks of an authority: AuthorityClient, or a test's own.
class ChipServices {
 public:
  virtual ~ChipServices() = default;

  /// Orders after these positions of the two streams, in the order of the log.
  [[nodiscard]] virtual Outcome<std::vector<governor::OrderParts>> feed(
      const ChipId& chip, std::uint64_t fleet_seq, std::uint64_t own_seq) const = 0;

  /// What counts for a chip that holds this charter, whatever it took before, in the order of the
  /// log. By default all that the feed has.
  [[nodiscard]] virtual Outcome<std::vector<governor::OrderParts>> orders_for(
      const ChipId& chip, const Digest& /*charter*/) const {
    return feed(chip, 0, 0);
  }

  /// Against one order, oldest first.
  [[nodiscard]] virtual Outcome<std::vector<AppealParts>> appeals(const Digest& order) const = 0;
  /// None where the chip has no leaf yet.
  [[nodiscard]] virtual Outcome<std::optional<governor::LeafParts>> leaf(
      const ChipId& chip) const = 0;
  [[nodiscard]] virtual Outcome<void> post_renewal(ByteView request) const = 0;
  [[nodiscard]] virtual Outcome<void> post_receipt(ByteView receipt) const = 0;
  /// The JSON answer: whether the attestation agrees with the log.
  [[nodiscard]] virtual Outcome<std::string> post_attestation(ByteView attestation) const = 0;
  [[nodiscard]] virtual Outcome<void> post_ranging(
      const ChipId& chip, const std::vector<std::vector<Byte>>& receipts) const = 0;
};

/// One authority. Nothing it answers is trusted: chips and verifiers check for themselves.
/// Errors: those of net/http/http_client.h; errc::authority_refused with the authority's own
/// sentence as detail; errc::cbor_* where an answer is malformed. Safe from several threads.
class AuthorityClient final : public ChipServices {
 public:
  /// Without access only the public routes answer.
  explicit AuthorityClient(std::string url, net::HttpAccess access = {})
      : url_(std::move(url)), access_(std::move(access)) {}

  [[nodiscard]] const std::string& url() const { return url_; }

  /// A copy for a series of requests. They take turns on one connection.
  [[nodiscard]] AuthorityClient keeping_connection() const;
  /// Ends such a series. The next request connects again.
  void close_connection() const;

  /// The hash of this client's credential; none where it has none.
  [[nodiscard]] std::optional<Digest> credential_hash() const;

  [[nodiscard]] Outcome<std::vector<Byte>> charter() const;
  /// The JSON answer of POST /orders.
  [[nodiscard]] Outcome<std::string> submit(ByteView order_file) const;
  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> feed(
      const ChipId& chip, std::uint64_t fleet_seq, std::uint64_t own_seq) const override;
  /// The whole feed, where an authority of the first edition knows no such question.
  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> orders_for(
      const ChipId& chip, const Digest& charter) const override;
  [[nodiscard]] Outcome<std::vector<AppealParts>> appeals(const Digest& order) const override;
  /// The JSON answer of POST /appeals.
  [[nodiscard]] Outcome<std::string> submit_appeal(ByteView envelope) const;
  /// The JSON answer of POST /chips.
  [[nodiscard]] Outcome<std::string> take_in(const Handover& handover) const;
  /// The JSON answer of POST /findings.
  [[nodiscard]] Outcome<std::string> submit_finding(ByteView file) const;
  /// Nothing in it is verified. Errors: errc::authority_not_found where it is not on record.
  [[nodiscard]] Outcome<FindingParts> finding(const Digest& hash) const;
  [[nodiscard]] Outcome<governor::OrderParts> message(const std::string& order_hash) const;
  /// The same for an order that this chip has taken, which the chip's own host may read.
  [[nodiscard]] Outcome<governor::OrderParts> message(const Digest& order,
                                                      const ChipId& chip) const;
  [[nodiscard]] Outcome<std::optional<governor::LeafParts>> leaf(const ChipId& chip) const override;
  /// The leaf with this licence id, also while a newer one is on its way.
  [[nodiscard]] Outcome<governor::LeafParts> leaf(const ChipId& chip, std::uint64_t licence) const;
  [[nodiscard]] Outcome<DraftedBatch> draft_batch(const std::string& terms_json) const;

  /// The batch that waits for signatures, if one does.
  [[nodiscard]] Outcome<std::optional<DraftedBatch>> open_draft() const;
  /// Hands in the open draft with more signatures. The JSON answer.
  [[nodiscard]] Outcome<std::string> sign_draft(ByteView order_file) const;

  /// Spends the token that is this client's credential: from now on the credential with this hash
  /// is an agent's.
  [[nodiscard]] Outcome<void> join(const Digest& credential_hash) const;
  /// As `join`, but a token that invites a witness or beacon is refused, and not spent.
  [[nodiscard]] Outcome<void> join_as_host(const Digest& credential_hash) const;
  /// The chips that wait to be enrolled.
  [[nodiscard]] Outcome<std::vector<Admission>> admissions() const;
  /// Whether the chip is enrolled now.
  [[nodiscard]] Outcome<bool> post_admission(const Admission& admission) const;
  /// The same for at most `admission_group_max` chips, which are enrolled in one round.
  [[nodiscard]] Outcome<std::vector<Outcome<bool>>> post_admissions(
      std::span<const Admission> admissions) const;
  /// Witnesses and beacons that said where they are; each verified by its key.
  [[nodiscard]] Outcome<std::vector<Helper>> helpers() const;
  [[nodiscard]] Outcome<void> post_helper(ByteView message) const;
  /// Those whose token named what they offer; none from an authority of an earlier release.
  [[nodiscard]] Outcome<std::vector<Helper>> invited_helpers() const;
  /// Removes the request of a "chip" by its id, or of a "helper" by its key. The id of the
  /// credential that brought it, if that is known.
  [[nodiscard]] Outcome<std::string> decline(std::string_view kind, ByteView name) const;

  [[nodiscard]] Outcome<void> post_renewal(ByteView request) const override;
  /// A site's relay hands in what many chips signed; one verdict for each. Errors: as above,
  /// errc::cbor_*.
  [[nodiscard]] Outcome<std::vector<Result<Digest>>> post_renewals(
      std::span<const ByteView> requests) const;
  [[nodiscard]] Outcome<void> post_receipt(ByteView receipt) const override;
  [[nodiscard]] Outcome<std::string> post_attestation(ByteView attestation) const override;
  [[nodiscard]] Outcome<void> post_ranging(
      const ChipId& chip, const std::vector<std::vector<Byte>>& receipts) const override;
  [[nodiscard]] Outcome<void> post_verdict(const std::string& json) const;

  /// Calls `take` with each leaf of a batch in the order of the slots, page by page; its first
  /// error ends the walk and is returned. Errors: as above, errc::authority_list_endless.
  [[nodiscard]] Outcome<void> each_leaf(const Digest& root, const TakeBytes& take) const;

  /// One page of a list; `cursor` is empty for the first.
  [[nodiscard]] Outcome<ListAnswer> list_page(const std::string& path,
                                              const std::string& cursor) const;
  /// Every item of a list, page by page, as one document: {"items":[…]}. Errors: as above,
  /// errc::authority_list_endless where its pages don't lead on.
  [[nodiscard]] Outcome<std::string> list(const std::string& path) const;

  /// Any route as text or bytes: "/chips", "/checkpoint"…
  [[nodiscard]] Outcome<std::string> get(const std::string& path) const;
  /// Posts a body of this media type to any route, and returns the body of the answer.
  [[nodiscard]] Outcome<std::string> post(const std::string& path, ByteView body,
                                          std::string_view type,
                                          const net::HttpLimits& limits = {}) const;

  /// Sends a request, repeats it after a temporary failure (net/http/retry.h), and returns the
  /// response whatever its status.
  [[nodiscard]] Outcome<net::HttpResponse> exchange(std::string_view method,
                                                    const std::string& path,
                                                    const net::HttpContent& content,
                                                    const net::HttpLimits& limits) const;

  /// The credential that this client presents, and how it verifies the server.
  [[nodiscard]] const net::HttpAccess& access() const { return access_; }

 private:
  struct KeptConnection;

  [[nodiscard]] Outcome<std::string> send(std::string_view method, const std::string& path,
                                          const net::HttpContent& content,
                                          const net::HttpLimits& limits) const;

  std::string url_;
  net::HttpAccess access_;
  std::shared_ptr<KeptConnection> kept_;
};

}  // namespace daymark::authority
