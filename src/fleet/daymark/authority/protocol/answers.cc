#include "daymark/authority/protocol/answers.h"

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/cbor/items.h"
#include "daymark/order/appeal.h"
#include "daymark/order/finding.h"
#include "daymark/order/leaf.h"
#include "daymark/order/order_file.h"

namespace daymark::authority {

namespace {

Result<std::optional<FeedPosition>> read_position(cbor::Reader& reader) {
  if (cbor::skip_null(reader)) return std::optional<FeedPosition>{};
  DAYMARK_CHECK(reader.enter_array_of(2));
  FeedPosition out;
  DAYMARK_TRY(out.fleet_seq, reader.read_unsigned());
  DAYMARK_TRY(out.own_seq, reader.read_unsigned());
  return std::optional(out);
}

}  // namespace

Result<governor::OrderParts> read_order_parts(cbor::Reader& reader) {
  DAYMARK_CHECK(reader.enter_array_of(4));
  governor::OrderParts out;
  DAYMARK_TRY(out.envelope, cbor::read_owned(reader, 1, order::order_size_max));
  DAYMARK_TRY(out.proof, reader.read_text(tlog::proof_size_max));
  DAYMARK_TRY(out.salt, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.content, cbor::read_owned(reader, 0, order::content_size_max));
  return out;
}

void put_order_parts(cbor::Writer& writer, const governor::OrderParts& parts) {
  writer.open_array(4);
  writer.put_bytes(parts.envelope);
  writer.put_text(parts.proof);
  writer.put_bytes(parts.salt);
  writer.put_bytes(parts.content);
}

Result<governor::OrderParts> parse_message_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_TRY(governor::OrderParts out, read_order_parts(reader));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<Handover> parse_handover(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_CHECK(reader.enter_array_of(2));
  Handover out;
  DAYMARK_TRY(out.charter, cbor::read_owned(reader, 1, order::charter_size_max));
  DAYMARK_TRY(out.transfer, read_order_parts(reader));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

std::vector<Byte> print_handover(const Handover& handover) {
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.put_bytes(handover.charter);
    put_order_parts(writer, handover.transfer);
  });
}

Result<std::vector<AppealParts>> parse_appeals_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_TRY(const std::size_t count, reader.enter_array(appeals_max));
  std::vector<AppealParts> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_CHECK(reader.enter_array_of(2));
    DAYMARK_TRY(const ByteView envelope, reader.read_bytes(1, order::appeal_size_max));
    DAYMARK_TRY(const std::string_view proof, reader.read_text(tlog::proof_size_max));
    out.push_back({{envelope.begin(), envelope.end()}, std::string(proof)});
  }
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<FindingParts> parse_finding_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_CHECK(reader.enter_array_of(2));
  DAYMARK_TRY(const ByteView file, reader.read_bytes(1, order::finding_file_size_max));
  DAYMARK_TRY(const std::string_view proof, reader.read_text(tlog::proof_size_max));
  DAYMARK_CHECK(reader.expect_end());
  return FindingParts{{file.begin(), file.end()}, std::string(proof)};
}

Result<FeedAnswer> parse_feed_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_CHECK(reader.enter_array_of(2));
  FeedAnswer out;
  DAYMARK_TRY(out.orders, cbor::read_list(reader, feed_max, read_order_parts));
  DAYMARK_TRY(out.next, read_position(reader));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<governor::LeafParts> parse_leaf_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_CHECK(reader.enter_array_of(4));
  governor::LeafParts out;
  DAYMARK_TRY(out.batch, read_order_parts(reader));
  DAYMARK_TRY(out.leaf, cbor::read_owned(reader, 1, order::leaf_size_max));
  DAYMARK_TRY(out.index.value, reader.read_unsigned());
  DAYMARK_TRY(out.path, cbor::read_list(reader, tlog::path_max, cbor::read_hash));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<DraftedBatch> parse_batch_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_CHECK(reader.enter_array_of(3));
  DraftedBatch out;
  DAYMARK_TRY(out.order_file, cbor::read_owned(reader, 1, order::order_file_size_max));
  DAYMARK_TRY(out.content.root, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.content.leaves, reader.read_unsigned());
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<LeavesAnswer> parse_leaves_answer(ByteView body) {
  cbor::Reader reader(body);
  DAYMARK_CHECK(reader.enter_array_of(2));
  LeavesAnswer out;
  DAYMARK_TRY(out.leaves, read_leaf_list(reader));
  if (!cbor::skip_null(reader)) {
    DAYMARK_TRY(out.next, reader.read_unsigned());
  }
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<ListAnswer> parse_list_answer(const std::string& body) {
  DAYMARK_TRY(const auto document, parse_json(body));
  DAYMARK_TRY(const auto* const items, required_field(document, "items"));
  if (!items->is_array()) return fail(errc::json_malformed);
  ListAnswer out;
  for (const auto& item : *items)
    out.items.push_back(print_json(item));
  DAYMARK_TRY(const auto* const next, required_field(document, "next"));
  if (next->is_null()) return out;
  if (!next->is_string() || next->get<std::string>().empty()) return fail(errc::json_malformed);
  out.next = next->get<std::string>();
  return out;
}

std::string error_sentence(const std::string& body) {
  const auto document = parse_json(body);
  if (!document) return body;
  return required_text_field(json_field(*document, "error"), "text").value_or(body);
}

}  // namespace daymark::authority
