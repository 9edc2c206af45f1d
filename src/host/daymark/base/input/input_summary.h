// What a reader did with every row of an input file. The readers of inventories, telemetry and job
// accounting all fill in this summary, and the commands print it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/phrase.h"

namespace daymark {

/// Why a row did not contribute to the result. input_summary.cc has a text for each.
enum class SkipReason : std::uint8_t {
  title,            ///< It is above the header, or it is a comment or a separator line.
  header,           ///< It names the columns. This includes repeated headers.
  total,            ///< It is a sum or subtotal of other rows.
  remark,           ///< It is free text, such as a footer or a signature line.
  not_accelerator,  ///< It describes something else, such as a power supply or a CPU node.
  no_serial,        ///< It lacks a serial number that the command needs.
  unclear_serial,   ///< Its serial number cell contains something else.
  duplicate,        ///< It repeats another row.
  superseded,       ///< A later row replaces it, as in a table of totals by date.
  unused,           ///< It is valid but irrelevant, such as another metric or a job step.
  other_node,       ///< It is about a node that is not being examined.
  damaged,          ///< It is truncated or malformed, or it is a tool's error message.
};

/// True if a row that is skipped for this reason may have belonged in the result.
[[nodiscard]] bool may_hide_data(SkipReason reason);

/// Where a row is. For JSON and XML, a row is one item, and `line` is where it begins.
struct RowPosition {
  std::uint64_t line = 0;       ///< Counted from 1.
  std::string_view sheet = {};  ///< Empty unless the file is a workbook.
};

struct SkippedRow {
  std::string sheet;
  std::uint64_t line = 0;
  std::string text;  ///< The start of the row. It is safe to print.
};

struct SkippedRows {
  static constexpr std::size_t examples_max = 10;

  SkipReason reason = SkipReason::title;
  std::uint64_t count = 0;
  std::vector<SkippedRow> examples;  ///< The first rows.
};

struct UsedColumn {
  std::string meaning;  ///< A stable English name, such as "serial" or "power".
  std::string name;     ///< As it is written in the file.

  friend bool operator==(const UsedColumn&, const UsedColumn&) = default;
};

struct SkippedSheet {
  std::string name;
  Translated reason;
};

/// An assumption that the reader made, or a limit of the result.
struct InputNote {
  std::string name;  ///< A stable identifier in snake case, for programs.
  Translated text;
  /// True if the result is known or likely to be incomplete, as for one page of many.
  bool is_warning = false;
};

/// A reader counts `rows_read` where it takes a row from the file, and calls use() or skip() where
/// it decides about that row. Tests can therefore detect a row that was dropped in between. Blank
/// lines are not rows.
struct InputSummary {
  std::string format;    ///< Such as "table", "NetBox" or "nvidia-smi dmon".
  std::string encoding;  ///< Such as "UTF-8" or "GB18030". Empty for a workbook.
  bool is_encoding_assumed = false;
  std::vector<std::string> sheets;  ///< The sheets that were used.
  std::vector<SkippedSheet> skipped_sheets;
  std::vector<UsedColumn> columns;
  std::uint64_t rows_read = 0;
  std::uint64_t rows_used = 0;
  std::vector<SkippedRows> skipped;  ///< One element per reason that occurred.
  std::vector<InputNote> notes;

  void use() { ++rows_used; }

  void skip(SkipReason reason, RowPosition position, std::string_view text);
  /// Does nothing if the column is already listed.
  void add_column(std::string_view meaning, std::string_view name);
  /// Does nothing if there is already a note with the same name and text.
  void add_note(InputNote note);

  [[nodiscard]] std::uint64_t rows_skipped() const;
  [[nodiscard]] std::uint64_t rows_skipped(SkipReason reason) const;
  /// True if there is a warning, or if a skipped row may have belonged in the result.
  [[nodiscard]] bool may_be_incomplete() const;
};

/// Returns a few lines for a terminal, each with an indent of two spaces and a line feed.
[[nodiscard]] std::string to_text(const InputSummary& summary, Language language);

/// Returns a JSON object. Commands print it as the field "input".
[[nodiscard]] std::string to_json(const InputSummary& summary);

}  // namespace daymark
