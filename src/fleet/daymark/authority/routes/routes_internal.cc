#include "daymark/authority/routes/routes_internal.h"

#include <algorithm>
#include <charconv>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/cbor/items.h"

namespace daymark::authority {

Outcome<std::uint64_t> number_in(std::string_view text, std::string_view name) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  const bool whole = error == std::errc{} && end == text.data() + text.size();
  if (!whole) return refuse(errc::number_malformed, std::string(name));
  return value;
}

Outcome<std::uint64_t> number_in(const RouteCall& call, std::string_view name,
                                 std::string_view otherwise) {
  return number_in(net::query_value(call.request->query, name).value_or(std::string(otherwise)),
                   name);
}

Outcome<std::uint64_t> limit_of(const RouteCall& call, std::uint64_t most) {
  DAYMARK_TRY(const std::uint64_t limit, number_in(call, "limit", std::to_string(most)));
  if (limit == 0) return refuse(errc::number_malformed, "limit");
  return std::min(limit, most);
}

Outcome<Page> page_of(const RouteCall& call) {
  constexpr std::uint64_t list_page_max = 500;
  Page out;
  DAYMARK_TRY(out.after, number_in(call, "after"));
  DAYMARK_TRY(out.limit, limit_of(call, list_page_max));
  ++out.limit;
  return out;
}

void put_message(cbor::Writer& writer, const HandedOrder& order) {
  writer.open_array(4);
  writer.put_bytes(order.envelope);
  writer.put_text(order.proof);
  writer.put_bytes(order.salt);
  writer.put_bytes(order.content);
}

void put_leaf_proof(cbor::Writer& writer, const LeafRecord& leaf) {
  writer.put_bytes(leaf.leaf);
  writer.put_unsigned(leaf.index.value);
  cbor::put_byte_strings(writer, leaf.path);
}

net::HttpResponse cbor_response(ByteView bytes) {
  return {.status = 200,
          .content_type = "application/cbor",
          .body = std::string(text_of(bytes)),
          .headers = {}};
}

net::HttpResponse json_response(const nlohmann::ordered_json& document) {
  return net::json_response(200, print_json(document));
}

}  // namespace daymark::authority
