// Renewal requests: what a chip signs when it asks.
#include "daymark/cbor/layout.h"
#include "daymark/order/errors.h"
#include "daymark/order/fields_internal.h"
#include "daymark/order/leaf.h"

namespace daymark::order {

namespace {

constexpr Versions request_versions{10, 1, errc::request_malformed};

/// Behind the version.
constexpr auto request_layout =
    cbor::layout<RenewalRequest>(DAYMARK_MEMBER(RenewalRequest, chip, field::chip),
                                 DAYMARK_MEMBER(RenewalRequest, nonce, field::request),
                                 DAYMARK_MEMBER(RenewalRequest, fleet.seq, field::sequence),
                                 DAYMARK_MEMBER(RenewalRequest, fleet.hash, field::predecessor),
                                 DAYMARK_MEMBER(RenewalRequest, own.seq, field::sequence),
                                 DAYMARK_MEMBER(RenewalRequest, own.hash, field::predecessor),
                                 DAYMARK_MEMBER(RenewalRequest, ledger, field::request),
                                 DAYMARK_MEMBER(RenewalRequest, counter, field::count),
                                 DAYMARK_MEMBER(RenewalRequest, licence, field::licence));

}  // namespace

Result<RenewalRequest> parse_request(ByteView payload) {
  if (payload.size() > request_size_max) return fail(errc::request_malformed);
  RenewalRequest out;
  cbor::Reader in(payload);
  DAYMARK_CHECK(read_request(in, out));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<void> read_request(cbor::Reader& in, RenewalRequest& out) {
  DAYMARK_TRY(out.edition, enter_edition(in, request_versions));
  DAYMARK_CHECK(cbor::read_layout(in, request_layout, out));
  return out.edition >= Edition::second ? read_issue_times(in, out.issued) : ok();
}

Result<ByteView> write_request(const RenewalRequest& request, MutableBytes out) {
  cbor::Writer writer(out);
  put_request(request, writer);
  return writer.finish();
}

void put_request(const RenewalRequest& request, cbor::Writer& out) {
  open_edition(out, request_versions, request.edition);
  cbor::put_layout(out, request_layout, request);
  if (request.edition >= Edition::second) put_issue_times(request.issued, out);
}

Digest request_hash(ByteView signed_request) {
  return crypto::tagged_hash("daymark request v1", signed_request);
}

}  // namespace daymark::order
