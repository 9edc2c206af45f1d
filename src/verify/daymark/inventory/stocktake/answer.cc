#include "daymark/inventory/stocktake/answer.h"

#include "daymark/cbor/items.h"
#include "daymark/cbor/layout.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"
#include "daymark/inventory/stocktake/image/format.h"
#include "daymark/ranging/receipt.h"

namespace daymark::stocktake {

namespace {

constexpr cbor::FileFormat answer_form{"daymark-stocktake-answer-v1", 3, errc::stocktake_form};
constexpr std::string_view statement_purpose = "daymark stocktake answer v1";
constexpr std::string_view number_purpose = "daymark stocktake number v1";
constexpr std::uint64_t statement_version = 1;
constexpr std::uint64_t boot_statement_version = 2;
constexpr std::size_t statement_items = 7;
constexpr std::size_t kind_size_max = 32;

struct ReportParts {
  std::string_view uuid;
  std::string_view kind;
  ByteView report;
  std::string_view chain;
};

constexpr auto report_layout = cbor::layout<ReportParts>(
    cbor::items(4, field::stocktake_report),
    DAYMARK_MEMBER(ReportParts, uuid, field::stocktake_report, name_size_max),
    DAYMARK_MEMBER(ReportParts, kind, field::stocktake_report, kind_size_max),
    at_least(1, DAYMARK_MEMBER(ReportParts, report, field::stocktake_report, evidence_size_max)),
    DAYMARK_MEMBER(ReportParts, chain, field::stocktake_report, evidence_size_max));

struct TpmParts {
  ByteView attest;
  ByteView signature;
  ByteView key;
  ByteView endorsement;
};

constexpr auto tpm_layout = cbor::layout<TpmParts>(
    cbor::items(4, field::stocktake_tpm),
    at_least(1, DAYMARK_MEMBER(TpmParts, attest, field::stocktake_tpm, evidence_size_max)),
    at_least(1, DAYMARK_MEMBER(TpmParts, signature, field::stocktake_tpm, evidence_size_max)),
    at_least(1, DAYMARK_MEMBER(TpmParts, key, field::stocktake_tpm, evidence_size_max)),
    DAYMARK_MEMBER(TpmParts, endorsement, field::stocktake_tpm, evidence_size_max));

struct ReceiptEntry {
  crypto::PublicKey beacon;
  ByteView receipt;
};

constexpr auto receipt_entry_layout = cbor::layout<ReceiptEntry>(
    cbor::items(2, field::stocktake_receipt),
    DAYMARK_MEMBER(ReceiptEntry, beacon, field::stocktake_receipt),
    at_least(1, DAYMARK_MEMBER(ReceiptEntry, receipt, field::stocktake_receipt,
                               ranging::receipt_size_max)));

Result<SignedReport> read_signed_report(cbor::Reader& in) {
  ReportParts parts;
  const std::uint32_t start = in.offset();
  DAYMARK_CHECK(cbor::read_layout(in, report_layout, parts));
  // Both fields are printed on terminals. The chain is only parsed as PEM.
  if (!internal::is_plain_text(parts.uuid) || !internal::is_plain_text(parts.kind)) {
    return fail(errc::stocktake_form, field::stocktake_report, start);
  }
  return SignedReport{std::string(parts.uuid), std::string(parts.kind), cbor::owned(parts.report),
                      std::string(parts.chain)};
}

Result<std::optional<TpmStatement>> read_tpm(cbor::Reader& in) {
  if (cbor::skip_null(in)) return std::nullopt;
  TpmParts parts;
  DAYMARK_CHECK(cbor::read_layout(in, tpm_layout, parts));
  return TpmStatement{cbor::owned(parts.attest), cbor::owned(parts.signature),
                      cbor::owned(parts.key), cbor::owned(parts.endorsement)};
}

Result<HostStatement> read_statement(ByteView payload) {
  cbor::Reader in(payload);
  DAYMARK_CHECK(in.enter_array_of(statement_items));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  if (version != statement_version && version != boot_statement_version)
    return fail(errc::stocktake_form);
  HostStatement out;
  DAYMARK_TRY(out.challenge, in.read_array_of_bytes<sizeof out.challenge>());
  DAYMARK_TRY(out.key.bytes, in.read_array_of_bytes<sizeof out.key.bytes>());
  DAYMARK_TRY(out.hall, internal::read_plain_text(in, {0, name_size_max}, field::stocktake_hall));
  DAYMARK_TRY(out.description, cbor::read_owned(in, 1, evidence::host_description_max,
                                                field::stocktake_description));
  DAYMARK_TRY(out.reports, cbor::read_list(in, evidence::host_devices_max, read_signed_report,
                                           field::stocktake_report));
  if (version == boot_statement_version) {
    DAYMARK_TRY(BootEvidence boot, read_boot_evidence(in));
    out.boot = std::make_shared<const BootEvidence>(std::move(boot));
  } else {
    DAYMARK_TRY(out.tpm, read_tpm(in));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<BeaconReceipt> read_beacon_receipt(cbor::Reader& in) {
  ReceiptEntry entry;
  DAYMARK_CHECK(cbor::read_layout(in, receipt_entry_layout, entry));
  return BeaconReceipt{entry.beacon, cbor::owned(entry.receipt)};
}

void put_statement(cbor::Writer& out, const HostStatement& statement) {
  out.open_array(statement_items);
  out.put_unsigned(statement.boot ? boot_statement_version : statement_version);
  out.put_bytes(statement.challenge);
  out.put_bytes(statement.key.bytes);
  out.put_text(statement.hall);
  out.put_bytes(statement.description);
  out.open_array(statement.reports.size());
  for (const SignedReport& one : statement.reports)
    cbor::put_layout(out, report_layout, {one.uuid, one.kind, one.report, one.chain});
  if (statement.boot) {
    put_boot_evidence(out, *statement.boot);
    return;
  }
  if (!statement.tpm) {
    out.put_null();
    return;
  }
  const TpmStatement& tpm = *statement.tpm;
  cbor::put_layout(out, tpm_layout, {tpm.attest, tpm.signature, tpm.key, tpm.endorsement});
}

}  // namespace

Digest number_for(const Digest& challenge, const crypto::PublicKey& key) {
  const std::array<ByteView, 2> parts{ByteView(challenge), ByteView(key.bytes)};
  return crypto::tagged_hash(number_purpose, parts);
}

Digest findings_digest(HostStatement statement) {
  statement.tpm.reset();
  statement.boot.reset();
  return crypto::tagged_hash(
      "daymark audit image findings v1",
      cbor::encode([&](cbor::Writer& out) { put_statement(out, statement); }));
}

Result<StocktakeAnswer> parse_answer(ByteView file) {
  if (file.size() > answer_size_max) return fail(errc::stocktake_form);
  cbor::Reader in(file);
  DAYMARK_CHECK(answer_form.enter(in));
  DAYMARK_TRY(const ByteView message, in.read_bytes(1, answer_size_max));
  DAYMARK_TRY(const cbor::Sign1 signed_statement, cbor::parse_sign1(message));
  StocktakeAnswer out;
  DAYMARK_TRY(out.statement, read_statement(signed_statement.payload));
  DAYMARK_CHECK(cbor::verify_sign1(signed_statement, statement_purpose, out.statement.key));
  out.digest = crypto::sha256(message);
  DAYMARK_TRY(out.receipts,
              cbor::read_list(in, receipts_max, read_beacon_receipt, field::stocktake_receipt));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> sign_statement(const HostStatement& statement, const crypto::SecretKey& key) {
  const std::vector<Byte> payload =
      cbor::encode([&](cbor::Writer& out) { put_statement(out, statement); });
  return cbor::sign1(payload, statement_purpose, key);
}

std::vector<Byte> print_answer(ByteView signed_statement,
                               const std::vector<BeaconReceipt>& receipts) {
  return cbor::encode([&](cbor::Writer& out) {
    answer_form.open(out);
    out.put_bytes(signed_statement);
    out.open_array(receipts.size());
    for (const BeaconReceipt& one : receipts)
      cbor::put_layout(out, receipt_entry_layout, {one.beacon, one.receipt});
  });
}

bool is_answer_file(ByteView file) {
  return answer_form.matches(file);
}

}  // namespace daymark::stocktake
