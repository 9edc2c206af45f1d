// Formats a workbook's numbers, as far as a reader of tables needs.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/workbook/xml_walk_internal.h"

namespace daymark::workbook {

struct NumberStyle {
  enum class Kind : std::uint8_t { plain, date, span } kind = Kind::plain;
  /// The minimum number of digits, padded with zeros: 13 for "0000000000000".
  std::uint8_t digits = 1;
  friend constexpr bool operator==(const NumberStyle&, const NumberStyle&) = default;
};

/// Parses a number format such as "yyyy\-mm\-dd", "0000" or "[h]:mm".
[[nodiscard]] NumberStyle style_of(std::string_view format);

/// Reads xl/styles.xml.
class Styles final : public XmlEvents {
 public:
  /// Returns the style of cells whose attribute s is `number`.
  [[nodiscard]] NumberStyle style(std::string_view number) const;

  void begin(std::string_view name, const Attributes& attributes) override;
  void end(std::string_view name) override;

 private:
  std::map<std::string, NumberStyle, std::less<>> formats_;  ///< of this workbook, by number
  std::vector<NumberStyle> styles_;
  bool in_cell_styles_ = false;
};

/// A number as it stands in the file: with up to 15 digits, which is what spreadsheets keep; in
/// scientific form where more would be needed. Dates as "2026-03-01" or "2026-03-01 12:00:00",
/// spans as "36:00:00". `from_1904`: the workbook counts days from then, as old Macs did.
[[nodiscard]] std::string shown_number(std::string_view written, NumberStyle style, bool from_1904);

}  // namespace daymark::workbook
