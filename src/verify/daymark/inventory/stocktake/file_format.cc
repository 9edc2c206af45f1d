#include <algorithm>

#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"

namespace daymark::stocktake::internal {

namespace {

/// Whether a text begins with a control character; U+0080 to U+009F command terminals as well.
bool is_control(std::string_view text) {
  const auto first = static_cast<Byte>(text.front());
  const bool is_c1 = first == 0xC2 && text.size() > 1 && static_cast<Byte>(text[1]) < 0xA0;
  return first < 0x20 || first == 0x7F || is_c1;
}

}  // namespace

bool begins_as(ByteView file, const FileForm& form) {
  cbor::Reader in(file);
  return enter_file(in, form).has_value();
}

Result<void> enter_file(cbor::Reader& in, const FileForm& form) {
  if (!in.enter_array_of(form.items)) return fail(errc::stocktake_form);
  const auto magic = in.read_text(form.magic.size());
  return magic && *magic == form.magic ? ok() : fail(errc::stocktake_form);
}

void open_file(cbor::Writer& out, const FileForm& form) {
  out.open_array(form.items);
  out.put_text(form.magic);
}

bool is_words(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (is_control(text.substr(at))) return false;
  }
  return true;
}

std::string fit_words(std::string_view text, std::size_t most) {
  const auto continues = [&](std::size_t at) {
    return (static_cast<Byte>(text[at]) & 0xC0U) == 0x80;
  };
  std::size_t end = std::min(text.size(), most);
  while (end < text.size() && end > 0 && continues(end))
    --end;
  std::string out(text.substr(0, end));
  for (std::size_t at = 0; at < out.size(); ++at) {
    if (is_control(std::string_view(out).substr(at)))
      out.replace(at, out[at] == '\xC2' ? 2 : 1, " ");
  }
  return out;
}

Result<std::string> read_words(cbor::Reader& in, WordSize size, FieldId field) {
  const std::uint32_t start = in.offset();
  DAYMARK_TRY(const std::string_view text, in.read_text(size.most, field));
  if (text.size() < size.least || !is_words(text)) {
    return fail(errc::stocktake_form, field, start);
  }
  return std::string(text);
}

}  // namespace daymark::stocktake::internal
