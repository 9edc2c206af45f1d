
#include "daymark/cbor/items.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/part_values_internal.h"
#include "daymark/evidence/nvidia/spdm_cursor_internal.h"

namespace daymark::evidence {

namespace {

// Keys of a measurement's values.
constexpr std::int64_t value_svn = 1;
constexpr std::int64_t value_digests = 2;
constexpr std::int64_t value_raw = 4;
constexpr std::int64_t value_name = 11;
/// "spdm-indirect" of the TCG's concise evidence: {0: [blocks]}.
constexpr std::int64_t value_blocks = 12;

constexpr std::uint64_t tag_svn = 552;
constexpr std::uint64_t tag_minimum_svn = 553;
constexpr std::uint64_t tag_raw = 560;
constexpr std::size_t part_bytes_max = 4096;

std::unexpected<Error> part_refused(const CborItem& item) {
  return item.fail_here(errc::corim_form, field::corim_part);
}

Result<void> read_part_digests(const CborItem& list, PartValue& out) {
  DAYMARK_TRY(const auto items, list.items(field::corim_part));
  for (const CborItem& item : items) {
    DAYMARK_TRY(const auto pair, item.items(field::corim_part));
    if (pair.size() != 2) return part_refused(item);
    DAYMARK_TRY(const std::int64_t algorithm, pair[0].integer(field::corim_part));
    DAYMARK_TRY(const ByteView value, pair[1].bytes(1, part_bytes_max, field::corim_part));
    out.digests.push_back({algorithm, cbor::owned(value)});
  }
  return ok();
}

Result<void> read_part_svn(const CborItem& item, PartValue& out) {
  if (item.tag() != 0 && item.tag() != tag_svn && item.tag() != tag_minimum_svn) {
    return part_refused(item);
  }
  out.svn_is_minimum = item.tag() == tag_minimum_svn;
  DAYMARK_TRY(out.svn, item.content().unsigned_integer(field::corim_part));
  return ok();
}

Result<void> read_part_raw(const CborItem& item, PartValue& out) {
  if (item.tag() != 0 && item.tag() != tag_raw) return part_refused(item);
  DAYMARK_TRY(const ByteView bytes, item.content().bytes(0, part_bytes_max, field::corim_part));
  out.raw = cbor::owned(bytes);
  return ok();
}

Result<void> read_part_blocks(const CborItem& item, PartValue& out) {
  const auto list = item.find(0);
  if (!list) return part_refused(item);
  DAYMARK_TRY(const auto numbers, list->items(field::corim_part));
  for (const CborItem& number : numbers) {
    DAYMARK_TRY(const std::uint64_t block, number.unsigned_integer(field::corim_part));
    if (block > 0xFF) return part_refused(number);
    out.blocks.push_back(static_cast<Byte>(block));
  }
  return ok();
}

Result<void> read_part_entry(const CborPair& entry, PartValue& out) {
  switch (entry.key.integer().value_or(-1)) {
    case value_svn: return read_part_svn(entry.value, out);
    case value_digests: return read_part_digests(entry.value, out);
    case value_raw: return read_part_raw(entry.value, out);
    case value_blocks: return read_part_blocks(entry.value, out);
    case value_name: return ok();
    default: out.has_more = true; return ok();
  }
}

/// {? 0: key, 1: values}
Result<PartValue> read_part_value(const CborItem& environment, const CborItem& measurement) {
  const auto values = measurement.find(1);
  if (!values) return part_refused(measurement);
  PartValue out;
  out.environment = cbor::owned(environment.raw());
  out.words = cbor_words(environment);
  if (const auto key = measurement.find(0)) {
    out.key = cbor::owned(key->raw());
    out.words += " " + cbor_words(*key);
  }
  DAYMARK_TRY(const auto entries, values->pairs(field::corim_part));
  for (const CborPair& entry : entries)
    DAYMARK_CHECK(read_part_entry(entry, out));
  return out;
}

constexpr std::uint64_t tag_contents = 570;
constexpr std::uint64_t tag_concise_evidence = 571;
constexpr std::int64_t named_sha384 = 7;
constexpr std::int64_t named_sha512 = 8;
constexpr std::size_t named_sha384_size = 48;
constexpr std::size_t svn_size_max = 8;

/// A digest, a security version or a raw value, as the block's type says.
void add_block(const MeasurementBlock& block, PartValue& out) {
  const std::vector<Byte> value(block.value.begin(), block.value.end());
  if (!block.raw) {
    out.digests.push_back({value.size() == named_sha384_size ? named_sha384 : named_sha512, value});
  } else if (block.type == SpdmValueType::secure_version && value.size() <= svn_size_max) {
    out.svn = little_endian(value);
  } else {
    out.raw = value;
  }
}

/// {0: [+ 571({0: {0: triples}})], …}
Result<std::vector<PartValue>> read_contents(const CborItem& root) {
  const auto refused = [&] { return root.fail_here(errc::corim_form, field::corim_part); };
  const auto list = root.tag() == tag_contents ? root.content().find(0) : std::nullopt;
  if (!list) return refused();
  DAYMARK_TRY(const auto evidence, list->items(field::corim_part));
  std::vector<PartValue> out;
  for (const CborItem& one : evidence) {
    const auto kinds = one.tag() == tag_concise_evidence ? one.content().find(0) : std::nullopt;
    const auto triples = kinds ? kinds->find(0) : std::nullopt;
    if (!triples) return refused();
    DAYMARK_TRY(auto parts, read_part_values(*triples));
    out.insert(out.end(), std::make_move_iterator(parts.begin()),
               std::make_move_iterator(parts.end()));
  }
  return out;
}

/// {0: {1: vendor, 2: model, 3: layer}}
PartValue certified_part(const TcbInfo& info) {
  PartValue out;
  out.environment = cbor::encode([&](cbor::Writer& writer) {
    writer.open_map(1);
    writer.put_integer(0);
    writer.open_map(3);
    writer.put_integer(1);
    writer.put_text(info.vendor);
    writer.put_integer(2);
    writer.put_text(info.model);
    writer.put_integer(3);
    writer.put_unsigned(info.layer);
  });
  out.words = info.vendor + " " + info.model;
  out.svn = info.svn;
  for (const FirmwareIdentity& one : info.firmware)
    out.digests.push_back({named_sha384, {one.begin(), one.end()}});
  return out;
}

}  // namespace

Result<std::vector<PartValue>> read_part_values(const CborItem& triples) {
  DAYMARK_TRY(const auto items, triples.items(field::corim_part));
  std::vector<PartValue> out;
  for (const CborItem& item : items) {
    DAYMARK_TRY(const auto triple, item.items(field::corim_part));
    if (triple.size() != 2) return part_refused(item);
    DAYMARK_TRY(const auto measurements, triple[1].items(field::corim_part));
    for (const CborItem& measurement : measurements) {
      DAYMARK_TRY(out.emplace_back(), read_part_value(triple[0], measurement));
    }
  }
  return out;
}

Result<std::vector<PartValue>> stated_parts(const SpdmReport& report,
                                            const CertifiedDevice& device) {
  const MeasurementBlock* const manifest = report.block(manifest_block);
  if (manifest == nullptr) return fail(errc::rim_manifest, field::measurement_block);
  DAYMARK_TRY(const CborTree tree, CborTree::parse(manifest->value));
  DAYMARK_TRY(auto out, read_contents(tree.root()));
  for (PartValue& part : out) {
    for (const Byte index : part.blocks) {
      if (const MeasurementBlock* const block = report.block(index)) add_block(*block, part);
    }
  }
  if (device.tcb) out.push_back(certified_part(*device.tcb));
  return out;
}

}  // namespace daymark::evidence
