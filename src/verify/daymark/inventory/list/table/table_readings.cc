// Calculates the total of each layout that a table allows. A layout is used without asking the user
// only if no other plausible layout gives a different total, and its own total is not in doubt.
#include <fmt/format.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/shell.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/cluster_nodes_internal.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

struct Candidate {
  TableLayout layout;
  TableReading reading = {};
  std::optional<Failure> failure = {};
  bool is_plausible = true;
  bool is_confirmed = false;  ///< A total in the table agrees with its result.
};

std::string name_in_mapping(const InventoryTable& table, std::size_t column) {
  const std::vector<std::string>& names = table.extent.names;
  if (column == no_column) return "none";
  const std::string& name = names[column];
  const bool is_usable = !name.empty() && name != "none" && is_safe_text(name) &&
                         find_named_column(names, name) == column;
  return is_usable ? name : fmt::format("#{}", column + 1);
}

std::string arithmetic_of(const InventoryTable& table) {
  constexpr std::size_t terms_max = 8;
  std::string out;
  std::size_t terms = 0;
  for (const TableRow& row : table.rows) {
    if (row.gpus() == 0 || ++terms > terms_max) continue;
    const bool is_product = row.nodes > 1 && !table.layout.has(Meaning::total);
    out += (out.empty() ? "" : " + ") +
           (is_product ? fmt::format("{} × {}", row.nodes, row.gpus() / row.nodes)
                       : std::to_string(row.gpus()));
  }
  return terms > terms_max ? out + " + …" : terms == 0 ? "0" : out;
}

/// Rules out a number per node that no server has, and a total that the nodes cannot share.
bool is_plausible(const InventoryTable& table) {
  const std::size_t column = table.layout.count();
  if (!table.layout.has(Meaning::nodes) || table.labels[column].role == ColumnRole::per_node ||
      table.labels[column].role == ColumnRole::gpu_total)
    return true;
  const bool has_specifications = table.has_label(term::other | term::partition);
  return std::ranges::all_of(table.rows, [&](const TableRow& row) {
    if (row.gpus() == 0 || row.nodes == 1) return true;
    const std::uint64_t gpus = row.gpus();
    if (!table.layout.has(Meaning::total))
      return gpus <= std::uint64_t{row.nodes} * node_devices_usual_max;
    // "8x H20" beside a node's processors and memory describes that node too.
    const GpuCell cell = read_gpu_cell(table.cell(row, column), true);
    const bool is_one_node =
        !cell.terms.empty() && gpus <= 16 && (has_specifications || gpus % row.nodes != 0);
    return gpus >= row.nodes && !cell.is_per_node && !is_one_node;
  });
}

/// True if a partition says that it shares nodes, but does not name them.
bool has_shared_nodes(const InventoryTable& table, const TableRow& row) {
  if (row.gpus() == 0 || row.names > 0 || !table.has_label(term::partition)) return false;
  const std::string text = ascii_lower(table.grid->characters(row.row));
  for (std::size_t i = 0; i < table.labels.size(); ++i) {
    if (table.labels[i].has(term::partition) &&
        is_listed_word(ascii_lower(table.cell(row, i)), "all all* 全部"))
      return row.gpus() < table.gpus();
  }
  return std::ranges::any_of(
      std::array{"subset", "superset", "overlap", "same nodes", "shared with", "子集", "重叠"},
      [&](const char* words) { return text.contains(words); });
}

/// True if the names of hosts show that the repeated nodes are the same. Slurm lists a node in each
/// of its partitions.
bool are_repeats_named(const InventoryTable& table) {
  const auto is_unnamed_group = [](const TableRow& row) {
    return row.skipped == SkipReason::duplicate && row.names == 0 && row.nodes > 1;
  };
  return std::ranges::none_of(table.rows, is_unnamed_group) &&
         (!table.names.empty() ||
          (table.layout.has(Meaning::host) && table.has_label(term::partition)));
}

