#include <algorithm>
#include <array>
#include <optional>

#include "daymark/base/text.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_header_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

/// What the names in a row say, without a look at the cells below them.
struct HeaderEvidence {
  std::size_t recognised = 0;
  std::size_t filled = 0;
  bool has_serial = false;
  bool is_sufficient = false;  ///< True if the columns could describe GPUs or hosts.
};

bool is_data_cell(std::string_view cell) {
  return is_ascii_number(cell) || has_long_serials(cell) ||
         (has_ascii_digit(cell) && read_gpu_cell(cell, false).state == GpuCell::counted);
}

template <class Names>
HeaderEvidence evidence_of_names(const Names& names) {
  using enum ColumnRole;
  HeaderEvidence out;
  std::vector<ColumnRole> roles;
  for (const auto& name : names) {
    if (name.empty()) continue;
    ++out.filled;
    const Label label = label_of(name);
    if (is_data_cell(name) &&
        (label.role == serial || (label.role == none && is_long_serial(name))))
      return {};
    // Values such as "node7" and "Hall 2" contain the names of columns.
    if (has_ascii_digit(name) && label.role != serial && label.role != possible_serial &&
        label.role != gpu_count)
      continue;
    if (label.role != none || label.has(term::other | term::partition)) roles.push_back(label.role);
  }
  const auto has_any = [&](std::initializer_list<ColumnRole> wanted) {
    return std::ranges::find_first_of(roles, wanted) != roles.end();
  };
  out.recognised = roles.size();
  out.has_serial = has_any({serial, uuid});
  out.is_sufficient =
      out.has_serial ||
      has_any({possible_serial, gpu_total, per_node, gpu_count, quantity, bare_gpu, model}) ||
      (has_any({host, servers}) && roles.size() > 1) ||
      (has_any({name, description}) && out.filled > 1);
  return out;
}

bool looks_like_data(const TableGrid& grid, std::size_t row) {
  return std::ranges::any_of(grid.cells(row), is_data_cell);
}

/// Matches "0", "#3", "GPU7" and "Slot 2".
bool is_slot_label(std::string_view cell) {
  const std::size_t digits = cell.find_first_of("0123456789");
  return digits != std::string_view::npos && cell.size() - digits <= 2 && is_serial_label(cell);
}

class HeaderFinder {
 public:
  HeaderFinder(const TableGrid& grid, std::span<const TableMapping> mappings)
      : grid_(grid), mappings_(mappings) {}

  std::vector<TableExtent> run() {
    std::vector<TableExtent> out;
    std::optional<TableExtent> next = first_header();
    while (next) {
      TableExtent& table = out.emplace_back(*std::move(next));
      next.reset();
      for (table.end = table.begin; table.end < grid_.size(); ++table.end) {
        next = later_header(table, table.end);
        if (next) break;
      }
      const std::size_t last = table.end - 1;
      if (next && last >= table.begin && grid_.filled(last) == 1 && !looks_like_data(grid_, last))
        table.end = last;  // It is the title of the next table.
    }
    return out;
  }

  /// True if `row` has names that span several columns, and the next row names those columns.
  [[nodiscard]] bool has_second_row(std::size_t row) const {
    if (row + 1 >= grid_.size() || grid_.line(row + 1) != grid_.line(row) + 1) return false;
    const RowCells lower = grid_.cells(row + 1);
    bool spans = false;
    bool shares_name = false;
    bool has_names = false;
    bool has_only_slots = true;
    std::vector<std::string_view> serial_names;
    for (std::size_t i = 0; i < lower.size(); ++i) {
      const std::string_view upper = grid_.cell(row, i);
      const bool is_own = !lower[i].empty() && lower[i] != upper;
      if (!is_own) {
        shares_name |= !upper.empty();
        continue;
      }
      if (std::ranges::any_of(std::array{lower[i], upper}, has_long_serials)) return false;
      const ColumnRole role = label_of(lower[i]).role;
      spans |= upper.empty() && i > 0;
      has_only_slots = has_only_slots && is_slot_label(lower[i]);
      has_names |= role != ColumnRole::none && !has_ascii_digit(lower[i]);
      if (role == ColumnRole::serial) serial_names.push_back(lower[i]);
    }
    const bool is_ambiguous = serial_names.size() > 1 && serial_names[0] == serial_names[1];
    const bool has_groups =
        grid_.filled(row) > 1 && evidence_of_names(grid_.cells(row)).recognised > 0;
    const bool is_names = has_only_slots || (has_names && !looks_like_data(grid_, row + 1));
    return spans && has_groups && is_names && (shares_name || is_ambiguous);
  }

