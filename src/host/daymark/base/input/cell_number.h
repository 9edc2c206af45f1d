// Numbers and units in the cells of a table, with any decimal mark and thousands separator.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace daymark {

/// The base units are W, J, MHz, seconds and per cent.
enum class Dimension : std::uint8_t { number, power, energy, frequency, time, percentage };

/// Returns the factor from `unit` to the base unit, or nothing if it measures something else.
[[nodiscard]] std::optional<double> unit_factor(Dimension dimension, std::string_view unit);

struct NumberWithUnit {
  double number = 0;
  std::string_view unit;
};

/// `wrong` means that the cell is neither a value nor a mark for a missing one.
enum class CellKind : std::uint8_t { value, missing, wrong };

struct CellValue {
  CellKind kind = CellKind::missing;
  double value = 0;
};

struct ColumnUnit {
  Dimension dimension = Dimension::number;
  double factor = 1;  ///< It applies to cells without a unit.
  /// If this is set, the comma in "2,550" is a thousands separator only if 2.550 is below it.
  double usual_min = 0;
};

/// Reads the numbers of one table, and learns from them whether it has decimal commas.
/// Not thread-safe.
class NumberParser {
 public:
  /// The separator decides what "1,250" means until the table shows its decimal mark.
  explicit NumberParser(char separator = ',') : separator_(separator) {}

  void set_separator(char separator) { separator_ = separator; }

  /// The unit is a view of `cell`. There is no result if the number is ambiguous.
  [[nodiscard]] std::optional<NumberWithUnit> read(std::string_view cell);

  /// Converts a cell such as "400.25 W" to the base unit.
  [[nodiscard]] CellValue measure(std::string_view cell, const ColumnUnit& column);

 private:
  [[nodiscard]] std::optional<NumberWithUnit> read_with_marks(std::string_view cell);
  [[nodiscard]] std::optional<char> decimal_mark_of(std::string_view digits);

  char separator_;
  bool has_decimal_comma_ = false;
  bool has_decimal_point_ = false;
};

/// Returns the digits of a number such as "1,650,324", "1 650 324.00" or "165.0", or else nothing.
[[nodiscard]] std::string digits_of_whole_number(std::string_view cell);

/// Reads a count such as "8", "8.0", "1,024" or "1E+03". "8.000" is ambiguous and has no result.
[[nodiscard]] std::optional<std::uint64_t> read_whole_number(std::string_view cell);

}  // namespace daymark
