#include <algorithm>
#include <bit>

#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure.h"
#include "daymark/usage/disclosure/disclosure_excerpt.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"
#include "daymark/usage/disclosure/disclosure_parts_internal.h"

namespace daymark::usage {

namespace {

using internal::ByteSink;

constexpr std::size_t piece_size = std::size_t{1} << 16U;

/// Runs `write` on a writer of unlimited size, and returns the bytes.
template <class Write>
Result<std::vector<Byte>> written(Write write) {
  std::vector<Byte> room(piece_size);
  ByteSink out;
  cbor::Writer writer(room, out);
  DAYMARK_CHECK(write(writer));
  DAYMARK_CHECK(writer.flush());
  return std::move(out.bytes);
}

/// Returns the root and sums of a tree of `records`. If `before` is not empty, they are appended to
/// that saved ledger.
Result<ledger::Head> head_of(std::span<const ledger::UsageRecord> records, ByteView before = {}) {
  ledger::SumTree tree(internal::any_peak);
  if (!before.empty()) DAYMARK_CHECK(tree.restore(before, internal::any_peak));
  for (const ledger::UsageRecord& record : records)
    DAYMARK_CHECK(tree.append(record));
  return tree.head();
}

Result<void> put_record(const ledger::UsageRecord& record, cbor::Writer& out) {
  ByteArray<ledger::record_size_max> room{};
  DAYMARK_TRY(const ByteView encoded, ledger::encode(record, room));
  out.put_bytes(encoded);
  return ok();
}

/// Writes a ledger with some of its records hidden.
class PartWriter {
 public:
  PartWriter(const ShownRecords& shown, cbor::Writer& out)
      : records_(shown.from->chip.records),
        places_(shown.places),
        before_(shown.from->ledger_before),
        first_(shown.from->chip.ledger.size.value - records_.size()),
        out_(out) {}

  /// Writes the records from `begin` up to but not including `end`, which fill one subtree.
  Result<void> put(std::size_t begin, std::size_t end) {
    if (end <= first_) return put_before(begin, end);
    if (begin >= first_) {
      const auto next = std::ranges::lower_bound(places_, begin - first_);
      const bool is_hidden = next == places_.end() || *next >= end - first_;
      if (is_hidden) return put_hidden(begin - first_, end - first_);
      if (end - begin == 1) return put_record(records_[begin - first_], out_);
    }
    const std::size_t split = begin + std::bit_floor(end - begin - 1);
    DAYMARK_CHECK(put(begin, split));
    return put(split, end);
  }

 private:
  /// Writes a hidden subtree that precedes the first record. A saved ledger contains its size and
  /// one subtree for each set bit of that size, and the range is either one of these subtrees or
  /// all of them.
  Result<void> put_before(std::size_t begin, std::size_t end) {
    constexpr std::size_t size_bytes = sizeof(std::uint64_t);
    constexpr std::size_t node = ledger::SumTree::node_size;
    std::vector<Byte> part(size_bytes);
    put_big_endian(std::uint64_t{end - begin}, std::span(part).first<size_bytes>());
    const ByteView nodes =
        before_.subspan(size_bytes + node * static_cast<std::size_t>(std::popcount(begin)),
                        node * static_cast<std::size_t>(std::popcount(end - begin)));
    part.insert(part.end(), nodes.begin(), nodes.end());
    DAYMARK_TRY(const ledger::Head head, head_of({}, part));
    cbor::put_layout(out_, internal::hidden_layout, head);
    return ok();
  }

  Result<void> put_hidden(std::size_t begin, std::size_t end) {
    DAYMARK_TRY(const ledger::Head head, head_of(records_.subspan(begin, end - begin)));
    cbor::put_layout(out_, internal::hidden_layout, head);
    return ok();
  }

