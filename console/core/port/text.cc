// Text functions for the table readers. The browser supplies the Unicode tables, which would
// otherwise be a quarter of the module. console/src/core/instance.ts implements the imports.
#include "daymark/base/text.h"

#include <array>
#include <cerrno>
#include <cmath>

#include <iconv.h>

#include "daymark/base/input/unicode_nfc.h"

extern "C" {

/// Both write UTF-8 to `out` and return its size, which is 0 if the input is invalid.
[[clang::import_module("browser"), clang::import_name("decode")]] std::size_t browser_decode(
    const char* in, std::size_t size, char* out, const char* label);
[[clang::import_module("browser"), clang::import_name("normalize")]] std::size_t browser_normalize(
    const char* in, std::size_t size, char* out);

/// Every stream constructs a locale, but unformatted input never uses it. stocktake.cmake
/// redirects the constructor and the destructor here, so that no facet is linked.
void* __wrap__ZNSt3__26localeC1Ev(void* locale) {
  return locale;
}

void* __wrap__ZNSt3__26localeD1Ev(void* locale) {
  return locale;
}

}  // extern "C"

namespace {

constexpr std::array iconv_names{"gb18030",      "gbk",      "gb2312",    "big5",
                                 "big5-hkscs",   "cp932",    "shift_jis", "cp1252",
                                 "windows-1252", "utf-32le", "utf-32be"};
constexpr std::size_t character_max = 4;

}  // namespace

/// libxml2 also opens the opposite direction, but uses it only for writing.
iconv_t iconv_open(const char* to, const char* from) {
  const std::string name = daymark::ascii_lower(std::string_view(to) == "UTF-8" ? from : to);
  const auto* const found = std::ranges::find(iconv_names, name);
  return found == iconv_names.end() ? reinterpret_cast<iconv_t>(-1) : const_cast<char*>(*found);
}

int iconv_close(iconv_t) {
  return 0;
}

std::size_t iconv(iconv_t descriptor, char** in, std::size_t* in_left, char** out,
                  std::size_t* out_left) {
  const char* const name = static_cast<const char*>(descriptor);
  const bool extends_ascii = !std::string_view(name).starts_with("utf-32");
  while (*in_left > 0) {
    std::array<char, 4 * character_max> decoded{**in};
    std::size_t read = extends_ascii && (**in & 0x80) == 0 ? 1 : 0;
    std::size_t written = read;
    while (written == 0 && read < std::min(*in_left, character_max))
      written = browser_decode(*in, ++read, decoded.data(), name);
    if (written == 0 || written > *out_left) {
      errno = written > 0 ? E2BIG : (read < character_max ? EINVAL : EILSEQ);
      return static_cast<std::size_t>(-1);
    }
    *out = std::copy_n(decoded.data(), written, *out);
    *out_left -= written;
    *in += read;
    *in_left -= read;
  }
  return 0;
}

std::string daymark::to_nfc(std::string_view text) {
  const bool is_ascii = std::ranges::all_of(text, [](char c) { return (c & 0x80) == 0; });
  if (is_ascii || !is_valid_utf8(text)) return std::string(text);
  std::string out(3 * text.size(), '\0');  // NFC at most triples a text (Unicode annex 15).
  out.resize(browser_normalize(text.data(), text.size(), out.data()));
  return out;
}

std::from_chars_result std::from_chars(const char* first, const char* last, double& value,
                                       chars_format format) {
  // strtod would also accept leading space, a plus sign, hexadecimal digits and any exponent.
  std::string text(first, last);
  text = text.substr(0, text.find_first_of(format == chars_format::fixed ? "xXeE" : "xX"));
  if (text.find_first_of("+ \t\n\v\f\r") == 0) text.clear();
  char* stop = nullptr;
  errno = 0;
  const double number = std::strtod(text.c_str(), &stop);
  const char* const end = first + (stop - text.data());
  if (end == first) return {end, errc::invalid_argument};
  if (errno == ERANGE) return {end, errc::result_out_of_range};
  value = number;
  return {end, errc{}};
}
