#include <algorithm>
#include <array>
#include <span>

#include <fmt/format.h>

#include "daymark/base/input/input_summary.h"
#include "daymark/base/json.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text.h"

namespace daymark {
namespace base_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/base/input/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace base_phrase

namespace {

struct SkipReasonText {
  std::string_view name;  ///< For JSON.
  Phrase phrase;
};

SkipReasonText skip_reason_text(SkipReason reason) {
  switch (reason) {
    case SkipReason::title: return {"title", base_phrase::title};
    case SkipReason::header: return {"header", base_phrase::header};
    case SkipReason::total: return {"total", base_phrase::total};
    case SkipReason::remark: return {"remark", base_phrase::remark};
    case SkipReason::not_accelerator: return {"not_accelerator", base_phrase::not_accelerator};
    case SkipReason::no_serial: return {"no_serial", base_phrase::no_serial};
    case SkipReason::unclear_serial: return {"unclear_serial", base_phrase::unclear_serial};
    case SkipReason::duplicate: return {"duplicate", base_phrase::duplicate};
    case SkipReason::superseded: return {"superseded", base_phrase::superseded};
    case SkipReason::unused: return {"unused", base_phrase::unused};
    case SkipReason::other_node: return {"other_node", base_phrase::other_node};
    case SkipReason::damaged: break;
  }
  return {"damaged", base_phrase::damaged};
}

/// The user needs the text of these rows to check that skipping them was right.
bool shows_row_text(SkipReason reason) {
  return may_hide_data(reason) || reason == SkipReason::remark || reason == SkipReason::total ||
         reason == SkipReason::not_accelerator;
}

std::string column_meaning_in(std::string_view meaning, Language language) {
  static constexpr std::array meanings{
      base_phrase::column_serial, base_phrase::column_server_serial,
      base_phrase::column_count,  base_phrase::column_servers,
      base_phrase::column_date,   base_phrase::column_vendor,
      base_phrase::column_model,  base_phrase::column_host,
      base_phrase::column_site,   base_phrase::column_rack,
      base_phrase::column_status, base_phrase::column_successor,
      base_phrase::column_name,   base_phrase::column_bay,
      base_phrase::column_role,   base_phrase::column_description};
  return std::string(translation_of(meaning, meanings, language));
}

class SummaryPrinter {
 public:
  explicit SummaryPrinter(Language language) : language_(language) {}

  std::string print(const InputSummary& summary) {
    add_format(summary);
    add_sheets_and_columns(summary);
    add(1, base_phrase::rows.format(language_, summary.rows_read, summary.rows_read == 1 ? "" : "s",
                                    summary.rows_used, summary.rows_skipped()));
    for (const SkippedRows& group : summary.skipped)
      add_skipped(group);
    for (const InputNote& note : summary.notes) {
      add(1, (note.is_warning ? base_phrase::warning : base_phrase::note)
                 .format(language_, note.text));
    }
    return std::move(out_);
  }

 private:
  void add(std::size_t depth, std::string_view line) {
    out_.append(2 * depth, ' ').append(sanitise(line, {.replacement = ' '})).append("\n");
  }

  [[nodiscard]] std::string listed(const std::vector<std::string>& items) const {
    return fmt::format("{}", fmt::join(items, base_phrase::comma.in(language_)));
  }

  void add_format(const InputSummary& summary) {
    if (summary.format.empty()) return;
    const std::string_view format =
        summary.format == "table" ? base_phrase::table.in(language_) : summary.format;
    if (summary.is_encoding_assumed) {
      const std::string assumed = base_phrase::encoding_assumed.format(language_, summary.encoding);
      add(1, base_phrase::read_as_encoded.format(language_, format, assumed));
    } else if (summary.encoding.empty() || summary.encoding == "UTF-8") {
      add(1, base_phrase::read_as.format(language_, format));
    } else {
      add(1, base_phrase::read_as_encoded.format(language_, format, summary.encoding));
    }
  }

  void add_sheets_and_columns(const InputSummary& summary) {
    std::vector<std::string> items;
    items.reserve(summary.sheets.size());
    for (const std::string& sheet : summary.sheets)
      items.push_back(base_phrase::quoted.format(language_, sheet));
    if (!items.empty()) add(1, base_phrase::sheets.format(language_, listed(items)));
    for (const SkippedSheet& sheet : summary.skipped_sheets)
      add(1, base_phrase::sheet_skipped.format(language_, sheet.name, sheet.reason));
    items.clear();
    for (const UsedColumn& column : summary.columns) {
      items.push_back(column_meaning_in(column.meaning, language_) + " = " +
                      base_phrase::quoted.format(language_, column.name));
    }
    if (!items.empty()) add(1, base_phrase::columns.format(language_, listed(items)));
  }