  std::span<const ledger::UsageRecord> records_;
  std::span<const std::size_t> places_;
  ByteView before_;
  std::size_t first_;  ///< The index of the first record in the ledger.
  cbor::Writer& out_;
};

Result<void> put_chip(const ShownRecords& shown, cbor::Writer& out) {
  const AttestedRecords& from = *shown.from;
  DAYMARK_TRY(const ledger::Head head, head_of(from.chip.records, from.ledger_before));
  if (head != from.chip.ledger) return fail(errc::ledger_not_counted);
  DAYMARK_TRY(const std::vector<Byte> parts, written([&](cbor::Writer& writer) -> Result<void> {
                if (head.size.value == 0) return ok();
                return PartWriter(shown, writer).put(0, head.size.value);
              }));
  out.open_array(4);
  out.put_text(from.chip.name);
  out.put_bytes(from.key.bytes);
  out.put_bytes(from.attestation);
  out.put_bytes(parts);
  return ok();
}

void put_label(const JobId& job, const JobLabel& label, cbor::Writer& out) {
  out.open_array(6);
  out.put_bytes(job.bytes);
  out.put_bytes(label.salt);
  for (const std::string* text : {&label.name, &label.user, &label.account, &label.partition})
    out.put_text(*text);
}

JobLabels with_extensions(const JobLabels& labels) {
  JobLabels out = labels;
  for (const auto& [job, label] : labels) {
    const bool has_seed = label.seed && is_bound(label);
    if (!has_seed && label.program.empty()) continue;
    out[internal::extension_id(job)] = {
        has_seed ? *label.seed : ByteArray<16>{}, {}, label.program, {}, {}};
  }
  return out;
}

void put_labels(const JobLabels& labels, cbor::Writer& out) {
  const JobLabels all = with_extensions(labels);
  out.open_array(all.size());
  for (const auto& [job, label] : all)
    put_label(job, label, out);
}

/// A record that an excerpt keeps, and its index in the whole ledger.
using KeptRecord = std::pair<std::uint64_t, const ledger::UsageRecord*>;

/// Writes the subtree of `count` records from `begin` on. `kept` are those in it that stay shown.
Result<void> put_excerpt(const internal::LedgerParts& parts, std::span<const KeptRecord> kept,
                         std::uint64_t begin, std::uint64_t count, cbor::Writer& out) {
  if (kept.empty()) {
    DAYMARK_TRY(const ledger::Head head, internal::head_of_subtree(parts, begin, count));
    cbor::put_layout(out, internal::hidden_layout, head);
    return ok();
  }
  if (count == 1) return put_record(*kept.front().second, out);
  const std::uint64_t left = std::bit_floor(count - 1);
  const auto split = std::ranges::lower_bound(kept, begin + left, {}, &KeptRecord::first);
  DAYMARK_CHECK(put_excerpt(parts, {kept.begin(), split}, begin, left, out));
  return put_excerpt(parts, {split, kept.end()}, begin + left, count - left, out);
}

Result<std::vector<Byte>> excerpt_of_parts(ByteView encoded, const ChipId& chip,
                                           std::span<const std::size_t> places) {
  DAYMARK_TRY(const internal::LedgerParts parts, internal::read_ledger_parts(encoded, chip));
  std::vector<KeptRecord> kept;
  std::uint64_t hidden = 0;
  auto tree = parts.hidden.begin();
  for (const std::size_t place : places) {
    for (; tree != parts.hidden.end() && tree->shown <= place; ++tree)
      hidden += tree->head.size.value;
    kept.emplace_back(hidden + place, &parts.records.at(place));
  }
  return written([&](cbor::Writer& out) {
    return parts.size == 0 ? ok() : put_excerpt(parts, kept, 0, parts.size, out);
  });
}

struct EncodedChip {
  crypto::PublicKey key;
  ByteView attestation;
  ByteView parts;
};

Result<EncodedChip> find_chip(ByteView file, const ChipId& chip) {
  cbor::Reader in(file);
  DAYMARK_CHECK(in.enter_array_of(4));
  DAYMARK_CHECK(in.read_unsigned());
  DAYMARK_CHECK(in.read_text(file.size()));
  DAYMARK_TRY(const std::size_t chips, in.enter_array(file.size()));
  for (std::size_t i = 0; i < chips; ++i) {
    EncodedChip out;
    DAYMARK_CHECK(in.enter_array_of(4));
    DAYMARK_CHECK(in.read_text(file.size()));
    DAYMARK_TRY(out.key.bytes, in.read_array_of_bytes<sizeof out.key.bytes>());
    DAYMARK_TRY(out.attestation, in.read_bytes(1, file.size()));
    DAYMARK_TRY(out.parts, in.read_bytes(0, file.size()));
    if (crypto::chip_id(out.key) == chip) return out;
  }
  return fail(errc::usage_proof_chip);
}

}  // namespace

Result<std::vector<Byte>> excerpt_usage_proof(ByteView file, const ChipId& chip,
                                              std::span<const std::size_t> places,
                                              const JobLabels& labels) {
  DAYMARK_TRY(const EncodedChip found, find_chip(file, chip));
  DAYMARK_TRY(const std::vector<Byte> parts, excerpt_of_parts(found.parts, chip, places));
  return written([&](cbor::Writer& out) {
    out.open_array(4);
    out.put_unsigned(internal::proof_version);
    out.put_text("");
    out.open_array(1);
    out.open_array(4);
    out.put_text("");
    for (const ByteView part : {ByteView(found.key.bytes), found.attestation, ByteView(parts)})
      out.put_bytes(part);
    put_labels(labels, out);
    return ok();
  });
}

Result<std::vector<Byte>> print_usage_proof(std::span<const ShownRecords> chips,
                                            const std::string& month, const JobLabels& labels) {
  return written([&](cbor::Writer& out) -> Result<void> {
    out.open_array(4);
    out.put_unsigned(internal::proof_version);
    out.put_text(month);
    out.open_array(chips.size());
    for (const ShownRecords& chip : chips)
      DAYMARK_CHECK(put_chip(chip, out));
    put_labels(labels, out);
    return ok();
  });
}

}  // namespace daymark::usage
