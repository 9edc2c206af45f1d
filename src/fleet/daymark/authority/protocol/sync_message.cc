#include "daymark/authority/protocol/sync_message.h"

#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/order/appeal.h"
#include "daymark/order/leaf.h"

namespace daymark::authority::sync {

namespace {

using cbor::Reader;
using cbor::Writer;

void put_code(Writer& writer, Errc code) {
  writer.put_unsigned(static_cast<std::uint16_t>(code));
}

Result<Errc> read_code(Reader& reader) {
  return cbor::read_as<Errc>(reader, UINT16_MAX);
}

Result<std::size_t> read_order_index(std::size_t orders, Reader& reader) {
  DAYMARK_TRY(const std::uint64_t index, reader.read_unsigned());
  if (index >= orders) return fail(errc::cbor_range, no_field, reader.offset());
  return index;
}

void put_subscription(Writer& writer, const Subscription& one) {
  writer.open_array(5);
  writer.put_bytes(one.chip.view());
  writer.put_bytes(one.charter);
  writer.put_bytes(one.orders);
  writer.put_bytes(one.request);
  writer.put_unsigned(one.batch);
}

Result<Subscription> read_subscription(Reader& reader) {
  Subscription out;
  DAYMARK_CHECK(reader.enter_array_of(5));
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.charter, cbor::read_hash(reader));
  DAYMARK_TRY(out.orders, reader.read_array_of_bytes<sizeof(Tag)>());
  DAYMARK_TRY(out.request, cbor::read_hash(reader));
  DAYMARK_TRY(out.batch, reader.read_unsigned());
  return out;
}

void put_statement(Writer& writer, const Statement& one) {
  writer.open_array(3);
  writer.put_unsigned(static_cast<std::uint8_t>(one.kind));
  writer.put_bytes(one.chip.view());
  writer.put_bytes(one.body);
}

Result<Statement> read_statement(Reader& reader) {
  Statement out;
  DAYMARK_CHECK(reader.enter_array_of(3));
  DAYMARK_TRY(out.kind, cbor::read_as<Kind>(reader, UINT8_MAX));
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.body, cbor::read_owned(reader, 0, request_bytes_max));
  return out;
}

void put_item_verdict(Writer& writer, const Verdict& one) {
  writer.open_array(2);
  put_code(writer, one.error);
  put_code(writer, one.finding);
}

Result<Verdict> read_item_verdict(Reader& reader) {
  Verdict out;
  DAYMARK_CHECK(reader.enter_array_of(2));
  DAYMARK_TRY(out.error, read_code(reader));
  DAYMARK_TRY(out.finding, read_code(reader));
  return out;
}

void put_order_news(Writer& writer, const OrderNews& one) {
  writer.open_array(4);
  writer.put_bytes(one.chip.view());
  writer.put_bytes(one.tag);
  put_code(writer, one.error);
  cbor::put_list(writer, one.orders, &Writer::put_unsigned);
}

Result<OrderNews> read_order_news(std::size_t orders, Reader& reader) {
  OrderNews out;
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.tag, reader.read_array_of_bytes<sizeof(Tag)>());
  DAYMARK_TRY(out.error, read_code(reader));
  DAYMARK_TRY(out.orders, cbor::read_list(reader, std::min(orders, feed_max),
                                          std::bind_front(read_order_index, orders)));
  return out;
}

void put_leaf_news(Writer& writer, const LeafNews& one) {
  writer.open_array(4);
  writer.put_bytes(one.chip.view());
  writer.put_unsigned(one.batch);
  put_code(writer, one.error);
  if (!one.leaf) return writer.put_null();
  writer.open_array(4);
  writer.put_unsigned(one.leaf->order);
  writer.put_bytes(one.leaf->leaf);
  writer.put_unsigned(one.leaf->index.value);
  cbor::put_byte_strings(writer, one.leaf->path);
}