/// Returns a row that may have GPUs which were not counted, or may be a sum of the others.
std::optional<std::size_t> find_unclear_row(const InventoryTable& table) {
  for (const TableRow& row : table.rows)
    if (row.skipped ? may_hide_data(*row.skipped) : has_shared_nodes(table, row)) return row.row;
  const std::uint64_t gpus = table.gpus();
  for (std::size_t row = 0; gpus == 0 && row < std::min(table.extent.header, header_rows_max);
       ++row)
    if (std::ranges::any_of(table.grid->cells(row), has_gpu_count)) return row;
  if (gpus == 0 || !table.layout.has(Meaning::total)) return std::nullopt;
  const auto has_type = [](const TableRow& row) { return row.gpus() > 0 && !row.type.empty(); };
  const TableRow& last = table.rows.back();
  const bool stands_out = table.rows.size() > 4 ||
                          (last.type.empty() && std::ranges::count_if(table.rows, has_type) > 1);
  return 2 * last.gpus() == gpus && stands_out ? std::optional<std::size_t>(last.row)
                                               : std::nullopt;
}

/// Returns why the total may be wrong although no other layout competes, or nothing.
Translated doubt_about(const InventoryTable& table, const InputSummary& notes) {
  const TableLayout& layout = table.layout;
  if (const auto note = std::ranges::find_if(notes.notes, &InputNote::is_warning);
      note != notes.notes.end())
    return note->text;
  for (std::size_t i = 0; i < table.labels.size(); ++i) {
    const Label& label = table.labels[i];
    if (label.has(term::per) && label.has(term::rack) && label.has(term::servers | term::gpus) &&
        !layout.has(Meaning::total))
      return list_phrase::table_per_rack.format_all(shortened(table.extent.names[i], 60));
  }
  if (const std::optional<std::size_t> row = find_unclear_row(table)) {
    return list_phrase::table_row_unclear.format_all(table.grid->place(*row),
                                                     shortened(table.grid->text(*row), 60));
  }
  if (layout.rows != RowKind::server || layout.has(Meaning::host) ||
      layout.has(Meaning::server_serial) || table.labels[layout.count()].has(term::total))
    return {};
  const auto is_per_node = [&](const TableRow& row) {
    return read_gpu_cell(table.cell(row, layout.count()), true).is_per_node;
  };
  const bool has_kinds =
      table.grid->is_transposed() || table.has_label(term::partition | term::server);
  return has_kinds || std::ranges::any_of(table.rows, is_per_node)
             ? Translated(list_phrase::table_nodes_unknown)
             : Translated();
}

/// Leaves out the candidates that fail the test, unless all do. Returns false in that case.
bool prefer(std::vector<Candidate>& candidates, bool Candidate::* test) {
  if (std::ranges::none_of(candidates, test)) return false;
  std::erase_if(candidates, [&](const Candidate& one) { return !(one.*test); });
  return true;
}

class ReadingFinder {
 public:
  ReadingFinder(const InventoryTable& table, const TableMapping& given, const ReadOptions& options)
      : table_(table), given_(given), options_(options) {}

  /// Adds the layout, and its variants for dates, repeated nodes and unknown descriptions.
  void add(const TableLayout& layout) {
    table_.layout = layout;
    Candidate out{layout};
    InputSummary notes;
    Outcome<void> read = read_table_rows(table_, options_);
    if (read) read = keep_latest_date(table_, options_.time_zone, notes);
    if (!read) {
      // A less likely column that fails at once is not one of counts.
      const bool is_other = !candidates_.empty() &&
                            candidates_[0].layout.count() != layout.count() && table_.gpus() == 0;
      return candidates_.push_back({layout, {}, read.error(), !is_other && is_plausible(table_)});
    }
    const std::optional<std::size_t> found =
        layout.has(Meaning::date) ? std::nullopt : find_snapshots(table_);
    const bool adds_dates =
        std::ranges::count(given_.columns, Meaning::date, &MappedColumn::meaning) > 0;
    const std::optional<std::size_t> dates = adds_dates ? std::nullopt : found;
    out.is_plausible = is_plausible(table_);
    if (found && !given_.adds_repeats) out.layout.adds_repeats = table_.layout.adds_repeats = true;
    const bool may_add = settle_repeated_nodes(table_, notes) && !are_repeats_named(table_) &&
                         !table_.layout.adds_repeats && !given_.adds_repeats;
    settle_rows({&table_, 1}, notes);
    check_stated_totals(table_, 0, notes);
    const bool has_unknown =
        std::ranges::count(notes.notes, "unknown_items_skipped", &InputNote::name) > 0;
    out.reading = {{}, table_.gpus(), arithmetic_of(table_), {}, doubt_about(table_, notes)};
    if (dates == no_column) out.reading.doubt = list_phrase::table_several_headings;
    out.is_confirmed = is_stated(out.reading.gpus) || is_repeated();
    candidates_.push_back(std::move(out));
    if (dates.value_or(no_column) != no_column) return add_latest_date(layout, *dates);
    if (may_add || has_unknown) add_variant(layout, may_add);
  }

