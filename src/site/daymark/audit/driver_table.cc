#include <algorithm>
#include <set>
#include <spanstream>

#include <fmt/format.h>

#include "daymark/audit/driver_interface.h"
#include "daymark/audit/errors.h"
#include "daymark/audit/vulnerabilities.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"

namespace daymark::audit {

namespace {

constexpr std::array<std::string_view, 3> driver_key_columns{"kind", "number", "name"};

bool is_driver_cell(std::string_view kind, std::string_view cell) {
  if (cell.empty()) return true;
  if (kind != "control") return cell == "yes";
  if (cell.ends_with(firmware_suffix)) cell.remove_suffix(firmware_suffix.size());
  return std::ranges::count(control_callers, cell) > 0;
}

/// Returns what is wrong with the header, or "" if it was accepted.
std::string set_driver_header(std::span<const std::string_view> cells, DriverTable& out) {
  if (cells.size() <= driver_key_columns.size() ||
      !std::ranges::equal(cells.first(driver_key_columns.size()), driver_key_columns,
                          equals_ignore_case)) {
    return "the first row must be kind,number,name and the releases";
  }
  for (const std::string_view release : cells.subspan(driver_key_columns.size())) {
    if (!is_version_before(out.releases.empty() ? "0.0" : out.releases.back(), release)) {
      return fmt::format("\"{}\" is not a release number in ascending order", release);
    }
    out.releases.emplace_back(release);
  }
  return {};
}

/// Returns what is wrong with the row, or "" if it was added.
std::string add_driver_row(std::span<const std::string_view> cells, std::set<std::string>& seen,
                           DriverTable& out) {
  if (cells.size() != driver_key_columns.size() + out.releases.size()) {
    return "the row and the header have different numbers of cells";
  }
  DriverRow row{ascii_lower(cells[0]), ascii_lower(cells[1]), std::string(cells[2]), {}};
  if (row.kind != "control" && row.kind != "call" && row.kind != "event") {
    return "the kind must be control, call or event";
  }
  if (row.number.empty() || row.name.empty()) return "the number or the name is missing";
  if (!seen.insert(row.kind + "," + row.number + "," + row.name).second) {
    return "the row is listed twice";
  }
  for (const std::string_view cell : cells.subspan(driver_key_columns.size())) {
    row.cells.push_back(ascii_lower(cell));
    if (!is_driver_cell(row.kind, row.cells.back())) {
      return fmt::format("\"{}\" is not valid for the kind {}", cell, row.kind);
    }
  }
  out.rows.push_back(std::move(row));
  return {};
}

}  // namespace

Outcome<DriverTable> parse_driver_table(std::string_view text, const std::string& file) {
  std::ispanstream input(text);
  TableReader reader(input);
  const auto wrong = [&](const std::string& cause) {
    return refuse(errc::audit_driver_table, fmt::format("{}:{}", file, reader.line()), cause);
  };
  DriverTable out;
  std::set<std::string> seen;
  std::vector<std::string_view> cells;
  while (true) {
    const Result<bool> more = reader.next(cells);
    if (!more) return wrong("the row is too long, is not text or has an unclosed quote");
    if (!*more) break;
    std::ranges::transform(cells, cells.begin(), trimmed);
    if (std::ranges::all_of(cells, [](std::string_view cell) { return cell.empty(); })) continue;
    if (!std::ranges::all_of(cells, is_printable_ascii)) return wrong("the row is not ASCII text");
    const std::string problem =
        out.releases.empty() ? set_driver_header(cells, out) : add_driver_row(cells, seen, out);
    if (!problem.empty()) return wrong(problem);
  }
  if (out.rows.empty()) return wrong("the table has no rows");
  return out;
}

}  // namespace daymark::audit
