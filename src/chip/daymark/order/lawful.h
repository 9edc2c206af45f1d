// The one function that decides whether an order is valid (PROTOCOL §2.2).
//
// Validity depends only on the order's signatures, bounds and content, its charter and its log
// time. It does not depend on a clock or on a chip's state. The chip, the authority, monitors,
// signers and bundle verifiers all call this function, so that they always agree.
#pragma once

#include <algorithm>

#include "daymark/order/charter.h"
#include "daymark/order/order.h"
#include "daymark/tlog/proof.h"

namespace daymark::order {

/// Scratch memory for verifying an order and its proof. The caller provides it to keep the chip's
/// stack small. The result points only into `order`, so the other fields may be reused.
// NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): arenas begin without content
struct ProofScratch {
  SignedOrder order;
  PolicySpace policy;  ///< the quorum of the kind, the witnesses, the mirrors
  /// Holds the proof first, and then the content or the charter in it.
  Arena<std::max(
      {sizeof(Charter), sizeof(tlog::OpenedProof), sizeof(ScopeContent), sizeof(ProgramList)})>
      rest;
};

/// When an order entered the log. A proof gives the exact time, but a reader of checkpoints knows
/// only an interval. A rule about time then fails only if it fails for the whole interval.
struct LoggedSpan {
  UnixMillis earliest;
  UnixMillis latest;
};

/// The salt and content that an order commits to and encrypts.
struct Disclosed {
  Digest salt{};
  ByteView content;
};

/// What an unprovisioned chip trusts instead of a charter.
struct EnrolTrust {
  crypto::PublicKey maker;  ///< burnt in at manufacture
  crypto::PublicKey chip;
  Digest nonce{};  ///< drawn by this chip for this enrolment
};

/// An order and the context in which it is checked.
struct OrderCase {
  const SignedOrder* order = nullptr;  ///< not null
  const Charter* charter = nullptr;    ///< not null: the one that it names
  LoggedSpan logged;
  /// If this is null, the content is encrypted for others, and the content rules are skipped.
  const Disclosed* disclosed = nullptr;
  /// What the enrolling chip trusts. If it is null, the charter's maker and the chip that the order
  /// names are used.
  const EnrolTrust* enrolling = nullptr;
  /// Signatures are still being collected. Each must be valid, but the quorum is not required.
  bool unfinished = false;
};

struct Lawful {
  tlog::MemberSet signers = 0;  ///< bit i: party i of the charter
  UnixMillis binds_at;          ///< assuming it was logged at the end of the interval
};

/// Errors: errc::order_*, errc::cose_*, errc::policy_*, errc::charter_*: the first rule that
/// failed.
[[nodiscard]] Result<Lawful> check_lawful(const OrderCase& what, PolicySpace& policy,
                                          decltype(ProofScratch::rest)& rest);

/// When an order that was logged at this time takes effect (PROTOCOL §2.6). A restriction waits for
/// the notice period. That starts at the later of the issue and log times, so that a witness's slow
/// clock cannot shorten it.
[[nodiscard]] UnixMillis binding_time(const Order& order, const Bounds& bounds,
                                      UnixMillis logged_at);

}  // namespace daymark::order