  [[nodiscard]] TableExtent header_at(std::size_t row) const {
    const RowCells upper = grid_.cells(row);
    TableExtent out{row, row + 1, row + 1, {upper.begin(), upper.end()}};
    out.names.resize(std::max(out.names.size(), grid_.width_in_file(row)));
    if (!has_second_row(row)) return out;
    ++out.begin;
    out.names.resize(std::max(out.names.size(), grid_.width(row + 1)));
    std::string group;
    for (std::size_t i = 0; i < out.names.size(); ++i) {
      const std::string_view lower = grid_.cell(row + 1, i);
      const bool is_shared = lower.empty() || lower == out.names[i];
      if (!out.names[i].empty()) group = is_shared ? "" : out.names[i];
      if (!is_shared) out.names[i] = trim(group + " " + std::string(lower));
    }
    return out;
  }

 private:
  [[nodiscard]] HeaderEvidence evidence_of(const TableExtent& header) const {
    HeaderEvidence out = evidence_of_names(header.names);
    const auto is_there = [&](const MappedColumn& one) {
      return one.name == "none" || find_named_column(header.names, one.name) < header.names.size();
    };
    const auto fits = [&](const TableMapping& mapping) {
      const auto is_name = [](const MappedColumn& one) {
        return one.name != "none" && !one.name.starts_with('#');
      };
      return std::ranges::any_of(mapping.columns, is_name) &&
             std::ranges::all_of(mapping.columns, is_there);
    };
    if (std::ranges::any_of(mappings_, fits) || (out.filled > 1 && known_export_of(header.names)))
      out = {out.recognised + out.filled + 1, out.filled, true, true};
    return out;
  }

  /// A title may also contain column names. The header is the best candidate above the data.
  [[nodiscard]] std::optional<TableExtent> first_header() const {
    std::optional<TableExtent> out;
    HeaderEvidence best;
    for (std::size_t row = 0; row < std::min(grid_.size(), header_rows_max); ++row) {
      if (grid_.is_damaged(row) || (out && row < out->begin)) continue;
      TableExtent header = header_at(row);
      const HeaderEvidence evidence = evidence_of(header);
      const bool is_data = looks_like_data(grid_, row);
      const bool is_certain = out && (best.recognised > 1 || row == out->begin);
      if (is_data && is_certain && fits_below(*out, best, row)) break;
      if (!evidence.is_sufficient ||
          (is_data && (evidence.recognised < 2 || 2 * evidence.recognised < evidence.filled)))
        continue;
      if (out && !is_better(evidence, best)) continue;
      out = std::move(header);
      best = evidence;
    }
    return out;
  }

  [[nodiscard]] bool fits_below(const TableExtent& header, const HeaderEvidence& evidence,
                                std::size_t row) const {
    if (evidence.filled == 1) return grid_.filled(row) == 1;
    return grid_.width(row) <= header.names.size();
  }

  /// Of two equal candidates with one cell, the lower one is the header and the upper its title.
  static bool is_better(const HeaderEvidence& one, const HeaderEvidence& other) {
    if (one.recognised != other.recognised) return one.recognised > other.recognised;
    if (one.has_serial != other.has_serial) return one.has_serial;
    return one.filled > other.filled || (one.filled == 1 && other.filled == 1);
  }

  /// This cheap test rejects nearly all rows of data.
  [[nodiscard]] bool may_be_header(std::size_t row) const {
    for (std::size_t i = 0; i < grid_.width(row); ++i) {
      const std::string_view cell = grid_.cell(row, i);
      if (cell.ends_with(':') || cell.ends_with("：")) return false;
      if (!has_ascii_digit(cell)) continue;
      if (is_ascii_number(cell) || is_long_serial(cell)) return false;
      const bool may_name_slot =
          cell.find_first_of("sSuU") != std::string_view::npos || !is_printable_ascii(cell);
      if (!may_name_slot) return false;
    }
    return !grid_.is_damaged(row);
  }

