#include <charconv>
#include <utility>

#include "daymark/workbook/sheet_internal.h"
#include "daymark/workbook/workbook.h"

namespace daymark::workbook {

namespace {

/// The character that "_x000D_" at the start of `text` stands for; none for other text.
std::optional<char> escaped(std::string_view text) {
  constexpr std::size_t size = 7;
  if (text.size() < size || !text.starts_with("_x") || text[size - 1] != '_') return std::nullopt;
  unsigned code = 0;
  const char* const end = text.data() + size - 1;
  const auto [stop, error] = std::from_chars(text.data() + 2, end, code, 16);
  if (error != std::errc{} || stop != end || code >= 0x80) return std::nullopt;
  return code < ' ' ? ' ' : static_cast<char>(code);
}

}  // namespace

std::string plain_text(std::string_view written) {
  constexpr std::size_t escape_size = 7;
  if (!written.contains("_x")) return std::string(written);
  std::string out;
  while (!written.empty()) {
    const std::optional<char> one = escaped(written);
    out += one.value_or(written.front());
    written.remove_prefix(one ? escape_size : 1);
  }
  return out;
}

void RichText::begin(std::string_view name) {
  if (name == "t") in_text_ = true;
  if (name == "rPh") in_phonetics_ = true;
}

void RichText::end(std::string_view name) {
  if (name == "t") in_text_ = false;
  if (name == "rPh") in_phonetics_ = false;
}

void RichText::add(std::string_view piece) {
  if (in_text_ && !in_phonetics_) text_ += piece;
}

std::string RichText::take() {
  return plain_text(std::exchange(text_, {}));
}

void SharedTexts::begin(std::string_view name, const Attributes& /*attributes*/) {
  current_.begin(name);
}

void SharedTexts::end(std::string_view name) {
  current_.end(name);
  if (name == "si") spans_.push_back(texts_.keep(current_.take()));
}

void SharedTexts::text(std::string_view piece) {
  current_.add(piece);
}

bool SharedTexts::is_full() const {
  return texts_.size() > table_max || spans_.size() > cells_max;
}

Texts::Span SharedTexts::find(std::string_view number) const {
  std::size_t place = 0;
  const char* const end = std::to_address(number.end());
  const auto [stop, error] = std::from_chars(std::to_address(number.begin()), end, place);
  return error == std::errc{} && stop == end && place < spans_.size() ? spans_[place]
                                                                      : Texts::Span();
}

void SheetReader::begin_cell(const Attributes& attributes) {
  if (const auto place = parse_place(attributes.get("r"))) next_ = *place;
  has_value_ = false;
  has_formula_ = false;
  type_ = attributes.get("t");
  style_ = parts_.styles.style(attributes.get("s"));
}

void SheetReader::merge(std::string_view range) {
  const std::size_t colon = range.find(':');
  if (colon == std::string_view::npos) return;
  const auto first = parse_place(range.substr(0, colon));
  const auto last = parse_place(range.substr(colon + 1));
  if (first && last) grid_.merge(*first, *last);
}

void SheetReader::begin(std::string_view name, const Attributes& attributes) {
  if (name == "c") begin_cell(attributes);
  if (name == "v") in_value_ = has_value_ = true;
  if (name == "f") has_formula_ = true;
  if (name == "mergeCell") merge(attributes.get("ref"));
  inline_text_.begin(name);
  if (name != "row") return;
  const auto row = parse_place("A" + std::string(attributes.get("r")));
  next_ = row.value_or(CellPlace{next_.row, 0});
}

void SheetReader::text(std::string_view piece) {
  if (in_value_) value_ += piece;
  inline_text_.add(piece);
}

/// openpyxl saves an empty result and XlsxWriter saves 0, and both ask for a calculation on
/// loading. An empty text, in contrast, is a real result.
bool SheetReader::lacks_result(std::string_view value) const {
  if (!has_formula_ || type_ == "inlineStr") return false;
  if (value.empty()) return type_ != "str" || !has_value_;
  return value == "0" && parts_.needs_calculation;
}

void SheetReader::end_cell() {
  const std::string value = std::exchange(value_, {});
  const std::string text = inline_text_.take();
  const CellPlace place = next_;
  ++next_.column;
  if (lacks_result(value)) {
    ++uncalculated_cells_;
    return grid_.put(place, parts_.texts.keep(uncalculated_cell));
  }
  if (type_ == "s") return grid_.put(place, parts_.shared.find(value));
  if (type_ == "inlineStr") return grid_.put(place, parts_.texts.keep(text));
  if (value.empty()) return;
  if (type_ == "b") return grid_.put(place, parts_.texts.keep(value == "1" ? "TRUE" : "FALSE"));
  const bool is_number = type_.empty() || type_ == "n";
  grid_.put(place, parts_.texts.keep(is_number ? shown_number(value, style_, parts_.from_1904)
                                               : plain_text(value)));
}

void SheetReader::end(std::string_view name) {
  inline_text_.end(name);
  if (name == "v") in_value_ = false;
  if (name == "c") end_cell();
  if (name == "row") next_ = {next_.row + 1, 0};
}

bool SheetReader::is_full() const {
  return parts_.texts.size() > table_max || grid_.cells() > cells_max;
}

}  // namespace daymark::workbook
