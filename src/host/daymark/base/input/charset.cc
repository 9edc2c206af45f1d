#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>

#include <iconv.h>

#include "daymark/base/input/charset_internal.h"
#include "daymark/base/input/encoding_errors.h"
#include "daymark/base/input/utf16.h"
#include "daymark/base/text.h"

namespace daymark::internal {

namespace {

struct CharsetEntry {
  std::string_view name;
  const char* iconv_name;  ///< Null if the conversion needs no iconv.
  std::size_t unit_size;
  std::string_view aliases;  ///< In lower case without punctuation, each between two spaces.
};

/// In the order of Charset. An alias selects the superset that Windows programs really write.
constexpr auto charset_entries = std::to_array<CharsetEntry>({
    {"UTF-8", nullptr, 1, " utf8 utf8sig utf8bom cp65001 ascii usascii "},
    {"UTF-16LE", nullptr, 2, " utf16le utf16 ucs2 ucs2le unicode cp1200 "},
    {"UTF-16BE", nullptr, 2, " utf16be ucs2be cp1201 "},
    {"UTF-32LE", "UTF-32LE", 4, " utf32le utf32 "},
    {"UTF-32BE", "UTF-32BE", 4, " utf32be "},
    {"GB18030", "GB18030", 1, " gb18030 gbk gb2312 euccn cp936 ms936 windows936 936 cp54936 "},
    {"Big5", "BIG5", 1, " big5 cp950 ms950 windows950 950 "},
    {"Big5-HKSCS", "BIG5-HKSCS", 1, " big5hkscs "},
    {"Shift-JIS", "CP932", 1, " shiftjis sjis cp932 ms932 windows932 932 windows31j mskanji "},
    {"Windows-1252", "CP1252", 1, " windows1252 cp1252 1252 latin1 iso88591 "},
});

const CharsetEntry& charset_entry(Charset charset) {
  return charset_entries.at(static_cast<std::size_t>(charset));
}

}  // namespace

std::string_view charset_name(Charset charset) {
  return charset_entry(charset).name;
}

std::optional<Charset> find_charset(std::string_view name) {
  std::string key = ascii_lower(name);
  std::erase_if(key, [](char c) { return c == '-' || c == '_' || c == ' '; });
  key = " " + key + " ";
  for (std::size_t i = 0; i < charset_entries.size(); ++i)
    if (charset_entries.at(i).aliases.contains(key)) return static_cast<Charset>(i);
  return std::nullopt;
}

std::size_t ascii_length(std::string_view bytes) {
  std::size_t at = 0;
  while (at < bytes.size() && static_cast<unsigned char>(bytes[at]) < 0x80)
    ++at;
  return at;
}

std::size_t valid_utf8_length(std::string_view bytes) {
  std::size_t at = ascii_length(bytes);
  while (at < bytes.size()) {
    const auto lead = static_cast<unsigned char>(bytes[at]);
    const auto size = static_cast<std::size_t>(std::countl_one(lead));
    if (!is_valid_utf8(bytes.substr(at, size))) break;
    at += size;
    at += ascii_length(bytes.substr(at));
  }
  return at;
}

void CharsetConverter::Closer::operator()(void* descriptor) const {
  iconv_close(descriptor);
}

Outcome<CharsetConverter> CharsetConverter::open(Charset charset) {
  const CharsetEntry& entry = charset_entry(charset);
  CharsetConverter out;
  out.charset_ = charset;
  if (entry.iconv_name == nullptr) return out;
  iconv_t descriptor = iconv_open("UTF-8", entry.iconv_name);
  if (std::bit_cast<std::intptr_t>(descriptor) == -1)
    return refuse(errc::encoding_unavailable, "", std::string(entry.name));
  out.descriptor_.reset(descriptor);
  return out;
}

std::size_t CharsetConverter::append_by_iconv(std::string& out, std::string_view bytes) {
  // Small pieces keep the cost of an invalid byte constant, because iconv converts ahead.
  std::array<char, 256> input{};
  std::array<char, 4 * input.size()> output{};
  std::size_t done = 0;
  while (done < bytes.size()) {
    const std::size_t size = bytes.copy(input.data(), input.size(), done);
    char* from = input.data();
    char* to = output.data();
    std::size_t input_left = size;
    std::size_t output_left = output.size();
    iconv(descriptor_.get(), &from, &input_left, &to, &output_left);
    out.append(output.data(), to);
    done += size - input_left;
    if (input_left < size) continue;
    // Windows writes the euro sign as this byte, which GB18030 does not define.
    if (charset_ != Charset::gb18030 || bytes[done] != '\x80') break;
    out += "€";
    ++done;
  }
  return done;
}

std::size_t CharsetConverter::append_valid(std::string& out, std::string_view bytes) {
  if (descriptor_) return append_by_iconv(out, bytes);
  if (charset_ == Charset::utf16_little) return append_valid_utf16(out, bytes, std::endian::little);
  if (charset_ == Charset::utf16_big) return append_valid_utf16(out, bytes, std::endian::big);
  const std::size_t size = valid_utf8_length(bytes);
  out += bytes.substr(0, size);
  return size;
}

std::size_t CharsetConverter::append(std::string& out, std::string_view bytes, bool is_end) {
  std::size_t done = 0;
  while (true) {
    done += append_valid(out, bytes.substr(done));
    const std::size_t left = bytes.size() - done;
    if (left == 0 || (!is_end && left < character_max)) return done;
    out += replacement_character;
    done += std::min(left, charset_entry(charset_).unit_size);
  }
}

}  // namespace daymark::internal
