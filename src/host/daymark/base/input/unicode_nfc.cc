#include "daymark/base/input/unicode_nfc.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <vector>

#include <utf8proc.h>

namespace daymark {

std::string to_nfc(std::string_view text) {
  if (std::ranges::all_of(text, [](char c) { return (c & 0x80) == 0; })) return std::string(text);
  const std::vector<utf8proc_uint8_t> bytes(text.begin(), text.end());
  // Without UTF8PROC_STABLE, utf8proc would also form the characters that NFC excludes.
  constexpr auto options = static_cast<utf8proc_option_t>(UTF8PROC_COMPOSE | UTF8PROC_STABLE);
  utf8proc_uint8_t* mapped = nullptr;
  const auto size = utf8proc_map(bytes.data(), std::ssize(bytes), &mapped, options);
  const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owner(mapped, &std::free);
  return size < 0 ? std::string(text) : std::string(mapped, std::next(mapped, size));
}

}  // namespace daymark
