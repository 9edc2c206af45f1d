// Reads the cells of one sheet into a grid, and turns the grid into CSV.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"
#include "daymark/workbook/sheets.h"
#include "daymark/workbook/styles_internal.h"
#include "daymark/workbook/xml_walk_internal.h"

namespace daymark::workbook {

/// From 0; a workbook has 1,048,576 rows and 16,384 columns.
struct CellPlace {
  std::uint32_t row = 0;
  std::uint32_t column = 0;
  friend constexpr auto operator<=>(const CellPlace&, const CellPlace&) = default;
};

/// Parses a reference such as "B7". Returns nothing if it is invalid.
[[nodiscard]] std::optional<CellPlace> parse_place(std::string_view text);

/// Texts of many cells in one block.
class Texts {
 public:
  struct Span {
    std::uint32_t offset = 0;
    std::uint32_t size = 0;
  };

  /// Line breaks become spaces: a row of a sheet is a line of the table.
  [[nodiscard]] Span keep(std::string_view text);

  [[nodiscard]] std::string_view view(Span span) const {
    return std::string_view(block_).substr(span.offset, span.size);
  }

  [[nodiscard]] std::size_t size() const { return block_.size(); }

 private:
  std::string block_;
};

class Grid {
 public:
  /// `texts` must outlive it.
  explicit Grid(const Texts& texts) : texts_(texts) {}

  /// Ignores a cell without text.
  void put(CellPlace place, Texts::Span text);

  /// Records a merged range. Its value is repeated in each of its rows.
  void merge(CellPlace first, CellPlace last);

  [[nodiscard]] bool is_empty() const { return cells_.empty(); }

  /// What counts towards cells_max.
  [[nodiscard]] std::size_t cells() const { return cells_.size() + merged_.size(); }

  /// Commas between cells, as many in each line; row 7 is line 7. Errors: errc::workbook_size.
  [[nodiscard]] Result<std::string> to_csv();

  /// The merged ranges, cut to the width of the table. Errors: errc::workbook_size.
  [[nodiscard]] Result<MergedCells> merged_cells() const;

 private:
  struct GridCell {
    CellPlace place;
    Texts::Span text;
  };

  struct Merge {
    CellPlace first;
    CellPlace last;
  };

  void fill_merged();
  /// By row and column, each place once.
  void sort_cells();
  /// There are at least two columns, so that a reader can detect the comma as the separator.
  [[nodiscard]] std::uint32_t columns() const;

  const Texts& texts_;
  std::vector<GridCell> cells_;
  std::vector<Merge> merged_;
};

/// Decodes the escapes for control characters in a cell's text, such as "_x000D_".
[[nodiscard]] std::string plain_text(std::string_view written);

/// Joins the runs of a rich text, and omits its phonetic guides.
class RichText {
 public:
  void begin(std::string_view name);
  void end(std::string_view name);
  void add(std::string_view piece);

  /// Returns the text so far, and clears it.
  [[nodiscard]] std::string take();

 private:
  std::string text_;
  bool in_text_ = false;
  bool in_phonetics_ = false;
};

/// Reads xl/sharedStrings.xml.
class SharedTexts final : public XmlEvents {
 public:
  /// `texts` must outlive it.
  explicit SharedTexts(Texts& texts) : texts_(texts) {}

  void begin(std::string_view name, const Attributes& attributes) override;
  void end(std::string_view name) override;
  void text(std::string_view piece) override;
  [[nodiscard]] bool is_full() const override;

  /// Empty for a number that the workbook lacks.
  [[nodiscard]] Texts::Span find(std::string_view number) const;

 private:
  Texts& texts_;
  RichText current_;
  std::vector<Texts::Span> spans_;
};

/// The workbook's data that all sheets share.
struct SharedParts {
  Texts texts;
  SharedTexts shared{texts};
  Styles styles;
  bool from_1904 = false;
  bool needs_calculation = false;  ///< The program that saved it did not calculate formulas.
};

class SheetReader final : public XmlEvents {
 public:
  /// `shared_parts` must outlive it.
  explicit SheetReader(SharedParts& shared_parts) : parts_(shared_parts) {}

  void begin(std::string_view name, const Attributes& attributes) override;
  void end(std::string_view name) override;
  void text(std::string_view piece) override;
  [[nodiscard]] bool is_full() const override;

  [[nodiscard]] Grid& grid() { return grid_; }

  [[nodiscard]] std::uint64_t uncalculated_cells() const { return uncalculated_cells_; }

 private:
  [[nodiscard]] bool lacks_result(std::string_view value) const;
  void begin_cell(const Attributes& attributes);
  void merge(std::string_view range);
  void end_cell();

  SharedParts& parts_;
  Grid grid_{parts_.texts};
  CellPlace next_;  ///< of a cell that does not say where it stands
  std::string type_;
  NumberStyle style_;
  std::string value_;
  bool in_value_ = false;
  bool has_value_ = false;
  bool has_formula_ = false;
  std::uint64_t uncalculated_cells_ = 0;
  RichText inline_text_;
};

}  // namespace daymark::workbook
