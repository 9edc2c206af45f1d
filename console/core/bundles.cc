// Makes and verifies bundles. Signature and inclusion checks are exposed for third-party test
// vectors.
#include "question.h"

#include "daymark/base/hex.h"
#include "daymark/bundle/builder.h"
#include "daymark/bundle/verify.h"
#include "daymark/order/errors.h"

namespace daymark::console {

namespace {

std::vector<Byte> owned(ByteView bytes) {
  return {bytes.begin(), bytes.end()};
}

/// Null, or the answer of GET /leaves: [batch, leaf, index, path].
Outcome<void> add_leaf(Question& question, bundle::Builder& builder) {
  if (question.in.next_is_null()) return {};
  DAYMARK_CHECK(question.in.enter_array_of(4));
  DAYMARK_TRY(const ByteView message, question.in.read_item());
  DAYMARK_TRY(const governor::OrderParts batch, bundle::parse_order_part(message));
  DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(batch.envelope));
  DAYMARK_TRY(const ByteView leaf, question.bytes());
  DAYMARK_TRY(const std::uint64_t index, question.in.read_unsigned());
  DAYMARK_TRY(std::vector<Digest> path, question.digests());
  return builder.add_leaf(batch, {owned(leaf), {index}, {read.order.count}, std::move(path)});
}

}  // namespace

Outcome<Json> verify_bundle(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const ByteView bytes, question.bytes());
  std::optional<Digest> trust;
  if (!question.in.next_is_null()) {
    DAYMARK_TRY(trust, question.digest());
  }
  return Json(bundle::to_json(bundle::verify_bundle(bytes, trust), question.language));
}

Outcome<Json> make_bundle(Session& session, Question& question) {
  if (session.succession.empty()) return refuse(errc::order_charter, "bundle");
  DAYMARK_TRY(auto builder, bundle::Builder::begin(owned(session.succession.front()->encoded)));
  DAYMARK_TRY(const ByteView attestation, question.bytes());
  DAYMARK_TRY(const auto orders, question.byte_strings());
  DAYMARK_TRY(const auto receipts, question.byte_strings());
  DAYMARK_TRY(const auto rangings, question.byte_strings());
  builder.add_attestation(owned(attestation));
  for (const ByteView message : orders) {
    DAYMARK_TRY(const governor::OrderParts order, bundle::parse_order_part(message));
    DAYMARK_CHECK(builder.add_order(order));
  }
  for (const ByteView receipt : receipts)
    builder.add_receipt(owned(receipt));
  for (const ByteView ranging : rangings)
    builder.add_ranging(owned(ranging));
  DAYMARK_CHECK(add_leaf(question, builder));
  DAYMARK_TRY(const auto parts, std::move(builder).finish());
  return Json(to_hex(bundle::print_bundle(parts)));
}

Outcome<Json> verify_signature(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const Digest key, question.digest());
  DAYMARK_TRY(const ByteView message, question.bytes());
  DAYMARK_TRY(const auto signature, question.in.read_array_of_bytes<sizeof(crypto::Signature)>());
  DAYMARK_CHECK(crypto::ed25519_verify({key}, message, {signature}));
  return Json();
}

Outcome<Json> verify_inclusion(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const Digest leaf, question.digest());
  DAYMARK_TRY(const std::uint64_t index, question.in.read_unsigned());
  DAYMARK_TRY(const std::uint64_t size, question.in.read_unsigned());
  DAYMARK_TRY(const auto path, question.digests());
  DAYMARK_TRY(const Digest root, question.digest());
  DAYMARK_CHECK(tlog::verify_inclusion(leaf, {index}, {size}, path, root));
  return Json();
}

}  // namespace daymark::console
