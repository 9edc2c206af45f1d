// CBOR arrays of like items, for the authority's messages.
#pragma once

#include <functional>
#include <vector>

#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"

namespace daymark::authority {

/// `put` is called with the writer and each item.
template <class Items, class Put>
void put_list(cbor::Writer& writer, const Items& items, const Put& put) {
  writer.open_array(items.size());
  for (const auto& item : items)
    std::invoke(put, writer, item);
}

/// `read` is called with the reader, and returns a Result<Item>. Errors: its own, errc::cbor_*.
template <class Item, class Read>
[[nodiscard]] Result<void> read_list(cbor::Reader& reader, std::size_t most, const Read& read,
                                     std::vector<Item>& out) {
  DAYMARK_TRY(const std::size_t count, reader.enter_array(most));
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(Item item, read(reader));
    out.push_back(std::move(item));
  }
  return ok();
}

/// Copies an array of at most `most` byte strings of 1 to `size_max` bytes. Errors: errc::cbor_*.
[[nodiscard]] inline Result<std::vector<std::vector<Byte>>> read_byte_strings(
    cbor::Reader& reader, std::size_t most, std::size_t size_max) {
  DAYMARK_TRY(const std::size_t count, reader.enter_array(most));
  std::vector<std::vector<Byte>> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const ByteView item, reader.read_bytes(1, size_max));
    out.emplace_back(item.begin(), item.end());
  }
  return out;
}

[[nodiscard]] inline std::vector<Byte> print_byte_strings(
    const std::vector<std::vector<Byte>>& items) {
  return cbor::encode(
      [&](cbor::Writer& writer) { put_list(writer, items, &cbor::Writer::put_bytes); });
}

/// The result views `body`. Errors: errc::cbor_*.
[[nodiscard]] inline Result<std::vector<ByteView>> parse_byte_strings(ByteView body,
                                                                      std::size_t most) {
  cbor::Reader reader(body);
  std::vector<ByteView> out;
  const auto read = [&](cbor::Reader& from) { return from.read_bytes(0, body.size()); };
  DAYMARK_CHECK(read_list(reader, most, read, out));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

}  // namespace daymark::authority
