// Decides about rows whose own cells do not say whether they add GPUs.
#include <map>

#include "daymark/base/text.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// A delivery note states a quantity once, and lists the remaining serials in the rows below.
void attach_to_headings(InventoryTable& table) {
  TableRow* heading = nullptr;
  std::uint32_t remaining = 0;
  const bool has_gpus = table.layout.has(Meaning::total) || table.is_about_gpus(Meaning::serial);
  for (TableRow& row : table.rows) {
    if (row.skipped && row.skipped != SkipReason::not_accelerator) continue;
    const auto fits = [&](Meaning one) {
      return table.cell(row, one).empty() || table.cell(row, one) == table.cell(*heading, one);
    };
    if (remaining == 0 || row.named == 0 || row.stated || !fits(Meaning::model) ||
        !fits(Meaning::host) || !fits(Meaning::server_serial)) {
      heading = &row;
      remaining = row.stated.value_or(0) - std::min(row.named, row.stated.value_or(0));
      continue;
    }
    remaining -= std::min(row.named, remaining);
    std::tie(row.heading, row.stated, row.type, row.implied) =
        std::tuple(heading->row, heading->stated, heading->type, 0U);
    if (row.kind == ItemKind::unknown || !has_gpus)
      row.kind = has_gpus ? ItemKind::accelerator : heading->kind;
    if (heading->kind == ItemKind::other_part) row.skipped = heading->skipped;
    if (heading->named == 0 && heading->unnamed > 0) heading->skipped = SkipReason::total;
  }
}

/// Several rows may repeat one quantity, as the rows of a merged cell do.
void match_quantities(InventoryTable& table, InputSummary& summary) {
  const auto key_of = [&](const TableRow& row) {
    return std::tuple(table.cell(row, Meaning::host), table.cell(row, Meaning::server_serial),
                      table.cell(row, Meaning::model), row.stated);
  };
  std::map<decltype(key_of({})), std::uint64_t> listed;
  for (const TableRow& row : table.rows) {
    if (!row.skipped && row.named > 0 && row.stated.value_or(row.named) != row.named &&
        row.kind != ItemKind::server)
      listed[key_of(row)] += row.named;
  }
  for (TableRow& row : table.rows) {
    if (!listed.empty() && !row.skipped && row.unnamed > 0 && listed.contains(key_of(row)))
      listed[key_of(row)] += row.unnamed = 1;
  }
  for (const TableRow& row : table.rows) {
    const auto group = row.skipped || listed.empty() ? listed.end() : listed.find(key_of(row));
    if (group == listed.end() || (row.stated > 0U && group->second % *row.stated == 0)) continue;
    return summary.add_note({"quantity_differs",
                             list_phrase::table_quantity_differs.format_all(
                                 table.grid->place(row.row), row.stated.value_or(0), group->second),
                             true});
  }
}

using GpusByType = std::map<std::string_view, std::uint64_t>;

/// An empty type may be any model.
std::uint64_t gpus_like(const GpusByType& gpus, std::string_view type) {
  std::uint64_t out = 0;
  for (const auto& [other, count] : gpus) {
    if (other.empty() || type.empty() ||
        (other.starts_with("RTX") == type.starts_with("RTX") && !are_other_models(other, type)))
      out += count;
  }
  return out;
}

/// True if the cell says that a quantity is per server, or is a number of packs.
bool names_other_unit(std::string_view cell) {
  const std::string text = ascii_lower(cell);
  const Label label = is_ascii_number(cell)
                          ? Label()
                          : label_of(cell.substr(std::min(
                                cell.size(), std::min(text.find("per "), text.find('/')))));
  return (label.has(term::per) && (label.has(term::server) || text.contains("/台"))) ||
         text.contains("每台") || std::ranges::any_of(split_tokens(text, " -()"), [](auto word) {
           return is_listed_word(word, "pack box carton 箱");
         });
}