  /// Returns the candidates that the table does not rule out, one for each total.
  Outcome<std::vector<Candidate>> finish() && {
    std::vector<Candidate> out = std::move(candidates_);
    if (!prefer(out, &Candidate::is_plausible))
      out[0].reading.doubt = list_phrase::table_implausible;
    prefer(out, &Candidate::is_confirmed);
    if (out[0].failure) return std::unexpected(*out[0].failure);
    const auto failed =
        std::ranges::find_if(out, [](const Candidate& one) { return one.failure.has_value(); });
    if (failed != out.end())
      out[0].reading.doubt = list_phrase::table_cell_unclear.format_all(failed->failure->detail);
    std::set<std::uint64_t> totals;
    std::erase_if(out, [&](const Candidate& one) {
      return one.failure || !totals.insert(one.reading.gpus).second;
    });
    for (Candidate& one : out) {
      table_.layout = one.layout;
      one.reading.mapping = mapping_of(table_);
      one.reading.options = options_for(one.layout, out);
    }
    return out;
  }

 private:
  /// The last candidate adds up the same layout's dates.
  void add_latest_date(TableLayout layout, std::size_t dates) {
    const std::size_t index = candidates_.size();
    layout.all(Meaning::date) = {dates};
    add(layout);
    // A host cannot be listed twice at one time, so each date is a snapshot. A total by date is one
    // too.
    const bool is_state =
        layout.has(Meaning::host) || layout.has(Meaning::server_serial) ||
        (layout.count() != no_column && table_.labels[layout.count()].has(term::total));
    const Candidate& latest = candidates_[index];
    if (is_state && (latest.failure || latest.reading.doubt[0].empty()))
      candidates_[index - 1].is_plausible = false;
  }

  /// The variant either adds repeated nodes or counts unknown descriptions.
  void add_variant(TableLayout layout, bool adds_repeats) {
    if (!adds_repeats && (layout.counts_unrecognised || given_.counts_unrecognised)) return;
    (adds_repeats ? layout.adds_repeats : layout.counts_unrecognised) = true;
    add(layout);
  }

  /// True if the column has this number of each row with GPUs.
  template <class Number>
  [[nodiscard]] bool column_has(std::size_t column, const Number& number) const {
    return std::ranges::all_of(table_.rows, [&](const TableRow& row) {
      return row.gpus() == 0 ||
             read_whole_number(table_.cell(row, column)) == std::invoke(number, row);
    });
  }

  [[nodiscard]] bool is_stated(std::uint64_t gpus) const {
    return std::ranges::any_of(table_.rows, [&](const TableRow& row) {
      return row.skipped == SkipReason::total && row.stated == gpus &&
             table_.layout.rows != RowKind::gpu;
    });
  }

  /// True if an unused column repeats what was calculated for each group: the product of nodes and
  /// GPUs, or the number of hosts in a range.
  [[nodiscard]] bool is_repeated() const {
    const auto is_group = [](const TableRow& row) {
      return row.nodes > 1 && row.gpus() > row.nodes;
    };
    if (std::ranges::none_of(table_.rows, is_group)) return false;
    for (std::size_t i = 0; i < table_.labels.size(); ++i) {
      if (table_.labels[i].has(term::other | term::measure) || i == table_.layout.count()) continue;
      if ((!table_.layout.has(Meaning::total) && column_has(i, &TableRow::gpus)) ||
          (!table_.names.empty() && !table_.layout.uses(i) && column_has(i, &TableRow::nodes)))
        return true;
    }
    return false;
  }

  [[nodiscard]] std::string options_for(const TableLayout& layout,
                                        std::span<const Candidate> all) const {
    using enum Meaning;
    std::string out = fmt::format("--rows {}", name_of(layout.rows));
    const auto varies = [&](const auto& part) {
      return std::ranges::any_of(all, [&](const Candidate& one) {
        return std::invoke(part, one.layout) != std::invoke(part, layout);
      });
    };
    for (const Meaning meaning : {nodes, per_node, total, quantity, date}) {
      const bool is_open = meaning == date || (meaning == quantity && layout.rows == RowKind::gpu);
      const bool is_none = !layout.has(meaning) && is_open &&
                           varies([&](const TableLayout& one) { return one[meaning]; });
      for (const std::size_t column : is_none ? Columns{no_column} : layout.all(meaning)) {
        out += " --column " + shell_quoted(fmt::format("{}={}", name_of(meaning),
                                                       name_in_mapping(table_, column)));
      }
    }
    if (varies(&TableLayout::counts_unrecognised))
      out += layout.counts_unrecognised ? " --unrecognised count" : " --unrecognised skip";
    if (varies(&TableLayout::adds_repeats) && !out.contains("date=none"))
      out += layout.adds_repeats ? " --repeats add" : " --repeats once";
    return out;
  }

