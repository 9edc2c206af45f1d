// The rules for an order's content, which check_lawful applies last.
#pragma once

#include "daymark/order/lawful.h"

namespace daymark::order::internal {

/// The input of the content rules. `what.disclosed` is not null.
struct ContentCase {
  const OrderCase& what;
  const Lawful& lawful;
  PolicySpace& policy;
  decltype(ProofScratch::rest)& rest;

  [[nodiscard]] const Order& order() const { return what.order->order; }

  [[nodiscard]] const Charter& charter() const { return *what.charter; }

  [[nodiscard]] ByteView content() const { return what.disclosed->content; }
};

/// The rules of the order's kind.
/// Errors: errc::order_content, errc::order_attestation, errc::order_successor,
/// errc::order_consent, errc::charter_*, those of check_enrol.
[[nodiscard, gnu::noinline]] Result<void> check_content(const ContentCase& context);

/// Enrolment: the maker's voucher names chip and owner; the owner consents to this charter; the
/// chip answered its nonce (PROTOCOL §2, enrol). Errors: errc::order_voucher, errc::order_consent,
/// errc::order_answer.
[[nodiscard, gnu::noinline]] Result<void> check_enrol(const ContentCase& context);

/// Verifies every signature. Errors: errc::order_signer_*, errc::cose_signature.
[[nodiscard]] Result<tlog::MemberSet> signers_of(const cbor::Sign& envelope,
                                                 std::string_view purpose, const Charter& charter);

/// PROTOCOL §1.2: whatever the charter says, an order is refused if one of its signers meets the
/// quorum alone, however many others have signed. Errors: errc::order_one_party.
[[nodiscard]] Result<void> check_parties(const tlog::Policy& quorum, tlog::MemberSet signers);

[[nodiscard]] bool owner_signed(const Charter& charter, tlog::MemberSet signers);

/// A COSE_Sign1 inside an order's content. Any failure to verify it is reported as `otherwise` in
/// `field`.
struct Statement {
  ByteView message;
  std::string_view purpose;
  Errc otherwise;
  FieldId field;
};

[[nodiscard]] Result<ByteView> open_statement(const Statement& statement,
                                              const crypto::PublicKey& key);

/// Accepts the party's key or its spare key.
[[nodiscard]] Result<ByteView> open_statement(const Statement& statement, const Party& party);

/// The payload [chip key, charter hash, nonce] of a consent.
struct Consent {
  crypto::PublicKey chip;
  Digest charter{};
  Digest nonce{};
};

/// A consent by the owner's key or spare. Errors: errc::order_consent.
[[nodiscard]] Result<Consent> open_consent(ByteView message, const Party& owner);

}  // namespace daymark::order::internal