class RowSettler {
 public:
  explicit RowSettler(std::span<InventoryTable> tables) : tables_(tables) {}

  void run(InputSummary& summary) {
    for (const auto step :
         {&RowSettler::learn, &RowSettler::decide_unknown, &RowSettler::tally,
          &RowSettler::decide_server, &RowSettler::decide_board, &RowSettler::find_doubts}) {
      for (InventoryTable& table : tables_) {
        for (TableRow& row : table.rows)
          (this->*step)(table, row);
      }
    }
    rejected_.report("unknown_items_skipped", list_phrase::table_unknown_skipped, summary);
    assumed_.report("unknown_items_counted", list_phrase::table_unknown_counted, summary);
    undescribed_.report("serials_assumed_gpus", list_phrase::table_serials_assumed, summary,
                        undescribed_sizes_.size() > 1);
    partial_.report("text_beside_serials", list_phrase::table_text_beside_serials, summary);
    single_.report("one_gpu_per_row", list_phrase::table_one_gpu_per_row, summary,
                   !has_counted_nodes_);
    described_.report("count_from_description", list_phrase::table_count_from_text, summary,
                      has_server_serials_);
    uncounted_.report("servers_without_count", list_phrase::table_servers_uncounted, summary);
    units_.report("quantity_unit", list_phrase::table_quantity_unit, summary);
    merged_.report("merged_count", list_phrase::table_merged_count, summary);
    gone_.report("disposed_counted", list_phrase::table_gone_counted, summary, false);
    for (const GpusByType* const described : {&implied_, &on_boards_}) {
      for (const auto& [type, count] : *described) {
        const std::uint64_t inside = gpus_like(*described, type);
        const std::uint64_t listed = gpus_like(listed_, type);
        if (inside <= listed) continue;
        return summary.add_note({"servers_have_more",
                                 list_phrase::table_servers_have_more.format_all(inside, listed),
                                 true});
      }
    }
  }

 private:
  /// The serials of one product have the same size, and are all numbers or begin alike.
  using Shape = std::pair<std::size_t, std::string_view>;

  static Shape shape_of(const InventoryTable& table, const TableRow& row) {
    const std::string_view serial =
        row.named > 0 && row.names > 0 ? std::string_view(table.names[row.first_name]) : "";
    return {serial.size(), is_ascii_number(serial) ? "" : serial.substr(0, 2)};
  }

  void learn(InventoryTable& table, TableRow& row) {
    const bool is_gpu = row.kind == ItemKind::accelerator && row.gpus() > 0;
    has_gpus_ = has_gpus_ || is_gpu;
    has_filled_servers_ = has_filled_servers_ || row.implied > 0;
    if (row.kind != ItemKind::unknown && row.named > 0 && row.names > 0 &&
        is_long_serial(table.names[row.first_name]))
      (is_gpu ? gpu_shapes_ : other_shapes_).insert(shape_of(table, row));
  }

  /// The names of models have digits, unlike "Freight".
  void reject(const InventoryTable& table, const TableRow& row) {
    if (row.named > 0 || has_ascii_digit(table.cell(row, Meaning::model)))
      rejected_.add(table, row);
  }

  [[nodiscard]] bool is_stray(const InventoryTable& table, const TableRow& row) const {
    return table.layout.has(Meaning::model) && table.grid->filled(row.row) == 1 &&
           !gpu_shapes_.empty() &&
           std::ranges::count(gpu_shapes_, shape_of(table, row).first, &Shape::first) == 0;
  }