  /// Returns a text such as "lines 3, 7". All rows are in one sheet.
  [[nodiscard]] std::string position(std::span<const SkippedRow> rows) const {
    std::vector<std::string> lines;
    lines.reserve(rows.size());
    for (const SkippedRow& row : rows)
      lines.push_back(std::to_string(row.line));
    const std::string_view plural = rows.size() == 1 ? "" : "s";
    const std::string& sheet = rows.front().sheet;
    if (sheet.empty()) return base_phrase::lines.format(language_, plural, listed(lines));
    return base_phrase::rows_of_sheet.format(language_, sheet, plural, listed(lines));
  }

  [[nodiscard]] std::string positions(std::span<const SkippedRow> rows, bool has_more) const {
    std::vector<std::string> parts;
    while (!rows.empty()) {
      std::size_t count = 1;
      while (count < rows.size() && rows[count].sheet == rows.front().sheet)
        ++count;
      parts.push_back(position(rows.first(count)));
      rows = rows.subspan(count);
    }
    if (has_more) parts.emplace_back("…");
    return listed(parts);
  }

  void add_skipped(const SkippedRows& group) {
    constexpr std::size_t harmless_examples_max = 5;
    std::span<const SkippedRow> rows = group.examples;
    if (!may_hide_data(group.reason))
      rows = rows.first(std::min(rows.size(), harmless_examples_max));
    const std::uint64_t more = group.count - rows.size();
    const std::string heading = base_phrase::rows_for_reason.format(
        language_, group.count, skip_reason_text(group.reason).phrase);
    if (rows.empty()) return add(2, heading);
    if (!shows_row_text(group.reason)) {
      add(2, base_phrase::with_positions.format(language_, heading, positions(rows, more > 0)));
      return;
    }
    add(2, heading);
    for (const SkippedRow& row : rows) {
      const std::string where = position({&row, 1});
      add(3, row.text.empty() ? where : base_phrase::with_text.format(language_, where, row.text));
    }
    if (more > 0) add(3, base_phrase::more.format(language_, more));
  }

  Language language_;
  std::string out_;
};

nlohmann::json skipped_rows_json(const SkippedRows& group) {
  nlohmann::json examples = nlohmann::json::array();
  for (const SkippedRow& row : group.examples)
    examples.push_back({{"sheet", row.sheet}, {"line", row.line}, {"text", row.text}});
  return {{"reason", skip_reason_text(group.reason).name},
          {"count", group.count},
          {"examples", std::move(examples)}};
}

}  // namespace

std::string to_text(const InputSummary& summary, Language language) {
  return SummaryPrinter(language).print(summary);
}

std::string to_json(const InputSummary& summary) {
  nlohmann::json out{{"format", summary.format},
                     {"encoding", summary.encoding},
                     {"encoding_assumed", summary.is_encoding_assumed},
                     {"may_be_incomplete", summary.may_be_incomplete()},
                     {"sheets", summary.sheets},
                     {"rows_read", summary.rows_read},
                     {"rows_used", summary.rows_used},
                     {"rows_skipped", summary.rows_skipped()}};
  for (const char* name : {"skipped_sheets", "columns", "skipped", "notes"})
    out[name] = nlohmann::json::array();
  for (const SkippedSheet& sheet : summary.skipped_sheets) {
    const std::string& reason = in_language(sheet.reason, Language::english);
    out["skipped_sheets"].push_back({{"name", sheet.name}, {"reason", reason}});
  }
  for (const UsedColumn& column : summary.columns)
    out["columns"].push_back({{"meaning", column.meaning}, {"name", column.name}});
  for (const SkippedRows& group : summary.skipped)
    out["skipped"].push_back(skipped_rows_json(group));
  for (const InputNote& note : summary.notes) {
    const std::string& text = in_language(note.text, Language::english);
    out["notes"].push_back({{"name", note.name}, {"text", text}, {"warning", note.is_warning}});
  }
  return print_json(out);
}

}  // namespace daymark
