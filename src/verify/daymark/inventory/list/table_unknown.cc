// Decides about rows whose own cells do not say whether they add GPUs.
#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>

#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table_cell_internal.h"
#include "daymark/inventory/list/table_rows_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// The serials of one product have the same size, and are all numbers or begin alike.
using SerialShape = std::pair<std::size_t, std::string_view>;

SerialShape shape_of_serial(std::string_view serial) {
  return {serial.size(), is_ascii_number(serial) ? std::string_view() : serial.substr(0, 2)};
}

SerialShape shape_of_row(const TableRow& row) {
  return shape_of_serial(row.serials.empty() ? std::string_view() : row.serials.front());
}

/// An empty type may be any model.
bool may_be_same_type(std::string_view one, std::string_view other) {
  if (one.empty() || other.empty()) return true;
  return one.starts_with("RTX") == other.starts_with("RTX") && !are_other_models(one, other);
}

using GpusByType = std::map<std::string_view, std::uint64_t>;

std::uint64_t gpus_like(const GpusByType& gpus, std::string_view type) {
  std::uint64_t out = 0;
  for (const auto& [other, count] : gpus)
    out += may_be_same_type(other, type) ? count : 0;
  return out;
}

class UnknownRowJudge {
 public:
  explicit UnknownRowJudge(std::span<InventoryTable> tables) : tables_(tables) {}

  void run(InputSummary& summary) {
    each_row(&UnknownRowJudge::learn);
    each_row(&UnknownRowJudge::judge_unknown);
    each_row(&UnknownRowJudge::tally_gpus);
    each_row(&UnknownRowJudge::judge_server);
    each_row(&UnknownRowJudge::judge_board);
    each_row(&UnknownRowJudge::find_uncounted);
    rejected_.report("unknown_items_skipped", list_phrase::table_unknown_skipped, summary);
    assumed_.report("unknown_items_counted", list_phrase::table_unknown_counted, summary);
    undescribed_.report("serials_assumed_gpus", list_phrase::table_serials_assumed, summary,
                        undescribed_sizes_.size() > 1);
    partial_.report("text_beside_serials", list_phrase::table_text_beside_serials, summary);
    single_.report("one_gpu_per_row", list_phrase::table_one_gpu_per_row, summary);
    described_.report("count_from_description", list_phrase::table_count_from_text, summary);
    uncounted_.report("servers_without_count", list_phrase::table_servers_uncounted, summary);
    if (!report_missing(implied_, summary)) report_missing(on_boards_, summary);
  }

 private:
  void each_row(void (UnknownRowJudge::*step)(const InventoryTable&, TableRow&)) {
    for (InventoryTable& table : tables_) {
      for (TableRow& row : table.rows)
        (this->*step)(table, row);
    }
  }

  void learn(const InventoryTable& /*table*/, TableRow& row) {
    const bool is_gpu = row.kind == ItemKind::accelerator && row.gpus() > 0;
    has_gpus_ = has_gpus_ || is_gpu;
    has_filled_servers_ = has_filled_servers_ || row.implied > 0;
    if (row.kind == ItemKind::unknown || row.serials.empty()) return;
    const std::string& serial = row.serials.front();
    if (is_long_serial(serial))
      (is_gpu ? gpu_shapes_ : other_shapes_).insert(shape_of_serial(serial));
  }

  /// A part number does not show whether a row is a GPU. If no row is known to be one, all are
  /// kept.
  void judge_unknown(const InventoryTable& table, TableRow& row) {
    if (row.gpus() == 0 || row.kind != ItemKind::unknown) return;
    const SerialShape shape = shape_of_row(row);
    const bool is_like_gpu = gpu_shapes_.contains(shape);
    const bool is_like_other = other_shapes_.contains(shape);
    const bool is_described = !table.cell(row, table.layout[Fact::model]).empty();
    const bool is_stray = table.layout[Fact::model] != no_column &&
                          table.grid->filled(row.row) == 1 && !gpu_shapes_.empty() &&
                          std::ranges::count(gpu_shapes_, shape.first, &SerialShape::first) == 0;
    const bool has_known = has_gpus_ || (has_filled_servers_ && !row.is_named());
    const bool is_gpu = is_described && has_known ? is_like_gpu && !is_like_other
                                                  : is_like_gpu || (!is_like_other && !is_stray);
    const bool is_doubtful = is_described || (!gpu_shapes_.empty() && !is_like_gpu);
    if (!is_gpu) {
      if (is_like_gpu || !is_like_other) rejected_.add(table, row);
      row.skipped = SkipReason::not_accelerator;
    } else if (is_doubtful && (has_gpus_ || !other_shapes_.empty() || !row.is_named())) {
      assumed_.add(table, row);
    } else if (!is_like_gpu) {
      add_undescribed(table, row);
    }
  }

