#include "daymark/authority/orders/logged_order.h"

#include "daymark/cbor/cose.h"
#include "daymark/cbor/reader.h"
#include "daymark/order/errors.h"
#include "daymark/order/proven.h"
#include "daymark/tlog/proof.h"

namespace daymark::authority {

Outcome<Publication> check_logged(const governor::OrderParts& logged,
                                  const order::Charter& charter) {
  if (logged.proof.empty()) return refuse(errc::order_unlogged, "order");
  const auto scratch = std::make_unique<order::ProofScratch>();
  DAYMARK_TRY(const order::ProvenOrder proven,
              about(order::prove_any(logged.view(), charter, *scratch), "order"));
  DAYMARK_TRY(const tlog::Proof proof, about(tlog::parse_proof(logged.proof), "order"));
  return Publication{.index = proof.index,
                     .proof = logged.proof,
                     .logged_at = proven.logged_at(),
                     .binds_at = proven.binds_at()};
}

Result<crypto::PublicKey> transferred_chip(const order::TransferContent& transfer) {
  DAYMARK_TRY(const cbor::Sign1 consent, cbor::parse_sign1(transfer.consent));
  cbor::Reader reader(consent.payload);
  DAYMARK_CHECK(reader.enter_array_of(3));
  DAYMARK_TRY(const ByteView key, reader.read_bytes(32, 32));
  crypto::PublicKey out;
  copy_bytes(key, out.bytes);
  return out;
}

}  // namespace daymark::authority
