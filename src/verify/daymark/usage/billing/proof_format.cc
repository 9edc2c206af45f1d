#include "daymark/usage/billing/proof_format.h"

#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"

namespace daymark::billing {

namespace {

/// The head of a CBOR byte string with a length of four bytes, which every item has.
constexpr Byte item_start = 0x5a;
constexpr std::size_t item_head_size = 5;

void put_content(const ProofHeader& header, cbor::Writer& out) {
  out.open_array(3);
  out.put_bytes(header.scope);
  out.put_bytes(header.charters);
  header.account ? out.put_text(*header.account) : out.put_null();
}

void put_content(const ProofGpu& gpu, cbor::Writer& out) {
  out.open_array((gpu.excerpts.empty() ? 1 : 2) + (4 * gpu.days.size()));
  out.put_bytes(gpu.member);
  for (const ProofDay& day : gpu.days) {
    for (const ByteView part : {day.head, day.attestation, day.labels, day.hours})
      out.put_bytes(part);
  }
  if (!gpu.excerpts.empty()) cbor::put_byte_strings(out, gpu.excerpts);
}

void put_content(const HiddenGpu& gpu, cbor::Writer& out) {
  out.put_bytes(gpu.hash);
}

void put_content(const ProofTrailer& trailer, cbor::Writer& out) {
  out.open_array(2);
  out.put_bytes(trailer.coverage);
  out.put_text(trailer.log_proof);
}

Result<ProofItem> read_header_item(cbor::Reader& in) {
  ProofHeader out;
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_TRY(out.scope, in.read_bytes(1, proof_item_max));
  DAYMARK_TRY(out.charters, in.read_bytes(1, proof_item_max));
  if (!cbor::skip_null(in)) {
    DAYMARK_TRY(out.account, in.read_text(label_text_max));
  }
  return out;
}

Result<ProofItem> read_gpu_item(cbor::Reader& in) {
  // A period in another time zone touches one more UTC day, and one more may follow it.
  constexpr std::size_t days_max = period_days_max + 3;
  ProofGpu out;
  DAYMARK_TRY(const std::size_t items, in.enter_array(2 + (4 * days_max)));
  if (items % 4 != 1 && items % 4 != 2) return fail(errc::cbor_length);
  DAYMARK_TRY(out.member, in.read_bytes(1, proof_item_max));
  out.days.resize(items / 4);
  for (ProofDay& day : out.days) {
    for (ByteView* const part : {&day.head, &day.attestation, &day.labels, &day.hours}) {
      DAYMARK_TRY(*part, in.read_bytes(0, proof_item_max));
    }
  }
  if (items % 4 == 1) return out;
  DAYMARK_TRY(const std::size_t excerpts, in.enter_array(scope_size_max));
  if (excerpts == 0) return fail(errc::cbor_length);
  while (out.excerpts.size() < excerpts) {
    DAYMARK_TRY(out.excerpts.emplace_back(), in.read_bytes(0, proof_item_max));
  }
  return out;
}

Result<ProofItem> read_hidden_item(cbor::Reader& in) {
  DAYMARK_TRY(const Digest hash, in.read_array_of_bytes<sizeof(Digest)>());
  return HiddenGpu{hash};
}

Result<ProofItem> read_trailer_item(cbor::Reader& in) {
  ProofTrailer out;
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(out.coverage, in.read_bytes(1, proof_item_max));
  DAYMARK_TRY(out.log_proof, in.read_text(proof_item_max));
  return out;
}

}  // namespace

std::vector<Byte> print_item(const ProofItem& item) {
  std::vector<Byte> out = cbor::encode([&](cbor::Writer& writer) {
    writer.put_raw(ByteArray<item_head_size>{item_start});
    writer.put_unsigned(item.index());
    std::visit([&](const auto& content) { put_content(content, writer); }, item);
  });
  for (std::size_t i = 1; i < item_head_size; ++i)
    out[i] = static_cast<Byte>((out.size() - item_head_size) >> (8 * (item_head_size - 1 - i)));
  return out;
}

Result<std::optional<ProofItem>> take_item(ByteView& rest) {
  constexpr std::array readers{read_header_item, read_gpu_item, read_hidden_item,
                               read_trailer_item};
  if (rest.size() < item_head_size) return std::nullopt;
  if (rest.front() != item_start) return fail(errc::cbor_type);
  const std::size_t size = get_big_endian<std::uint32_t>(rest.subspan<1, 4>());
  if (size > proof_item_max) return fail(errc::cbor_length);
  if (rest.size() < item_head_size + size) return std::nullopt;
  cbor::Reader in(rest.subspan(item_head_size, size));
  rest = rest.subspan(item_head_size + size);
  DAYMARK_TRY(const std::uint64_t kind, in.read_unsigned_up_to(readers.size() - 1));
  DAYMARK_TRY(ProofItem out, readers.at(static_cast<std::size_t>(kind))(in));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace daymark::billing
