
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"

namespace daymark::stocktake::internal {

namespace {

/// True if the text begins with a C0 or C1 control character or DEL.
bool is_control(std::string_view text) {
  const auto first = static_cast<Byte>(text.front());
  const bool is_c1 = first == 0xC2 && text.size() > 1 && static_cast<Byte>(text[1]) < 0xA0;
  return first < 0x20 || first == 0x7F || is_c1;
}

}  // namespace

bool is_plain_text(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (is_control(text.substr(at))) return false;
  }
  return true;
}

std::string fit_text(std::string_view text, std::size_t most) {
  return sanitise(utf8_prefix(text, most), {.replacement = ' '});
}

Result<std::string> read_plain_text(cbor::Reader& in, TextSize size, FieldId field) {
  const std::uint32_t start = in.offset();
  DAYMARK_TRY(const std::string_view text, in.read_text(size.most, field));
  if (text.size() < size.least || !is_plain_text(text)) {
    return fail(errc::stocktake_form, field, start);
  }
  return std::string(text);
}

}  // namespace daymark::stocktake::internal