  /// A part number does not show whether a row is a GPU. If no row is known to be one, all count.
  void decide_unknown(InventoryTable& table, TableRow& row) {
    if (row.gpus() == 0 || row.kind != ItemKind::unknown || table.layout.counts_unrecognised)
      return;
    const Shape shape = shape_of(table, row);
    const bool is_like_gpu = gpu_shapes_.contains(shape);
    const bool is_like_other = other_shapes_.contains(shape);
    const bool is_described = !table.cell(row, Meaning::model).empty();
    const bool has_known = has_gpus_ || (has_filled_servers_ && row.named == 0);
    if (is_described && has_known ? !is_like_gpu || is_like_other
                                  : !is_like_gpu && (is_like_other || is_stray(table, row))) {
      if (is_like_gpu || !is_like_other) reject(table, row);
      row.skipped = SkipReason::not_accelerator;
    } else if ((is_described || (!gpu_shapes_.empty() && !is_like_gpu)) &&
               (has_gpus_ || !other_shapes_.empty() || row.named == 0)) {
      assumed_.add(table, row);
    } else if (!is_like_gpu && row.names > 0) {
      undescribed_.add(table, row, row.names);
      undescribed_sizes_.insert(shape.first);
    }
  }

  void tally(InventoryTable& table, TableRow& row) {
    if (row.gpus() == 0 || row.kind == ItemKind::server) return;
    listed_[row.type] += row.gpus();
    if (!installed_.contains(row.type) && !is_spare_row(table, row)) installed_[row.type] = 1;
  }

  /// True if rows other than spares list GPUs that may be of this type.
  bool is_listed(std::string_view type) {
    const auto [found, is_new] = is_listed_.try_emplace(type);
    if (is_new) found->second = gpus_like(installed_, type) > 0;
    return found->second;
  }

  /// The GPUs in a server's description count unless other rows may list them.
  void decide_server(InventoryTable& table, TableRow& row) {
    if (row.skipped || row.kind != ItemKind::server || table.layout.rows != RowKind::gpu) return;
    if (row.implied > 0 && !row.is_board)
      (is_listed(row.type) ? implied_ : in_servers_)[row.type] += row.implied;
    row.unnamed = is_listed(row.type) ? 0 : row.implied;
    has_server_serials_ = has_server_serials_ || (row.unnamed > 0 && row.named > 0);
    row.has_uuid = false;
    row.named = 0;
    if (row.unnamed > 0 && !table.layout.has(Meaning::total)) described_.add(table, row);
    if (row.implied == 0 && !row.type.empty() && row.heading == row.row && row.stated != 0U &&
        (!is_listed(row.type) || table.layout.has(Meaning::total)))
      uncounted_.add(table, row);
  }

  /// A baseboard counts like a server, unless its GPUs or its server have been counted.
  void decide_board(InventoryTable& table, TableRow& row) {
    if (!row.is_board || row.heading != row.row) return;
    if (is_listed(row.type) && row.implied > 0) on_boards_[row.type] += row.implied;
    if (is_listed(row.type) || gpus_like(in_servers_, row.type) > 0) return;
    row.skipped.reset();
    row.kind = ItemKind::server;
    decide_server(table, row);
  }

  void find_doubts(InventoryTable& table, TableRow& row) {
    using enum Meaning;
    if (row.gpus() == 0) return;
    const TableLayout& layout = table.layout;
    if (layout.has(status) && whereabouts_of(table.cell(row, status)) == Whereabouts::gone)
      gone_.add(table, row, row.gpus());
    if (row.has_other_text && row.kind != ItemKind::server) partial_.add(table, row);
    if (row.named == 0 && row.kind != ItemKind::server) find_doubts_about_count(table, row);
  }

  void find_doubts_about_count(const InventoryTable& table, const TableRow& row) {
    using enum Meaning;
    const TableLayout& layout = table.layout;
    const std::string_view machine =
        table.cell(row, layout.has(server_serial) ? server_serial : host);
    const bool is_node = layout.rows != RowKind::gpu;
    // A host in several rows has one GPU in each.
    has_counted_nodes_ |=
        is_node ? row.stated.has_value() : !machine.empty() && !machines_.insert(machine).second;
    if (!row.stated && (is_node || (!machine.empty() && !layout.names_gpus() && row.unnamed == 1)))
      single_.add(table, row);
    if (!layout.has(serial) && table.grid->is_copy(row.row, layout.count()))
      merged_.add(table, row);
    // "HGX H20" names one GPU in some lists and a board of eight in others.
    if (layout.has(quantity) && row.stated && (machine.empty() || row.unnamed == 1) &&
        ((row.is_platform && !table.is_about_gpus(model)) ||
         std::ranges::any_of(table.grid->cells(row.row), names_other_unit)))
      units_.add(table, row);
  }

