#include "daymark/usage/billing/commitment.h"

#include <memory>

#include "daymark/cbor/encode.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/reader.h"

namespace daymark::billing {

namespace {

constexpr std::string_view commitment_tag = "daymark-usage-commitment-v1";

}  // namespace

std::vector<Byte> print_commitment(const Commitment& commitment) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(5);
    out.put_text(commitment_tag);
    out.put_bytes(commitment.fleet.view());
    out.put_integer(commitment.range.start.value);
    out.put_integer(commitment.range.end.value);
    out.put_bytes(commitment.root);
  });
}

Result<Commitment> parse_commitment(ByteView entry) {
  cbor::Reader in(entry);
  Commitment out;
  DAYMARK_CHECK(in.enter_array_of(5));
  DAYMARK_TRY(const std::string_view tag, in.read_text(commitment_tag.size()));
  if (tag != commitment_tag) return fail(errc::cbor_type);
  DAYMARK_TRY(out.fleet.bytes, in.read_array_of_bytes<FleetId::size>());
  DAYMARK_TRY(out.range.start.value, in.read_integer());
  DAYMARK_TRY(out.range.end.value, in.read_integer());
  DAYMARK_TRY(out.root, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<tlog::LoggedEntry> verify_committed(ByteView entry, std::string_view log_proof,
                                           const order::Charter& charter) {
  const auto opened = std::make_unique<tlog::OpenedProof>();
  DAYMARK_CHECK(tlog::open_proof(log_proof, *opened));
  DAYMARK_TRY(const tlog::Policy witnesses, tlog::Policy::parse(charter.log_policy));
  DAYMARK_TRY(const tlog::LoggedEntry out, tlog::verify_witnessed(entry, *opened, witnesses));
  DAYMARK_TRY(const tlog::Policy mirrors, tlog::Policy::parse(charter.mirror_policy));
  DAYMARK_CHECK(tlog::verify_mirrored(*opened, mirrors));
  return out;
}

}  // namespace daymark::billing
