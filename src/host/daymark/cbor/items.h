// Reads and writes the CBOR items that records with vectors and strings have in common: lists,
// copied byte strings, nulls, bounded numbers and the marker at the start of a file.
//
// cbor/layout.h describes fixed records, but cannot allocate. Unless a function says otherwise, its
// errors are those of cbor::Reader, with `field` as their field.
#pragma once

#include <functional>
#include <string_view>
#include <type_traits>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"

namespace daymark::cbor {

/// 9999-12-31T23:59:59.999Z, the last time that RFC 3339 can represent.
inline constexpr std::uint64_t unix_millis_max = 253'402'300'799'999;

/// Copies a view, so that the bytes outlive the reader's input.
[[nodiscard]] inline std::vector<Byte> owned(ByteView bytes) {
  return {bytes.begin(), bytes.end()};
}

/// Copies a byte string of `least` to `most` bytes.
[[nodiscard]] inline Result<std::vector<Byte>> read_owned(Reader& in, std::size_t least,
                                                          std::size_t most,
                                                          FieldId field = no_field) {
  DAYMARK_TRY(const ByteView bytes, in.read_bytes(least, most, field));
  return owned(bytes);
}

[[nodiscard]] inline Result<Digest> read_hash(Reader& in) {
  return in.read_array_of_bytes<sizeof(Digest)>();
}

/// Reads an unsigned number of at most `most`, which must fit into the integer or enum `Number`.
template <class Number>
[[nodiscard]] Result<Number> read_as(Reader& in, std::uint64_t most, FieldId field = no_field) {
  DAYMARK_TRY(const std::uint64_t value, in.read_unsigned_up_to(most, field));
  return static_cast<Number>(value);
}

/// Reads milliseconds since 1970, up to unix_millis_max.
[[nodiscard]] inline Result<UnixMillis> read_unix_millis(Reader& in, FieldId field = no_field) {
  DAYMARK_TRY(const std::int64_t value, read_as<std::int64_t>(in, unix_millis_max, field));
  return UnixMillis{value};
}

/// Consumes the next item if it is null, and returns whether it was.
[[nodiscard]] inline bool skip_null(Reader& in) {
  return in.next_is_null() && in.read_null().has_value();
}

/// The type of the items that `Read` returns.
template <class Read>
using ItemOf = std::invoke_result_t<const Read&, Reader&>::value_type;

/// Reads an array of at most `most` items. `read` takes the reader and returns a Result.
template <class Read>
[[nodiscard]] Result<std::vector<ItemOf<Read>>> read_list(Reader& in, std::size_t most,
                                                          const Read& read,
                                                          FieldId field = no_field) {
  DAYMARK_TRY(const std::size_t count, in.enter_array(most, field));
  std::vector<ItemOf<Read>> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(auto item, read(in));
    out.push_back(std::move(item));
  }
  return out;
}

/// Writes an array. `put` is called with the writer and each item.
template <class Items, class Put>
void put_list(Writer& out, const Items& items, const Put& put) {
  out.open_array(items.size());
  for (const auto& item : items)
    std::invoke(put, out, item);
}

/// Copies an array of at most `most` byte strings of 1 to `size_max` bytes.
[[nodiscard]] inline Result<std::vector<std::vector<Byte>>> read_byte_strings(
    Reader& in, std::size_t most, std::size_t size_max, FieldId field = no_field) {
  const auto read = [&](Reader& from) { return read_owned(from, 1, size_max, field); };
  return read_list(in, most, read, field);
}

template <class Items>
void put_byte_strings(Writer& out, const Items& items) {
  put_list(out, items, &Writer::put_bytes);
}

/// Writes the digests, one after another, as one byte string.
inline void put_digests(Writer& out, const std::vector<Digest>& digests) {
  out.open_bytes(digests.size() * sizeof(Digest));
  for (const Digest& one : digests)
    out.put_raw(one);
}

/// Parses a message that is one array of byte strings. The result views `body`.
[[nodiscard]] inline Result<std::vector<ByteView>> parse_byte_strings(ByteView body,
                                                                      std::size_t most) {
  Reader in(body);
  const auto read = [&](Reader& from) { return from.read_bytes(0, body.size()); };
  DAYMARK_TRY(std::vector<ByteView> out, read_list(in, most, read));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

[[nodiscard]] inline std::vector<Byte> print_byte_strings(
    const std::vector<std::vector<Byte>>& items) {
  return encode([&](Writer& out) { put_byte_strings(out, items); });
}

/// A file that is an array of `items` elements, the first of which is the text `magic`.
struct FileFormat {
  std::string_view magic;
  std::size_t items;
  Errc malformed;

  /// Reads up to the second element. Errors: `malformed`.
  [[nodiscard]] Result<void> enter(Reader& in) const {
    const bool found = in.enter_array_of(items) && in.read_text(magic.size()) == magic;
    return found ? ok() : fail(malformed);
  }

  /// Writes up to the second element.
  void open(Writer& out) const {
    out.open_array(items);
    out.put_text(magic);
  }

  /// Reads only the first bytes of the file.
  [[nodiscard]] bool matches(ByteView file) const {
    Reader in(file);
    return enter(in).has_value();
  }
};

}  // namespace daymark::cbor