  /// Below a table, a row is a header only if most of its cells are column names.
  [[nodiscard]] std::optional<TableExtent> later_header(const TableExtent& table,
                                                        std::size_t row) const {
    const std::size_t names_min = std::min(table.names.size(), 2UZ);
    if (!may_be_header(row) || grid_.filled(row) < names_min || repeats_header(grid_, table, row))
      return std::nullopt;
    TableExtent header = header_at(row);
    const HeaderEvidence evidence = evidence_of(header);
    const Label only = label_of(evidence.filled == 1 ? grid_.characters(row) : "");
    if (evidence.filled == 1 && (only.role != ColumnRole::serial || only.rank >= Label::impure))
      return std::nullopt;
    const bool is_mostly_names = evidence.recognised * 2 > evidence.filled;
    const bool follows_gap =
        grid_.line(row) > grid_.line(row - 1) + 1 || grid_.filled(row - 1) == 1;
    const bool is_header = evidence.has_serial
                               ? evidence.recognised > 1 || follows_gap
                               : evidence.recognised > 1 && is_mostly_names && follows_gap;
    if (!evidence.is_sufficient || !is_header) return std::nullopt;
    return header;
  }

  const TableGrid& grid_;
  std::span<const TableMapping> mappings_;
};

}  // namespace

std::size_t header_score(const RowCells& cells) {
  const HeaderEvidence evidence = evidence_of_names(cells);
  if (!evidence.is_sufficient) return 0;
  // Cells that are not names still show that the separator is right.
  return 2 * evidence.recognised - (evidence.filled > 1 ? 0 : 1);
}

std::size_t find_named_column(std::span<const std::string> names, std::string_view wanted) {
  auto found = std::ranges::find(names, wanted);
  const auto number = wanted.starts_with('#') ? parse_digits(wanted.substr(1)) : std::nullopt;
  if (found == names.end() && number > 0U) return std::min<std::size_t>(*number - 1, names.size());
  const std::string key = spelling_key(wanted);
  if (found == names.end() && !key.empty()) found = std::ranges::find(names, key, spelling_key);
  return static_cast<std::size_t>(found - names.begin());
}

std::vector<TableExtent> find_tables(const TableGrid& grid,
                                     std::span<const TableMapping> mappings) {
  return HeaderFinder(grid, mappings).run();
}

TableExtent table_below(const TableGrid& grid, std::uint64_t line) {
  TableExtent out;
  for (std::size_t row = 0; row < grid.size(); ++row) {
    if (grid.line(row) == line) out = HeaderFinder(grid, {}).header_at(row);
    if (line == 0 && grid.width(row) > out.names.size()) out.names.resize(grid.width(row));
  }
  out.end = grid.size();
  return out;
}

bool seems_transposed(const TableGrid& grid) {
  if (grid.size() > header_rows_max) return false;
  const TableGrid turned = grid.transposed();
  if (turned.size() < 2) return false;
  RowCells names = turned.cells(0);
  const std::string_view corner_text = names.front();
  // "gpu01" and "node 2" are values, although they have the words of a column's name.
  std::erase_if(names, has_ascii_digit);
  std::size_t best = 2;
  for (std::size_t row = 0; row < grid.size(); ++row)
    best = std::max(best, evidence_of_names(grid.cells(row)).recognised);
  // A list of parts has their names there too, but it has a header of its own.
  const auto is_gpus = [](std::string_view name) {
    return label_of(name).has_only(term::any_gpu | term::server | term::number | term::count |
                                   term::total) &&
           label_of(name).has(term::any_gpu);
  };
  // Hosts and partitions are often called "gpu", so a column that counts GPUs takes precedence.
  const auto counts_gpus = [&](std::string_view name) {
    return name != corner_text && is_gpus(name) && label_of(name).has(term::gpus | term::count);
  };
  if (std::ranges::any_of(grid.cells(0), counts_gpus)) return false;
  const Label corner = label_of(corner_text);
  const bool has_header = corner.role == ColumnRole::model || corner.role == ColumnRole::category ||
                          corner.has(term::partition);
  const auto is_nodes = [](auto name) { return label_of(name).role == ColumnRole::servers; };
  const bool has_groups =
      evidence_of_names(grid.cells(0)).recognised == 1 && std::ranges::any_of(names, is_nodes);
  return (!has_header || has_groups) && evidence_of_names(names).recognised > best &&
         (std::ranges::any_of(names, is_gpus) ||
          (turned.size() == 2 && std::ranges::any_of(turned.cells(1), has_gpu_count)));
}

bool repeats_header(const TableGrid& grid, const TableExtent& table, std::size_t row) {
  for (std::size_t header = table.header; header < table.begin; ++header)
    if (equals_ignore_case(grid.characters(header), grid.characters(row))) return true;
  return false;
}

}  // namespace daymark::census::internal
