#include "daymark/workbook/table_file.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/input/encoding.h"
#include "daymark/base/input/encoding_errors.h"
#include "daymark/base/input/utf16.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/workbook/sheets.h"
#include "daymark/workbook/workbook.h"

namespace daymark::workbook {

namespace {

void warn_about_table(const std::string& path, const std::string& text) {
  write_log(LogLevel::warning, sanitise(path), sanitise(text));
}

Outcome<std::string> decoded_table(std::string bytes, const std::string& path) {
  Outcome<DecodedText> decoded = decode_text(std::move(bytes));
  if (!decoded) {
    decoded.error().subject = path;
    return std::unexpected(std::move(decoded).error());
  }
  const auto& [text, encoding] = *decoded;
  if (!encoding.is_assumed) return std::move(decoded->text);
  if (has_undecodable_bytes(text)) {
    const auto before = std::string_view(text).substr(0, text.find(replacement_character));
    return refuse(errc::encoding_invalid, path,
                  fmt::format("line {}, {}", std::ranges::count(before, '\n') + 1, encoding.name));
  }
  warn_about_table(path, fmt::format("The encoding was assumed to be {}. If names look wrong, "
                                     "save the file as UTF-8.",
                                     encoding.name));
  return std::move(decoded->text);
}

Result<std::string> first_sheet(ByteView file, const std::string& path) {
  Result<std::vector<Sheet>> sheets = read_sheets(file);
  if (!sheets) {
    // The fault can be in a sheet that is not needed.
    DAYMARK_TRY(std::string text, read_workbook(file));
    warn_about_table(path, "Only the first sheet was read. Another is damaged or too large.");
    return text;
  }
  std::erase_if(*sheets, [](const Sheet& one) { return one.text.empty(); });
  const auto visible = std::ranges::find(*sheets, false, &Sheet::is_hidden);
  Sheet& chosen = visible == sheets->end() ? sheets->front() : *visible;
  std::vector<std::string_view> others;
  for (const Sheet& one : *sheets)
    if (&one != &chosen) others.emplace_back(one.name);
  if (!others.empty()) {
    warn_about_table(path, fmt::format(R"(Only the sheet "{}" was read, and not "{}". Put all )"
                                       "rows that you need into that sheet.",
                                       chosen.name, fmt::join(others, R"(", ")")));
  }
  return std::move(chosen.text);
}

}  // namespace

Outcome<std::string> read_table(const std::string& path, std::size_t limit,
                                std::string_view sheet) {
  DAYMARK_TRY(std::string bytes, read_text(path, limit));
  const ByteView file = bytes_of(bytes);
  if (!is_workbook(file)) return decoded_table(std::move(bytes), path);
  return about(sheet.empty() ? first_sheet(file, path) : read_workbook(file, sheet), path);
}

}  // namespace daymark::workbook