  void add_undescribed(const InventoryTable& table, const TableRow& row) {
    for (const std::string& serial : row.serials) {
      undescribed_.add(table, row);
      undescribed_sizes_.insert(serial.size());
    }
  }

  void tally_gpus(const InventoryTable& table, TableRow& row) {
    if (row.gpus() == 0 || row.kind == ItemKind::server) return;
    if (row.has_other_text) partial_.add(table, row);
    const TableLayout& layout = table.layout;
    const bool has_machines = layout[Fact::host] != no_column || layout.chassis != no_column;
    const bool lacks_numbers = layout.serials.empty() && layout.count == no_column && !row.has_uuid;
    if (has_machines && lacks_numbers && row.unnamed == 1) single_.add(table, row);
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
  void judge_server(const InventoryTable& table, TableRow& row) {
    if (row.skipped || row.kind != ItemKind::server) return;
    const bool is_covered = is_listed(row.type);
    if (row.implied > 0 && !row.is_board)
      (is_covered ? implied_ : in_servers_)[row.type] += row.implied;
    row.unnamed = is_covered ? 0 : row.implied;
    row.has_uuid = false;
    row.has_server_serials = true;
    if (row.unnamed > 0 && !table.layout.has_gpu_count) described_.add(table, row);
  }

  /// A baseboard counts like a server, unless its GPUs or its server have been counted.
  void judge_board(const InventoryTable& table, TableRow& row) {
    if (!row.is_board || row.heading != row.row) return;
    const bool is_in_server = gpus_like(in_servers_, row.type) > 0;
    const bool is_covered = is_listed(row.type);
    if (is_covered && row.implied > 0) on_boards_[row.type] += row.implied;
    if (is_in_server || is_covered) return;
    row.skipped.reset();
    row.kind = ItemKind::server;
    judge_server(table, row);
  }

  void find_uncounted(const InventoryTable& table, TableRow& row) {
    if (row.skipped || row.kind != ItemKind::server || row.implied > 0 || row.type.empty() ||
        row.heading != row.row || row.stated == 0U)
      return;
    if (!is_listed(row.type) || table.layout.has_gpu_count) uncounted_.add(table, row);
  }

  /// Returns true if it added a warning.
  bool report_missing(const GpusByType& described, InputSummary& summary) const {
    for (const std::string_view type : std::views::keys(described)) {
      const std::uint64_t implied = gpus_like(described, type);
      const std::uint64_t listed = gpus_like(listed_, type);
      if (implied <= listed) continue;
      summary.add_note({"servers_have_more",
                        list_phrase::table_servers_have_more.format_all(implied, listed), true});
      return true;
    }
    return false;
  }

  std::span<InventoryTable> tables_;
  std::set<SerialShape> gpu_shapes_;
  std::set<SerialShape> other_shapes_;
  bool has_gpus_ = false;
  bool has_filled_servers_ = false;
  GpusByType listed_;
  GpusByType installed_;   ///< It has a 1 for each listed type that is not only among the spares.
  GpusByType implied_;     ///< These are described as being in servers, and other rows list them.
  GpusByType on_boards_;   ///< These are described as being on boards, and other rows list them.
  GpusByType in_servers_;  ///< These were counted from the descriptions of servers.
  std::map<std::string_view, bool> is_listed_;
  NotedRows rejected_;
  NotedRows assumed_;
  NotedRows undescribed_;
  std::set<std::size_t> undescribed_sizes_;  ///< Serials of several sizes suggest several products.
  NotedRows partial_;
  NotedRows single_;
  NotedRows described_;
  NotedRows uncounted_;
};

}  // namespace

bool is_spare_row(const InventoryTable& table, const TableRow& row) {
  constexpr auto words = std::to_array<std::string_view>(
      {"spare", "Spare", "SPARE", "备件", "備件", "备品", "备用", "備用", "予備"});
  return std::ranges::any_of(words, [&](std::string_view word) {
    return table.grid->sheet().contains(word) || table.grid->characters(row.heading).contains(word);
  });
}

void settle_unknown_rows(std::span<InventoryTable> tables, InputSummary& summary) {
  UnknownRowJudge(tables).run(summary);
}

}  // namespace daymark::census::internal
