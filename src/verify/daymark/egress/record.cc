#include "daymark/egress/record.h"

#include <limits>

#include <arpa/inet.h>

#include "daymark/cbor/items.h"
#include "daymark/cbor/sign.h"
#include "daymark/egress/errors.h"
#include "daymark/egress/record_form_internal.h"

namespace daymark::egress {

namespace {

constexpr cbor::FileFormat record_format{"daymark-egress-record-v1", 2, errc::egress_record};
constexpr std::string_view purpose = "daymark egress record v1";

std::uint64_t saturating_add(std::uint64_t a, std::uint64_t b) {
  constexpr std::uint64_t most = std::numeric_limits<std::uint64_t>::max();
  return a > most - b ? most : a + b;
}

/// Extracts the COSE_Sign1 message from a record file.
Result<ByteView> message_in(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(record_format.enter(in));
  DAYMARK_TRY(const ByteView out, in.read_bytes(1, record_size_max));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace

Sum& Sum::operator+=(const Sum& more) {
  bytes = saturating_add(bytes, more.bytes);
  packets = saturating_add(packets, more.packets);
  return *this;
}

std::string to_text(const Address& address) {
  std::array<char, INET6_ADDRSTRLEN> out{};
  ::inet_ntop(address.is_v6 ? AF_INET6 : AF_INET, address.bytes.data(), out.data(), out.size());
  return out.data();
}

std::vector<Gap> gaps_of(const Record& record) {
  std::vector<Gap> out;
  const std::vector<Period>& periods = record.periods;
  for (std::size_t i = 0; i < periods.size(); ++i) {
    const bool last = i + 1 == periods.size();
    const UnixMillis next = last ? periods.front().from + record.asked : periods[i + 1].from;
    if (last && periods[i].ending == errc::egress_over) break;
    if (periods[i].until < next) out.push_back({periods[i].until, next, periods[i].ending});
  }
  return out;
}

Sum total_of(const Record& record) {
  Sum out = record.unheld;
  out += record.small;
  for (const Flow& flow : record.flows)
    out += flow.sum;
  return out;
}

Result<SignedRecord> verify_record(ByteView file) {
  DAYMARK_TRY(const ByteView message, message_in(file));
  DAYMARK_TRY(const cbor::Sign1 signed_record, cbor::parse_sign1(message));
  DAYMARK_TRY(SignedRecord out, internal::read_payload(signed_record.payload));
  DAYMARK_CHECK(cbor::verify_sign1(signed_record, purpose, out.key));
  return out;
}

Outcome<std::vector<Byte>> sign_record(const Record& record, crypto::Signer& signer) {
  const std::vector<Byte> payload = internal::write_payload(record, signer.public_key());
  DAYMARK_TRY(const std::vector<Byte> message, cbor::sign1(payload, purpose, signer));
  return cbor::encode([&](cbor::Writer& out) {
    record_format.open(out);
    out.put_bytes(message);
  });
}

bool is_record_file(ByteView file) {
  return record_format.matches(file);
}

}  // namespace daymark::egress