  std::span<InventoryTable> tables_;
  std::set<Shape> gpu_shapes_, other_shapes_;
  bool has_gpus_ = false, has_filled_servers_ = false, has_server_serials_ = false,
       has_counted_nodes_ = false;
  GpusByType listed_;
  GpusByType installed_;   ///< It has a 1 for each listed type that is not only among the spares.
  GpusByType implied_;     ///< These are described as being in servers, and other rows list them.
  GpusByType on_boards_;   ///< These are described as being on boards, and other rows list them.
  GpusByType in_servers_;  ///< These were counted from the descriptions of servers.
  std::map<std::string_view, bool> is_listed_;
  std::set<std::string_view> machines_;
  std::set<std::size_t> undescribed_sizes_;  ///< Serials of several sizes suggest several products.
  NotedRows rejected_, assumed_, undescribed_, partial_, single_, described_, uncounted_, units_,
      merged_, gone_;
};

}  // namespace

void NotedRows::add(const InventoryTable& table, const TableRow& one, std::uint64_t number) {
  if (grid == nullptr) *this = {0, table.grid, one.row};
  count += number;
}

void NotedRows::report(std::string name, const Phrase& phrase, InputSummary& summary,
                       bool is_warning) const {
  constexpr std::size_t shown = 60;
  if (grid != nullptr) {
    summary.add_note({std::move(name),
                      phrase.format_all(count, grid->place(row), shortened(grid->text(row), shown)),
                      is_warning});
  }
}

bool is_spare_row(const InventoryTable& table, const TableRow& row) {
  constexpr std::string_view words = "spare Spare SPARE 备件 備件 备品 备用 備用 予備";
  return contains_listed_part(table.grid->sheet(), words) ||
         contains_listed_part(table.grid->characters(row.heading), words);
}

void settle_rows(std::span<InventoryTable> tables, InputSummary& summary) {
  for (InventoryTable& table : tables) {
    if (table.layout.count() == no_column || !table.layout.names_gpus()) continue;
    attach_to_headings(table);
    match_quantities(table, summary);
  }
  RowSettler(tables).run(summary);
}

/// A total may count GPUs, servers or all items, and it may be split into subtotals.
void check_stated_totals(const InventoryTable& table, std::uint64_t gpus_in_file,
                         InputSummary& summary) {
  const TableRow* largest = nullptr;
  std::set<std::uint64_t> stated;
  std::uint64_t sum = 0;
  std::uint64_t items = 0;
  for (const TableRow& row : table.rows) {
    if (row.skipped == SkipReason::total && row.stated && row.unnamed == 0) {
      if (largest == nullptr || row.stated > largest->stated) largest = &row;
      stated.insert(*row.stated);
      sum += *row.stated;
    } else if (!row.skipped || row.skipped == SkipReason::not_accelerator) {
      items += row.names > 0 && table.layout.rows == RowKind::gpu
                   ? row.names
                   : row.stated.value_or(table.layout.rows == RowKind::gpu ? 1 : 0);
    }
  }
  stated.insert(sum);
  if (largest == nullptr || stated.contains(table.gpus()) || stated.contains(gpus_in_file) ||
      stated.contains(items))
    return;
  summary.add_note({"total_differs",
                    list_phrase::table_total_differs.format_all(
                        table.grid->place(largest->row), largest->stated.value_or(0), table.gpus()),
                    true});
}

}  // namespace daymark::census::internal
