#include "daymark/sealing/request.h"

#include "daymark/bundle/format.h"
#include "daymark/cbor/items.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

constexpr cbor::FileFormat request_form{"daymark-unseal-request-v1", 5, errc::sealing_form};
constexpr std::string_view nonce_purpose = "daymark unseal request v1";
constexpr std::size_t statement_max = 256;

Result<std::optional<RequestTpm>> read_tpm(cbor::Reader& in) {
  if (cbor::skip_null(in)) return std::nullopt;
  DAYMARK_CHECK(in.enter_array_of(2));
  RequestTpm out;
  DAYMARK_TRY(out.attested, cbor::read_owned(in, 1, evidence::tpm_attested_max));
  DAYMARK_TRY(out.enrolment, cbor::read_owned(in, 1, evidence::tpm_enrolment_max));
  return out;
}

}  // namespace

std::vector<Byte> print_statement(const RequestStatement& statement) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(4);
    out.put_unsigned(1);
    out.put_bytes(statement.sealed);
    out.put_bytes(statement.key.bytes);
    out.put_bytes(statement.challenge);
  });
}

Digest nonce_of(ByteView statement) {
  return crypto::tagged_hash(nonce_purpose, statement);
}

Result<RequestStatement> parse_statement(ByteView statement) {
  cbor::Reader in(statement);
  DAYMARK_CHECK(in.enter_array_of(4));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  if (version != 1) return fail(errc::sealing_form);
  RequestStatement out;
  DAYMARK_TRY(out.sealed, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_TRY(out.key.bytes, in.read_array_of_bytes<32>());
  DAYMARK_TRY(out.challenge, cbor::read_owned(in, 0, challenge_max));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<Request> parse_request(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(request_form.enter(in));
  Request out;
  DAYMARK_TRY(out.statement, cbor::read_owned(in, 1, statement_max));
  DAYMARK_TRY(out.attestation, cbor::read_owned(in, 1, governor::document_size_max));
  if (!cbor::skip_null(in)) {
    DAYMARK_TRY(out.history, cbor::read_owned(in, 1, bundle::bundle_size_max));
  }
  DAYMARK_TRY(out.tpm, read_tpm(in));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_request(const Request& request) {
  return cbor::encode([&](cbor::Writer& out) {
    request_form.open(out);
    out.put_bytes(request.statement);
    out.put_bytes(request.attestation);
    request.history.empty() ? out.put_null() : out.put_bytes(request.history);
    if (!request.tpm) return out.put_null();
    out.open_array(2);
    out.put_bytes(request.tpm->attested);
    out.put_bytes(request.tpm->enrolment);
  });
}

bool is_request_file(ByteView file) {
  return request_form.matches(file);
}

}  // namespace daymark::sealing
