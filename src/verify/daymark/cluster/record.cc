#include "daymark/cluster/record.h"

#include "daymark/cbor/encode.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_entry.h"

namespace daymark::cluster {

namespace {

constexpr std::string_view record_magic = "daymark-pods-record-v1";
constexpr std::size_t entry_size_max = 256;
constexpr std::size_t entries_max = 10'000'000;
constexpr std::size_t head_size_max = 8192;

Result<ChipSignature> read_chip_signature(cbor::Reader& in) {
  ChipSignature out;
  DAYMARK_CHECK(in.enter_array_of(2, field::pod_signature));
  DAYMARK_TRY(out.chip.bytes, in.read_array_of_bytes<32>(field::pod_signature));
  DAYMARK_TRY(const ByteView permit,
              in.read_bytes(1, governor::document_size_max, field::pod_signature));
  out.permit.assign(permit.begin(), permit.end());
  return out;
}

Result<std::vector<std::vector<Byte>>> read_entries(cbor::Reader& in) {
  DAYMARK_TRY(const std::size_t count, in.enter_array(entries_max, field::pod_entry));
  std::vector<std::vector<Byte>> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const ByteView entry, in.read_bytes(1, entry_size_max, field::pod_entry));
    out.emplace_back(entry.begin(), entry.end());
  }
  return out;
}

Result<std::vector<AllocationDetails>> read_openings(cbor::Reader& in) {
  DAYMARK_TRY(const std::size_t count, in.enter_array(entries_max, field::pod_job));
  std::vector<AllocationDetails> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(AllocationDetails opening, read_opening(in));
    out.push_back(std::move(opening));
  }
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
  DAYMARK_TRY(const std::size_t count, in.enter_array(chips_max, field::pod_signature));
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(ChipSignature signature, read_chip_signature(in));
    out.signatures.push_back(std::move(signature));
  }
  return out;
}

std::vector<Byte> write_record(const Record& record) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(5);
    out.put_text(record_magic);
    out.put_text(record.vkey);
    out.put_text(record.head);
    out.open_array(record.entries.size());
    for (const std::vector<Byte>& entry : record.entries)
      out.put_bytes(entry);
    out.open_array(record.openings.size());
    for (const AllocationDetails& opening : record.openings)
      put_opening(out, opening);
  });
}

Result<Record> parse_record(ByteView file) {
  if (!is_record_file(file)) return fail(errc::pod_form);
  cbor::Reader in(file);
  DAYMARK_CHECK(in.enter_array_of(5));
  DAYMARK_TRY([[maybe_unused]] const std::string_view magic, in.read_text(record_magic.size()));
  Record out;
  DAYMARK_TRY(out.vkey, in.read_text(head_size_max));
  DAYMARK_TRY(out.head, in.read_text(head_size_max));
  DAYMARK_TRY(out.entries, read_entries(in));
  DAYMARK_TRY(out.openings, read_openings(in));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

bool is_record_file(ByteView file) {
  cbor::Reader in(file);
  return in.enter_array_of(5) && in.read_text(record_magic.size()) == record_magic;
}

}  // namespace daymark::cluster
