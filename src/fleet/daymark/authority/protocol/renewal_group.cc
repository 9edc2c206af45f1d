#include "daymark/authority/protocol/renewal_group.h"

#include <limits>

#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

namespace {

using ErrorNumber = std::underlying_type_t<Errc>;

/// Parses a list that must not be empty.
template <class Read>
Result<std::vector<cbor::ItemOf<Read>>> parse_group(ByteView body, const Read& read) {
  cbor::Reader in(body);
  DAYMARK_TRY(auto out, cbor::read_list(in, renewal_group_max, read));
  if (out.empty()) return fail(errc::cbor_length);
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<RenewalVerdict> read_verdict(cbor::Reader& in) {
  DAYMARK_TRY(const cbor::Type type, in.peek());
  if (type == cbor::Type::bytes) {
    DAYMARK_TRY(const Digest hash, in.read_array_of_bytes<sizeof(Digest)>());
    return RenewalVerdict(hash);
  }
  const std::uint32_t start = in.offset();
  DAYMARK_TRY(const std::uint64_t number,
              in.read_unsigned_up_to(std::numeric_limits<ErrorNumber>::max()));
  if (number == 0) return fail(errc::cbor_range, no_field, start);
  return RenewalVerdict(fail(static_cast<Errc>(number)));
}

void put_verdict(cbor::Writer& out, const RenewalVerdict& verdict) {
  if (verdict) return out.put_bytes(*verdict);
  out.put_unsigned(static_cast<ErrorNumber>(verdict.error().code));
}

}  // namespace

Result<ParsedRenewal> parse_signed_renewal(ByteView message) {
  if (message.size() > signed_request_max) return fail(errc::request_malformed);
  ParsedRenewal out;
  DAYMARK_TRY(out.message, cbor::parse_sign1(message));
  DAYMARK_TRY(out.request, order::parse_request(out.message.payload));
  return out;
}

Result<ChipId> requesting_chip(ByteView message) {
  DAYMARK_TRY(const ParsedRenewal parsed, parse_signed_renewal(message));
  return parsed.request.chip;
}

Result<std::vector<ByteView>> parse_renewal_group(ByteView body) {
  return parse_group(body, [&](cbor::Reader& in) { return in.read_bytes(0, body.size()); });
}

std::vector<Byte> print_renewal_group(std::span<const ByteView> requests) {
  return cbor::encode([&](cbor::Writer& out) { cbor::put_byte_strings(out, requests); });
}

Result<std::vector<RenewalVerdict>> parse_renewal_answer(ByteView body) {
  return parse_group(body, read_verdict);
}

std::vector<Byte> print_renewal_answer(std::span<const RenewalVerdict> verdicts) {
  return cbor::encode([&](cbor::Writer& out) { cbor::put_list(out, verdicts, put_verdict); });
}

}  // namespace daymark::authority