  InventoryTable table_;
  const TableMapping& given_;
  const ReadOptions& options_;
  std::vector<Candidate> candidates_;
};

}  // namespace

TableMapping mapping_of(const InventoryTable& table) {
  const TableLayout& layout = table.layout;
  const TableExtent& extent = table.extent;
  TableMapping out{table.grid->sheet(),
                   extent.header == extent.begin ? 0 : table.grid->line(extent.header),
                   table.grid->is_transposed(),
                   layout.known_export,
                   layout.rows,
                   {},
                   layout.counts_unrecognised,
                   layout.adds_repeats};
  for (std::size_t i = 0; i < meaning_count; ++i) {
    for (const std::size_t column : layout.columns.at(i))
      out.columns.push_back({static_cast<Meaning>(i), name_in_mapping(table, column)});
  }
  for (std::size_t i = 0; i < extent.names.size(); ++i)
    if (!layout.uses(i)) out.columns.push_back({Meaning::ignore, name_in_mapping(table, i)});
  return out;
}

TableView view_of(const InventoryTable& table) {
  constexpr std::size_t rows_shown = 5;
  TableView out{mapping_of(table), {}, {}, {}};
  for (std::size_t i = 0; i < table.extent.names.size(); ++i)
    out.names.push_back(name_in_mapping(table, i));
  for (std::size_t row = table.extent.begin;
       row < table.extent.end && out.first_rows.size() < rows_shown; ++row) {
    if (is_rule_row(table.grid->characters(row))) continue;
    out.first_rows.emplace_back();
    for (std::size_t i = 0; i < out.names.size(); ++i)
      out.first_rows.back().push_back(shortened(table.grid->cell(row, i), 80));
  }
  return out;
}

Outcome<std::size_t> ask_for_reading(const TableView& view, const ReadOptions& options) {
  const std::optional<std::size_t> chosen = options.review ? options.review(view) : std::nullopt;
  if (chosen < view.readings.size() && chosen) return *chosen;
  return refuse(errc::census_readings, "",
                "\n" + describe_readings(view.readings, options.language));
}

Outcome<void> choose_reading(InventoryTable& table, std::vector<TableLayout> layouts,
                             const TableMapping& given, const ReadOptions& options) {
  table.layout = layouts[0];
  if (table.layout.names_gpus() || !table.layout.known_export.empty()) return {};
  ReadingFinder finder(table, given, options);
  for (const TableLayout& layout : layouts)
    finder.add(layout);
  DAYMARK_TRY(const std::vector<Candidate> candidates, std::move(finder).finish());
  table.layout = candidates[0].layout;
  // If the user has specified what to count, the doubt is only printed as a warning.
  const bool is_decided = given.rows || given.counts_unrecognised ||
                          std::ranges::any_of(given.columns, [](const MappedColumn& one) {
                            return one.meaning == Meaning::count || one.meaning == Meaning::date;
                          });
  if (candidates.size() == 1 && (candidates[0].reading.doubt[0].empty() || is_decided)) return {};
  TableView view = view_of(table);
  for (const Candidate& one : candidates)
    view.readings.push_back(one.reading);
  DAYMARK_TRY(const std::size_t chosen, ask_for_reading(view, options));
  table.layout = candidates[chosen].layout;
  return {};
}

}  // namespace daymark::census::internal

std::string daymark::census::describe_readings(std::span<const TableReading> readings,
                                               Language language) {
  std::string out;
  for (std::size_t number = 0; const TableReading& one : readings) {
    out += list_phrase::table_reading.format(language, ++number, one.gpus, one.arithmetic,
                                             one.options);
    if (!one.doubt[0].empty())
      out += "\n     " + sanitise(in_language(one.doubt, language), {.replacement = ' '});
    out += number < readings.size() ? "\n" : "";
  }
  return out;
}
