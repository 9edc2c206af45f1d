#include <algorithm>

#include "daymark/base/input/utf16.h"
#include "daymark/evidence/evidence_text_internal.h"

namespace daymark::evidence {

namespace {

std::string without_white_space(std::string_view text) {
  std::string out(text);
  std::erase_if(out, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  return out;
}

}  // namespace

std::string plain_text(ByteView content) {
  const std::string_view text = text_of(content);
  if (text.starts_with(utf8_byte_order_mark))
    return std::string(text.substr(utf8_byte_order_mark.size()));
  const std::optional<std::endian> order = utf16_byte_order(text);
  if (!order) return std::string(text);
  // A binary value, such as a PCR, can begin like a byte order mark.
  const char32_t first = text.size() > 3 ? utf16_unit(text, 2, *order) : 0;
  const bool is_json = first == '{' || first == '[';
  for (std::size_t at = 2; !is_json && at + 1 < text.size(); at += 2)
    if (utf16_unit(text, at, *order) > 0xFF) return std::string(text);
  return from_utf16(text.substr(2), *order);
}

Result<std::vector<Byte>> from_any_base64(std::string_view text) {
  std::string plain = without_white_space(text);
  plain.erase(plain.find_last_not_of('=') + 1);
  std::ranges::replace(plain, '-', '+');
  std::ranges::replace(plain, '_', '/');
  plain.append((4 - plain.size() % 4) % 4, '=');
  return from_base64(plain);
}

Result<std::vector<Byte>> from_any_hex(std::string_view text) {
  std::string plain = without_white_space(text);
  if (plain.starts_with("0x") || plain.starts_with("0X")) plain.erase(0, 2);
  // "01:23:ef", as OpenSSL prints bytes.
  const bool is_parted = plain.size() > 2 && plain.size() % 3 == 2 && plain[2] == ':';
  for (std::size_t i = 2; is_parted && i < plain.size(); i += 3)
    if (plain[i] == ':') plain[i] = ' ';
  if (is_parted) std::erase(plain, ' ');
  return from_hex(plain);
}

std::optional<std::vector<Byte>> bytes_in_text(ByteView content) {
  constexpr std::size_t least = 16;
  const std::string text = plain_text(content);
  if (text.size() < least || text.contains("-----BEGIN")) return std::nullopt;
  auto hex = from_any_hex(text);
  if (hex) return *std::move(hex);
  auto base64 = from_any_base64(text);
  return base64 ? std::optional(*std::move(base64)) : std::nullopt;
}

}  // namespace daymark::evidence
