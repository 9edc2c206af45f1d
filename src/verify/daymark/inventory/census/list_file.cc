#include "daymark/inventory/census/list_file.h"

#include <algorithm>

#include "daymark/cbor/items.h"
#include "daymark/cbor/layout.h"
#include "daymark/inventory/census/packed_inventory.h"
#include "daymark/inventory/list/errors.h"

namespace daymark::census {

namespace {

using cbor::Reader;
using cbor::Writer;

constexpr cbor::FileFormat lists_format{"daymark fleet lists v1", 2, errc::census_form};
constexpr std::size_t lists_max = 1'000'000;
constexpr std::size_t entries_max = 10'000'000;
constexpr std::size_t text_max = std::size_t{64} << 10U;
constexpr std::size_t list_items = 5;
constexpr std::size_t entry_items = 2 + fact_count;

void put_entry(Writer& out, const EntryView& entry) {
  out.open_array(entry_items);
  out.put_unsigned(entry.line);
  out.put_unsigned(entry.count);
  for (const std::string_view text : entry.facts.texts)
    out.put_text(text);
}

Result<EntryView> read_entry(Reader& in) {
  EntryView out;
  DAYMARK_CHECK(in.enter_array_of(entry_items));
  DAYMARK_TRY(out.line, in.read_unsigned());
  DAYMARK_TRY(out.count, cbor::read_as<std::uint32_t>(in, UINT32_MAX));
  for (std::string_view& text : out.facts.texts) {
    DAYMARK_TRY(text, in.read_text(text_max));
  }
  return out;
}

Result<PackedList> read_one(Reader& in) {
  PackedList out;
  DAYMARK_CHECK(in.enter_array_of(list_items));
  DAYMARK_TRY(out.file, in.read_text(text_max));
  DAYMARK_TRY(const std::uint64_t kind, in.read_unsigned_up_to(list_kind_count));
  if (kind == 0) return fail(errc::census_form);
  out.kind = static_cast<ListKind>(kind);
  DAYMARK_TRY(out.signer, in.read_text(text_max));
  DAYMARK_TRY(out.taken.value, cbor::read_as<std::int64_t>(in, cbor::millis_max));
  DAYMARK_TRY(const std::size_t entries, in.enter_array(entries_max));
  for (std::size_t i = 0; i < entries; ++i) {
    DAYMARK_TRY(const EntryView entry, read_entry(in));
    out.entries.push_back(entry);
  }
  return out;
}

}  // namespace

std::vector<Byte> print_packed_lists(std::span<const PackedList> lists) {
  return cbor::encode([&](Writer& out) {
    lists_format.open(out);
    out.open_array(lists.size());
    for (const PackedList& list : lists) {
      out.open_array(list_items);
      out.put_text(list.file);
      out.put_unsigned(static_cast<std::uint64_t>(list.kind));
      out.put_text(list.signer);
      out.put_unsigned(static_cast<std::uint64_t>(std::max<std::int64_t>(list.taken.value, 0)));
      out.open_array(list.entries.size());
      for (std::size_t i = 0; i < list.entries.size(); ++i)
        put_entry(out, list.entries[i]);
    }
  });
}

Result<std::vector<PackedList>> parse_packed_lists(ByteView file) {
  Reader in(file);
  DAYMARK_CHECK(lists_format.enter(in));
  DAYMARK_TRY(std::vector<PackedList> out, cbor::read_list(in, lists_max, read_one));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_lists(std::span<const List> lists) {
  return print_packed_lists(pack(lists));
}

Result<std::vector<List>> parse_lists(ByteView file) {
  DAYMARK_TRY(const std::vector<PackedList> packed, parse_packed_lists(file));
  std::vector<List> out;
  std::ranges::transform(packed, std::back_inserter(out), unpack);
  return out;
}

void take_in(List list, std::vector<List>& lists) {
  const auto known = std::ranges::find(lists, list.file, &List::file);
  if (known == lists.end()) {
    lists.push_back(std::move(list));
  } else {
    *known = std::move(list);
  }
}

}  // namespace daymark::census
