#include "daymark/cluster/record.h"

#include "daymark/cbor/items.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_entry.h"

namespace daymark::cluster {

namespace {

constexpr cbor::FileFormat record_format{"daymark-pods-record-v1", 5, errc::pod_form};
constexpr std::size_t entry_size_max = 256;
constexpr std::size_t entries_max = 10'000'000;
constexpr std::size_t head_size_max = 8192;

Result<ChipSignature> read_chip_signature(cbor::Reader& in) {
  ChipSignature out;
  DAYMARK_CHECK(in.enter_array_of(2, field::pod_signature));
  DAYMARK_TRY(out.chip.bytes, in.read_array_of_bytes<32>(field::pod_signature));
  DAYMARK_TRY(out.permit,
              cbor::read_owned(in, 1, governor::document_size_max, field::pod_signature));
  return out;
}

}  // namespace

void put_opening(cbor::Writer& out, const AllocationDetails& opening) {
  out.open_array(4);
  out.put_bytes(opening.job.view());
  out.put_bytes(opening.salt);
  out.put_text(opening.name);
  out.open_array(opening.signatures.size());
  for (const ChipSignature& signature : opening.signatures) {
    out.open_array(2);
    out.put_bytes(signature.chip.bytes);
    out.put_bytes(signature.permit);
  }
}

Result<AllocationDetails> read_opening(cbor::Reader& in) {
  AllocationDetails out;
  DAYMARK_CHECK(in.enter_array_of(4, field::pod_job));
  DAYMARK_TRY(out.job.bytes, in.read_array_of_bytes<JobId::size>(field::pod_job));
  DAYMARK_TRY(out.salt, in.read_array_of_bytes<sizeof(Digest)>(field::pod_job));
  DAYMARK_TRY(const std::string_view name, in.read_text(job_name_max, field::pod_job));
  if (!name.empty() && !is_job_name(name)) return fail(errc::pod_form, field::pod_job);
  out.name = name;
  DAYMARK_TRY(out.signatures,
              cbor::read_list(in, chips_max, read_chip_signature, field::pod_signature));
  return out;
}

std::vector<Byte> write_record(const Record& record) {
  return cbor::encode([&](cbor::Writer& out) {
    record_format.open(out);
    out.put_text(record.vkey);
    out.put_text(record.head);
    cbor::put_byte_strings(out, record.entries);
    cbor::put_list(out, record.openings, put_opening);
  });
}

Result<Record> parse_record(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(record_format.enter(in));
  Record out;
  DAYMARK_TRY(out.vkey, in.read_text(head_size_max));
  DAYMARK_TRY(out.head, in.read_text(head_size_max));
  DAYMARK_TRY(out.entries,
              cbor::read_byte_strings(in, entries_max, entry_size_max, field::pod_entry));
  DAYMARK_TRY(out.openings, cbor::read_list(in, entries_max, read_opening, field::pod_job));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

bool is_record_file(ByteView file) {
  return record_format.matches(file);
}

}  // namespace daymark::cluster