Result<LeafNews> read_leaf_news(std::size_t orders, Reader& reader) {
  LeafNews out;
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.batch, reader.read_unsigned());
  DAYMARK_TRY(out.error, read_code(reader));
  if (cbor::skip_null(reader)) return out;
  LeafWithPath& leaf = out.leaf.emplace();
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_TRY(leaf.order, read_order_index(orders, reader));
  DAYMARK_TRY(leaf.leaf, cbor::read_owned(reader, 0, order::leaf_size_max));
  DAYMARK_TRY(leaf.index.value, reader.read_unsigned());
  DAYMARK_TRY(leaf.path, cbor::read_list(reader, tlog::path_max, cbor::read_hash));
  return out;
}

void put_appeal_news(Writer& writer, const AppealNews& one) {
  writer.open_array(3);
  writer.put_bytes(one.suspension);
  writer.put_bytes(one.appeal.envelope);
  writer.put_text(one.appeal.proof);
}

Result<AppealNews> read_appeal_news(Reader& reader) {
  AppealNews out;
  DAYMARK_CHECK(reader.enter_array_of(3));
  DAYMARK_TRY(out.suspension, cbor::read_hash(reader));
  DAYMARK_TRY(out.appeal.envelope, cbor::read_owned(reader, 0, order::appeal_size_max));
  DAYMARK_TRY(out.appeal.proof, reader.read_text(tlog::proof_size_max));
  return out;
}

}  // namespace

Tag tag_of(ByteView content) {
  const Digest hash = crypto::sha256(content);
  return array_of<sizeof(Tag)>(ByteView(hash).first(sizeof(Tag)));
}

std::vector<Byte> print_request(const Request& request) {
  return cbor::encode([&](Writer& writer) {
    writer.open_array(5);
    writer.put_integer(request.wait.value);
    writer.put_bytes(request.helpers);
    cbor::put_list(writer, request.subscriptions, put_subscription);
    cbor::put_byte_strings(writer, request.suspensions);
    cbor::put_list(writer, request.statements, put_statement);
  });
}

Result<Request> parse_request(ByteView body) {
  Reader reader(body);
  Request out;
  DAYMARK_CHECK(reader.enter_array_of(5));
  DAYMARK_TRY(out.wait.value, cbor::read_as<std::int64_t>(reader, UINT32_MAX));
  DAYMARK_TRY(out.helpers, reader.read_array_of_bytes<sizeof(Tag)>());
  DAYMARK_TRY(out.subscriptions, cbor::read_list(reader, subscriptions_max, read_subscription));
  DAYMARK_TRY(out.suspensions, cbor::read_list(reader, subscriptions_max, cbor::read_hash));
  DAYMARK_TRY(out.statements, cbor::read_list(reader, statements_max, read_statement));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

std::vector<Byte> print_response(const Response& response) {
  return cbor::encode([&](Writer& writer) {
    writer.open_array(6);
    cbor::put_list(writer, response.verdicts, put_item_verdict);
    cbor::put_list(writer, response.orders, put_order_parts);
    cbor::put_list(writer, response.order_news, put_order_news);
    cbor::put_list(writer, response.leaf_news, put_leaf_news);
    cbor::put_list(writer, response.appeals, put_appeal_news);
    writer.put_bytes(response.helpers);
  });
}

Result<Response> parse_response(ByteView body) {
  Reader reader(body);
  Response out;
  DAYMARK_CHECK(reader.enter_array_of(6));
  DAYMARK_TRY(out.verdicts, cbor::read_list(reader, statements_max, read_item_verdict));
  DAYMARK_TRY(out.orders, cbor::read_list(reader, body.size(), read_order_parts));
  const std::size_t orders = out.orders.size();
  DAYMARK_TRY(out.order_news,
              cbor::read_list(reader, subscriptions_max, std::bind_front(read_order_news, orders)));
  DAYMARK_TRY(out.leaf_news,
              cbor::read_list(reader, subscriptions_max, std::bind_front(read_leaf_news, orders)));
  DAYMARK_TRY(out.appeals, cbor::read_list(reader, body.size(), read_appeal_news));
  DAYMARK_TRY(out.helpers, cbor::read_owned(reader, 0, body.size()));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

}  // namespace daymark::authority::sync
