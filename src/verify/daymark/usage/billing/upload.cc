#include "daymark/usage/billing/upload.h"

#include <memory>

#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/governor/documents.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"

namespace daymark::billing {

namespace {

bool hides_anything(const Hour& hour) {
  return hour.hidden ||
         std::ranges::any_of(hour.shares, [](const Share& one) { return one.hidden.has_value(); });
}

template <class Item>
bool is_prefix_of(const std::vector<Item>& start, const std::vector<Item>& whole) {
  return start.size() <= whole.size() && std::equal(start.begin(), start.end(), whole.begin());
}

}  // namespace

std::vector<Byte> summary_claim(const Digest& head) {
  constexpr std::int64_t cose_sha256 = -16;
  return cbor::encode([&](cbor::Writer& out) {
    out.open_map(1);
    out.put_text("usage");
    out.open_array(2);
    out.put_integer(cose_sha256);
    out.put_bytes(head);
  });
}

Result<void> verify_summary_signature(ByteView attestation, const Digest& head,
                                      const crypto::PublicKey& gpu) {
  const auto scratch = std::make_unique<governor::DocumentScratch>();
  DAYMARK_TRY(const governor::Attestation claims,
              governor::verify_attestation(attestation, gpu, *scratch));
  return equal(claims.submodules, summary_claim(head)) ? ok() : fail(errc::ledger_not_counted);
}

std::vector<Byte> print_upload(const Summary& summary, ByteView attestation,
                               const crypto::SeriesSealer& sealer, Random& random) {
  const std::vector<Byte> head = print_head(summary.head);
  const std::vector<Byte> hours = print_hours(summary.hours, summary.head.day);
  const crypto::Sealed sealed = sealer.seal(print_labels(summary.labels), random);
  std::vector<Digest> labels(summary.labels.size());
  std::ranges::transform(summary.labels, labels.begin(), label_hash);
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(6);
    out.put_bytes(head);
    out.put_bytes(attestation);
    cbor::put_byte_strings(out, labels);
    out.put_bytes(hours);
    out.put_bytes(sealed.keys.front());
    out.put_bytes(sealed.box);
  });
}

Result<Upload> parse_upload(ByteView encoded) {
  if (encoded.size() > upload_size_max) return fail(errc::cbor_length);
  cbor::Reader in(encoded);
  Upload out;
  DAYMARK_CHECK(in.enter_array_of(6));
  DAYMARK_TRY(out.encoded_head, in.read_bytes(1, encoded.size()));
  DAYMARK_TRY(out.head, parse_head(out.encoded_head));
  DAYMARK_TRY(out.attestation, in.read_bytes(1, governor::document_size_max));
  DAYMARK_TRY(out.labels, cbor::read_list(in, labels_max, cbor::read_hash));
  for (ByteView* const part : {&out.hours, &out.sealed_key, &out.sealed_labels}) {
    DAYMARK_TRY(*part, in.read_bytes(1, encoded.size()));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<void> verify_upload(const Upload& upload, const crypto::PublicKey& gpu) {
  const SummaryHead& head = upload.head.head;
  if (head.chip != crypto::chip_id(gpu)) return fail(errc::usage_proof_chip);
  DAYMARK_CHECK(verify_summary_signature(upload.attestation, upload.head.hash, gpu));
  DAYMARK_TRY(const Hours hours, parse_hours(upload.hours, head.day, upload.labels.size()));
  if (std::ranges::any_of(hours, hides_anything)) return fail(errc::usage_proof_form);
  return check_hours(head, hours, upload.labels);
}

bool extends(const Upload& later, const Upload& earlier) {
  const SummaryHead& before = earlier.head.head;
  const SummaryHead& after = later.head.head;
  const TimeRange settled{range_of_day(before.day).start, before.until};
  if (after.day != before.day || after.until < before.until || after.previous != before.previous ||
      after.metered_within(settled) != before.metered_within(settled) ||
      !is_prefix_of(earlier.labels, later.labels))
    return false;
  const auto old_hours = parse_hours(earlier.hours, before.day, earlier.labels.size());
  const auto new_hours = parse_hours(later.hours, after.day, later.labels.size());
  return old_hours && new_hours &&
         std::ranges::equal(*old_hours, *new_hours, is_prefix_of<Share>, &Hour::shares,
                            &Hour::shares);
}

Result<std::vector<Label>> open_labels(const Upload& upload, crypto::SeriesOpener& opener) {
  if (upload.labels.empty()) return std::vector<Label>{};
  DAYMARK_TRY(const std::vector<Byte> plain, opener.open(upload.sealed_key, upload.sealed_labels));
  DAYMARK_TRY(HashedLabels labels, parse_labels(plain));
  if (labels.hashes != upload.labels) return fail(errc::ledger_not_counted);
  return std::move(labels.labels);
}

}  // namespace daymark::billing
