#include "daymark/authority/protocol/sync_message.h"

#include "daymark/authority/protocol/cbor_lists.h"
#include "daymark/cbor/errors.h"
#include "daymark/order/appeal.h"
#include "daymark/order/leaf.h"

namespace daymark::authority::sync {

namespace {

using cbor::Reader;
using cbor::Writer;

Result<std::vector<Byte>> read_owned(Reader& reader, std::size_t most) {
  DAYMARK_TRY(const ByteView bytes, reader.read_bytes(0, most));
  return std::vector<Byte>(bytes.begin(), bytes.end());
}

Result<Digest> read_digest(Reader& reader) {
  return reader.read_array_of_bytes<sizeof(Digest)>();
}

void put_code(Writer& writer, Errc code) {
  writer.put_unsigned(static_cast<std::uint16_t>(code));
}

Result<Errc> read_code(Reader& reader) {
  DAYMARK_TRY(const std::uint64_t code, reader.read_unsigned_up_to(UINT16_MAX));
  return static_cast<Errc>(code);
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
  DAYMARK_TRY(out.charter, read_digest(reader));
  DAYMARK_TRY(out.orders, reader.read_array_of_bytes<sizeof(Tag)>());
  DAYMARK_TRY(out.request, read_digest(reader));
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
  DAYMARK_TRY(const std::uint64_t kind, reader.read_unsigned_up_to(UINT8_MAX));
  out.kind = static_cast<Kind>(kind);
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.body, read_owned(reader, request_bytes_max));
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
  put_list(writer, one.orders, &Writer::put_unsigned);
}

Result<OrderNews> read_order_news(std::size_t orders, Reader& reader) {
  OrderNews out;
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.tag, reader.read_array_of_bytes<sizeof(Tag)>());
  DAYMARK_TRY(out.error, read_code(reader));
  DAYMARK_CHECK(read_list(reader, std::min(orders, feed_max),
                          std::bind_front(read_order_index, orders), out.orders));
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
  put_list(writer, one.leaf->path, &Writer::put_bytes);
}

Result<LeafNews> read_leaf_news(std::size_t orders, Reader& reader) {
  LeafNews out;
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<ChipId::size>());
  DAYMARK_TRY(out.batch, reader.read_unsigned());
  DAYMARK_TRY(out.error, read_code(reader));
  if (reader.next_is_null()) {
    DAYMARK_CHECK(reader.read_null());
    return out;
  }
  LeafWithPath& leaf = out.leaf.emplace();
  DAYMARK_CHECK(reader.enter_array_of(4));
  DAYMARK_TRY(leaf.order, read_order_index(orders, reader));
  DAYMARK_TRY(leaf.leaf, read_owned(reader, order::leaf_size_max));
  DAYMARK_TRY(leaf.index.value, reader.read_unsigned());
  DAYMARK_CHECK(read_list(reader, tlog::path_max, read_digest, leaf.path));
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
  DAYMARK_TRY(out.suspension, read_digest(reader));
  DAYMARK_TRY(out.appeal.envelope, read_owned(reader, order::appeal_size_max));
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
    put_list(writer, request.subscriptions, put_subscription);
    put_list(writer, request.suspensions, &Writer::put_bytes);
    put_list(writer, request.statements, put_statement);
  });
}

Result<Request> parse_request(ByteView body) {
  Reader reader(body);
  Request out;
  DAYMARK_CHECK(reader.enter_array_of(5));
  DAYMARK_TRY(const std::uint64_t wait, reader.read_unsigned_up_to(UINT32_MAX));
  out.wait.value = static_cast<std::int64_t>(wait);
  DAYMARK_TRY(out.helpers, reader.read_array_of_bytes<sizeof(Tag)>());
  DAYMARK_CHECK(read_list(reader, subscriptions_max, read_subscription, out.subscriptions));
  DAYMARK_CHECK(read_list(reader, subscriptions_max, read_digest, out.suspensions));
  DAYMARK_CHECK(read_list(reader, statements_max, read_statement, out.statements));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

std::vector<Byte> print_response(const Response& response) {
  return cbor::encode([&](Writer& writer) {
    writer.open_array(6);
    put_list(writer, response.verdicts, put_item_verdict);
    put_list(writer, response.orders, put_order_parts);
    put_list(writer, response.order_news, put_order_news);
    put_list(writer, response.leaf_news, put_leaf_news);
    put_list(writer, response.appeals, put_appeal_news);
    writer.put_bytes(response.helpers);
  });
}

Result<Response> parse_response(ByteView body) {
  Reader reader(body);
  Response out;
  DAYMARK_CHECK(reader.enter_array_of(6));
  DAYMARK_CHECK(read_list(reader, statements_max, read_item_verdict, out.verdicts));
  DAYMARK_CHECK(read_list(reader, body.size(), read_order_parts, out.orders));
  const std::size_t orders = out.orders.size();
  DAYMARK_CHECK(read_list(reader, subscriptions_max, std::bind_front(read_order_news, orders),
                          out.order_news));
  DAYMARK_CHECK(
      read_list(reader, subscriptions_max, std::bind_front(read_leaf_news, orders), out.leaf_news));
  DAYMARK_CHECK(read_list(reader, body.size(), read_appeal_news, out.appeals));
  DAYMARK_TRY(out.helpers, read_owned(reader, body.size()));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

}  // namespace daymark::authority::sync
