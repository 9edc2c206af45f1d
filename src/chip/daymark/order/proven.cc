#include "daymark/order/proven.h"

#include "daymark/order/errors.h"
#include "daymark/order/load_internal.h"

namespace daymark::order {

namespace {

constexpr bool needs_mirror(OrderKind kind) {
  return kind != OrderKind::license;
}

}  // namespace

Result<tlog::LoggedEntry> internal::verify_in_log(const OrderMessage& message,
                                                  const Charter& charter, bool with_mirrors,
                                                  ProofScratch& scratch) {
  auto& proof = scratch.rest.start<tlog::OpenedProof>();
  DAYMARK_CHECK(tlog::open_proof(message.proof, proof));
  auto& witnesses = scratch.policy.start<tlog::Policy>();
  DAYMARK_CHECK(witnesses.read(charter.log_policy));
  DAYMARK_TRY(const tlog::LoggedEntry entry,
              tlog::verify_witnessed(message.envelope, proof, witnesses));
  if (with_mirrors) {
    auto& mirrors = scratch.policy.start<tlog::Policy>();
    DAYMARK_CHECK(mirrors.read(charter.mirror_policy));
    DAYMARK_CHECK(tlog::verify_mirrored(proof, mirrors));
  }
  return entry;
}

/// The only maker of ProvenOrders.
class Prover {
 public:
  Prover(const OrderMessage& message, const Charter& charter, ProofScratch& scratch)
      : message_(message), charter_(charter), scratch_(scratch) {}

  /// Size and form; fills scratch.order.
  [[nodiscard]] Result<OrderKind> read() {
    if (message_.content.size() > content_size_max) return fail(errc::order_size, field::content);
    if (message_.envelope.size() > order_size_max) return fail(errc::order_size);
    DAYMARK_CHECK(parse_signed_order_into(message_.envelope, *new (&scratch_.order) SignedOrder));
    return order().kind;
  }

  [[nodiscard]] Result<ProvenOrder> prove(const EnrolTrust* enrolling) {
    // Before the log's proof, which another charter's witnesses may have cosigned.
    if (order().charter != charter_.hash) return fail(errc::order_charter, field::charter);
    ProvenOrder out;
    DAYMARK_CHECK(check_logged(out));
    const Disclosed disclosed{message_.salt, message_.content};
    const OrderCase what{&scratch_.order, &charter_, {out.logged_at_, out.logged_at_},
                         &disclosed,      enrolling, false};
    DAYMARK_TRY(const Lawful lawful, check_lawful(what, scratch_.policy, scratch_.rest));
    out.signers_ = lawful.signers;
    out.binds_at_ = lawful.binds_at;
    const bool unlogged = message_.proof.empty() && !charter_.binds_unlogged(order().kind);
    if (unlogged) return fail(errc::order_unlogged);
    out.order_ = &order();
    out.content_ = message_.content;
    return out;
  }

 private:
  [[nodiscard]] const Order& order() const { return scratch_.order.order; }

  [[nodiscard]] Result<void> check_logged(ProvenOrder& out) {
    if (message_.proof.empty()) {
      out.logged_at_ = order().issued;
      return ok();
    }
    DAYMARK_TRY(const tlog::LoggedEntry entry,
                internal::verify_in_log(message_, charter_, needs_mirror(order().kind), scratch_));
    out.logged_at_ = entry.logged_at();
    out.checkpoint_ = entry.head();
    return ok();
  }

  const OrderMessage& message_;
  const Charter& charter_;
  ProofScratch& scratch_;
};

Result<ProvenOrder> prove_order(const OrderMessage& message, const Charter& charter,
                                ProofScratch& scratch) {
  Prover prover(message, charter, scratch);
  DAYMARK_TRY(const OrderKind kind, prover.read());
  // An enrolment rests on the maker's voucher, so it has its own door.
  if (kind == OrderKind::enrol) return fail(errc::order_kind, field::kind);
  return prover.prove(nullptr);
}

Result<ProvenOrder> prove_enrol(const OrderMessage& message, const Charter& charter,
                                const EnrolTrust& trust, ProofScratch& scratch) {
  Prover prover(message, charter, scratch);
  DAYMARK_TRY(const OrderKind kind, prover.read());
  if (kind != OrderKind::enrol) return fail(errc::order_kind, field::kind);
  return prover.prove(&trust);
}

Result<ProvenOrder> prove_any(const OrderMessage& message, const Charter& charter,
                              ProofScratch& scratch) {
  Prover prover(message, charter, scratch);
  DAYMARK_CHECK(prover.read());
  return prover.prove(nullptr);
}

}  // namespace daymark::order
