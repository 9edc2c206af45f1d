// Reads each row of a table by itself, through the table's layout.
#include <bitset>
#include <unordered_map>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/encoding.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/cluster_nodes_internal.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

/// This search is much faster than splitting each cell into words.
bool may_be_total_row(std::string_view characters) {
  for (const std::string_view part : {"otal", "OTAL", "sum", "Sum", "SUM", "esamt", "ggregate",
                                      "otaal", "azem", "GGREGATE", "verall"})
    if (characters.contains(part)) return true;
  return !is_printable_ascii(characters) &&
         contains_listed_part(characters, "计 計 共 总 總 계 총합 того ｏｔａｌ ＯＴＡＬ");
}

/// Matches the label of a row that breaks down the quantity above it.
bool is_breakdown_label(std::string_view cell) {
  return std::ranges::any_of(
      std::array{"of which", "thereof", "其中", "うち"},
      [&](std::string_view words) { return starts_with_ignore_case(trim(cell, "-( "), words); });
}

class TableRowReader {
 public:
  TableRowReader(InventoryTable& table, const ReadOptions& options)
      : table_(table), grid_(*table.grid), layout_(table.layout), options_(options) {
    constexpr std::size_t sample_size = 1000;
    for (std::size_t row = table.extent.begin;
         row < std::min(table.extent.end, table.extent.begin + sample_size); ++row) {
      const std::string_view text = grid_.cell(row, layout_[serial]);
      if (is_identifier_cell(text) && text.size() < code_sizes_.size())
        code_sizes_.set(text.size());
      long_serials_ += has_long_serials(text)                         ? 1
                       : has_ascii_digit(text) && !text.contains(' ') ? -1
                                                                      : 0;
      if (grid_.filled(row) > 1) models_.insert(grid_.cell(row, layout_[model]));
    }
  }

  Outcome<TableRow> read(std::size_t row) {
    row_ = row;
    out_ = {};
    out_.row = out_.heading = static_cast<std::uint32_t>(row);
    out_.first_name = static_cast<std::uint32_t>(table_.names.size());
    out_.skipped = structural_reason();
    if (!out_.skipped) DAYMARK_CHECK(layout_.rows == RowKind::gpu ? read_item() : read_nodes());
    out_.names = static_cast<std::uint32_t>(table_.names.size()) - out_.first_name;
    if (out_.unnamed == 0 || std::ranges::none_of(grid_.cells(row), [&](std::string_view text) {
          return is_breakdown_label(text) && text != cell(remark);
        })) {
      is_below_count_ = out_.kind == ItemKind::accelerator && out_.gpus() > 0;
    } else if (is_below_count_) {
      out_.skipped = SkipReason::duplicate;
    }
    return out_;
  }

 private:
  using enum Meaning;

  [[nodiscard]] std::string_view cell(std::size_t column) const { return grid_.cell(row_, column); }

  [[nodiscard]] std::string_view cell(Meaning meaning) const { return table_.cell(out_, meaning); }

  [[nodiscard]] static bool has(std::string_view text) {
    return has_ascii_digit(text) || !is_placeholder_cell(text);
  }

  /// True if the text could be a host name or a code, and is not a sentence.
  [[nodiscard]] static bool is_word(std::string_view text) {
    return has(text) && text.find_first_of(" :") == std::string_view::npos &&
           !text.contains("：") && (is_printable_ascii(text) || has_ascii_digit(text));
  }

  [[nodiscard]] std::string_view first_cell() const {
    for (std::size_t i = 0; i < grid_.width(row_); ++i)
      if (!cell(i).empty()) return cell(i);
    return {};
  }

  const GpuCell& gpus_in(std::string_view text, bool about_gpus = true) {
    const auto [found, is_new] = gpu_cells_.at(about_gpus ? 1 : 0).try_emplace(text);
    if (is_new) found->second = read_gpu_cell(text, about_gpus);
    return found->second;
  }

  std::optional<std::uint32_t> number_in(std::string_view text) {
    const bool is_zero = text.starts_with('0') && trim(text, "0.,").empty();
    return is_zero || gpus_in(text).state == GpuCell::counted ? std::optional(gpus_in(text).count)
                                                              : std::nullopt;
  }

  /// Tells a partition that is called "all" from a last row of totals.
  bool is_partition() {
    return table_.has_label(term::partition) && (layout_.has(nodes) || layout_.has(host)) &&
           (row_ + 1 < table_.extent.end || number_in(cell(per_node)) ||
            !read_node_cell(cell(host)).hosts.empty());
  }

  std::optional<SkipReason> structural_reason() {
    const std::string_view characters = grid_.characters(row_);
    const auto is_code = [&](std::string_view text) {
      return has_ascii_digit(text) && is_word(text);
    };
    const bool has_code = grid_.filled(row_) > 1 && (is_code(cell(serial)) || is_code(cell(uuid)) ||
                                                     is_code(cell(layout_.count())));
    if (grid_.is_damaged(row_) || (!has_code && is_message_row(grid_, row_, layout_)))
      return SkipReason::damaged;
    if (is_rule_row(characters) || characters.starts_with("# ")) return SkipReason::title;
    if (repeats_header(grid_, table_.extent, row_)) return SkipReason::header;
    const std::string_view first = first_cell();
    const bool is_all = !layout_.has(serial) &&
                        (equals_ignore_case(first, "all") || first == "全部") && !is_partition();
    if (is_all || may_be_total_row(characters)) {
      if (const std::optional<std::string_view> label = is_all ? first : total_label())
        return take_total(*label);
    }
    // A footer has labels such as "Received by:".
    const bool is_label =
        (first.ends_with(':') || first.ends_with("：")) && !is_serial_label(first);
    if (is_label && (grid_.filled(row_) <= 2 || describe().kind != ItemKind::accelerator))
      return SkipReason::remark;
    return std::nullopt;
  }

  /// A label such as "Total Energies" or "total-01" is not enough in a row with data of its own.
  [[nodiscard]] std::optional<std::string_view> total_label() const {
    const bool has_data =
        has_long_serials(cell(serial)) || has_long_serials(cell(server_serial)) || has(cell(uuid));
    for (std::size_t i = 0; i < grid_.width(row_); ++i) {
      const Label label = label_of(cell(i));
      if (!label.has(term::total | term::summary) ||
          (is_identifier_cell(cell(i)) && !cell(i).contains(':')))
        continue;
      const bool is_first = cell(i).data() == first_cell().data();
      const bool is_plain = label.has_only(term::total | term::summary | term::any_gpu |
                                           term::count | term::number | term::digits);
      const bool is_key = layout_.uses(i) && i != layout_[remark] && i != layout_.count() &&
                          (i == layout_[model] || !layout_.has(description, i));
      if (is_plain ? i != layout_[remark] || is_first
                   : !has_data && (is_first || is_key) && (i == layout_[host] || !has(cell(host))))
        return cell(i);
    }
    return std::nullopt;
  }

  SkipReason take_total(std::string_view label) {
    constexpr std::size_t size_max = 7;
    label.remove_prefix(std::min(label.find_first_of("0123456789"), label.size()));
    for (const std::string_view text : {table_.count_cell(out_), cell(serial), label}) {
      if (!out_.stated && (!is_ascii_number(text) || text.size() <= size_max))
        out_.stated = number_in(text);
    }
    return SkipReason::total;
  }

  /// Another part beats a server, which beats a GPU: "H100" is also the model of a spare heat sink.
  ItemClass describe() {
    ItemClass out = classifier_.classify(cell(model));
    const bool is_gpu =
        out.kind <= ItemKind::accelerator && table_.is_about_gpus(model) && has(cell(model));
    for (const std::size_t column : layout_.all(role)) {
      const ItemClass one = classifier_.classify(cell(column));
      out = {std::max(out.kind, one.kind), out.type.empty() ? one.type : out.type,
             std::max(out.count, one.count), out.is_platform || one.is_platform,
             out.board_type.empty() ? one.board_type : out.board_type};
    }
    if (is_gpu &&
        (out.kind == ItemKind::unknown || table_.hosts_repeat || table_.is_about_gpus(serial)))
      out.kind = ItemKind::accelerator;
    for (const std::size_t column : layout_.all(description))
      add_description(column, out);
    add_description(layout_[remark], out);
    return out;
  }

  /// The description of a server only adds the number and model of its GPUs.
  void add_description(std::size_t column, ItemClass& out) {
    if (cell(column).empty() ||
        (out.kind != ItemKind::unknown && (out.kind != ItemKind::server || out.count > 0)))
      return;
    const ItemClass more = classifier_.classify(cell(column));
    const bool is_remark = column == layout_[remark];
    if (is_remark && out.kind == ItemKind::unknown && more.kind == ItemKind::accelerator)
      out.kind = more.kind;
    if (is_remark && (out.kind != ItemKind::server || more.count == 0 || more.type.empty())) return;
    out = {out.kind == ItemKind::unknown ? more.kind : out.kind,
           more.type.empty() ? out.type : more.type, more.count, more.is_platform, more.board_type};
  }

  Outcome<void> read_serials() {
    constexpr std::size_t short_size = 5;
    for (const std::size_t column : layout_.all(serial)) {
      const std::string_view text = cell(column);
      if (text.empty() || grid_.is_copy(row_, column)) continue;
      Result<SerialCell> read = read_serial_cell(text);
      if (!read) return table_.wrong(read.error().code, row_, column);
      // The other cells of the column show whether a word or a short code is a serial.
      if (text.size() > short_size && text.size() < code_sizes_.size() &&
          code_sizes_[text.size()] && is_letters_only_serial(text))
        *read = {{std::string(text)}};
      const bool is_short = long_serials_ >= 0 && text.size() <= short_size &&
                            (out_.kind == ItemKind::unknown || is_ascii_number(text));
      if (has_undecodable_bytes(text) || (is_short && !read->serials.empty())) *read = {{}, true};
      out_.has_other_text = out_.has_other_text || read->has_other_text;
      std::ranges::move(read->serials, std::back_inserter(table_.names));
    }
    const std::string_view id = cell(uuid);
    out_.has_uuid = has_ascii_digit(id) && !id.contains(' ') && !id.starts_with('#') &&
                    !grid_.is_copy(row_, layout_[uuid]);
    out_.named = std::max(static_cast<std::uint32_t>(table_.names.size()) - out_.first_name,
                          out_.has_uuid ? 1U : 0U);
    return {};
  }

  /// A separator inside a value moves the following cells to other columns.
  Outcome<bool> is_too_wide() {
    if (grid_.width(row_) <= table_.extent.names.size()) return false;
    out_.skipped = out_.kind == ItemKind::unknown ? SkipReason::remark : SkipReason::damaged;
    if (out_.named == 0 && !out_.stated &&
        std::ranges::none_of(grid_.cells(row_), has_long_serials))
      return true;
    return refuse(errc::csv_malformed, "",
                  fmt::format("{} has {} cells, but the header has {}", grid_.place(row_)[0],
                              grid_.width(row_), table_.extent.names.size()));
  }

  Outcome<void> set_count(std::uint64_t gpus, std::uint32_t& target) const {
    if (gpus > table_count_max) return table_.wrong(errc::census_count, row_, layout_.count());
    target = static_cast<std::uint32_t>(gpus);
    return {};
  }

  /// True if the row continues the one above through a merged serial or count.
  [[nodiscard]] bool is_merged_with_above() const {
    const auto is_copy = [&](std::size_t column) {
      return grid_.is_copy(row_, column) && !cell(column).empty();
    };
    if (layout_.has(serial)) return std::ranges::any_of(layout_.all(serial), is_copy);
    const std::size_t machine = layout_[layout_.has(server_serial) ? server_serial
                                        : layout_.has(host)        ? host
                                                                   : nodes];
    return is_copy(layout_.count()) &&
           (!has(cell(machine)) || grid_.is_copy(row_, machine) ||
            (!layout_.has(nodes) && cell(machine) == grid_.cell(row_ - 1, machine)));
  }

  Outcome<void> read_item() {
    const ItemClass item = describe();
    const bool is_hinted =
        table_.hosts_repeat || table_.is_about_gpus(serial) || layout_.has(total);
    out_.kind = item.kind == ItemKind::unknown && !is_hinted ? table_.context : item.kind;
    out_.is_board =
        out_.kind == ItemKind::other_part && !item.board_type.empty() && !options_.every_line;
    if (!item.type.empty() || out_.is_board)
      out_.type = *table_.types->insert(out_.is_board ? item.board_type : item.type).first;
    out_.is_platform = item.is_platform;
    if (layout_.count() != no_column) out_.stated = number_in(table_.count_cell(out_));
    const Outcome<void> read = read_serials();
    if (out_.kind == ItemKind::other_part && !options_.every_line) {
      out_.skipped = SkipReason::not_accelerator;
      return out_.is_board ? set_implied(item) : Outcome<void>();
    }
    DAYMARK_CHECK(read);
    DAYMARK_TRY(const bool is_skipped, is_too_wide());
    if (is_skipped) return {};
    return out_.named == 0 ? read_unnamed(item) : read_named(item);
  }

  Outcome<void> read_named(const ItemClass& item) {
    // A number that stands alone in its row may be part of a footer.
    const bool is_alone = layout_.has(model) && grid_.filled(row_) == 1;
    const bool is_server = out_.kind == ItemKind::server;
    if (options_.every_line || (table_.is_about_gpus(serial) && !is_alone) ||
        (is_server ? out_.named > 1 && has(cell(host)) : out_.has_uuid)) {
      out_.kind = ItemKind::accelerator;
    } else if (is_server || (item.count > 1 && out_.named < item.count && !table_.hosts_repeat)) {
      out_.kind = ItemKind::server;
      return set_implied(item);
    }
    return {};
  }

  Outcome<void> set_implied(const ItemClass& item) {
    if (layout_.has(total) && out_.stated) return set_count(*out_.stated, out_.implied);
    out_.nodes = std::max(out_.named, out_.stated.value_or(1));
    return set_count(std::uint64_t{out_.nodes} * item.count, out_.implied);
  }

  [[nodiscard]] SkipReason reason_of_other_text() const {
    const std::string_view text = cell(serial);
    const bool may_be_gpu = out_.kind == ItemKind::accelerator || is_word(cell(host)) ||
                            text.starts_with('#') || is_long_serial(text) ||
                            grid_.filled(row_) == table_.extent.names.size();
    const bool is_sentence = grid_.filled(row_) == 1 && !is_long_serial(text) && !is_word(text);
    return may_be_gpu && !is_sentence ? SkipReason::unclear_serial : SkipReason::remark;
  }

  /// Returns the reason to skip a row without a serial, before its count is considered.
  [[nodiscard]] std::optional<SkipReason> reason_without_serial() const {
    if (is_merged_with_above()) return SkipReason::duplicate;
    const bool is_alone = grid_.filled(row_) == 1;
    if (out_.has_other_text) return reason_of_other_text();
    if (!is_alone || table_.extent.names.size() == 1) return std::nullopt;
    if (out_.stated) {
      const bool has_key = std::ranges::any_of(
          std::array{host, model, server_serial, serial, site, nodes},
          [&](Meaning one) { return layout_.has(one) && layout_[one] != layout_.count(); });
      return has_key && out_.type.empty() ? std::optional(SkipReason::total) : std::nullopt;
    }
    // A model that stands alone in its row is a heading, unless complete rows have the same text.
    if ((is_word(cell(host)) && has_ascii_digit(first_cell())) || !table_.chassis(out_).empty() ||
        (layout_.has(quantity) && is_word(cell(model))) ||
        ((out_.kind == ItemKind::accelerator || layout_.rows != RowKind::gpu) && has(cell(model)) &&
         models_.contains(cell(model))))
      return std::nullopt;
    const bool names_gpu =
        layout_.rows == RowKind::gpu ? !out_.type.empty() : !type_of(cell(model)).empty();
    return names_gpu ? SkipReason::no_serial : SkipReason::remark;
  }

  Outcome<void> read_quantity(const ItemClass& item, std::uint32_t number) {
    // A host is one machine, so a larger quantity in its row counts GPUs.
    const bool counts_gpus =
        layout_.has(total) || (has(cell(host)) && number > 1 && out_.kind == ItemKind::server &&
                               item.count % number == 0 && item.count <= number);
    if (counts_gpus || options_.every_line) out_.kind = ItemKind::accelerator;
    if (counts_gpus || (out_.kind != ItemKind::server && item.count <= 1))
      return set_count(number, out_.unnamed);
    out_.kind = ItemKind::server;
    return set_implied(item);
  }

  Outcome<void> read_unnamed(const ItemClass& item) {
    out_.skipped = reason_without_serial();
    if (out_.skipped) return {};
    if (out_.stated) return read_quantity(item, *out_.stated);
    const std::string_view number = cell(layout_.count());
    const bool needs_count = layout_.count() != no_column && !layout_.has(serial);
    const bool is_zero = !number.empty() && !has(number) && !number.starts_with('#') &&
                         out_.kind != ItemKind::accelerator;
    const bool has_key =
        is_word(cell(host)) || out_.kind != ItemKind::unknown || has_ascii_digit(number);
    if (needs_count && !is_zero &&
        (out_.kind == ItemKind::accelerator || (has_key && !number.empty())))
      return table_.wrong(errc::census_count, row_, layout_.count());
    if (out_.kind == ItemKind::server) out_.implied = item.count;
    if (out_.kind == ItemKind::accelerator) out_.unnamed = std::max(item.count, 1U);
    if (out_.kind != ItemKind::unknown || is_word(cell(host))) return {};
    out_.skipped = needs_count ? SkipReason::remark : SkipReason::no_serial;
    if (is_zero) out_.skipped = SkipReason::not_accelerator;
    return {};
  }

  /// Sets the number of nodes, and their names if the row has them.
  Outcome<void> count_nodes() {
    if (!layout_.has(nodes)) return {};
    NodeCell own = read_node_cell(cell(nodes));
    const bool is_one = layout_[nodes] == layout_[host] && has(cell(nodes));
    if (own.is_unclear || (!own.number && own.hosts.empty() && !is_one)) {
      // The total does not depend on it.
      return layout_.has(total) ? Outcome<void>()
                                : table_.wrong(errc::census_nodes, row_, layout_[nodes]);
    }
    out_.nodes = own.number.value_or(static_cast<std::uint32_t>(std::max(own.hosts.size(), 1UZ)));
    if (own.hosts.empty()) own.hosts = read_node_cell(cell(host)).hosts;
    if (table_.names.size() + own.hosts.size() > cluster_nodes_max)
      return refuse(errc::census_nodes_max, "");
    if (own.hosts.size() == out_.nodes)
      std::ranges::move(own.hosts, std::back_inserter(table_.names));
    return {};
  }

  /// The count may be missing only if no other cell suggests that the nodes have GPUs.
  Outcome<void> read_nodes_without_gpus(bool is_described) {
    const std::string_view number = cell(layout_.count());
    const auto names_model = [&](std::string_view text) {
      return !gpus_in(text, false).terms.empty() && !gpus_in(text, false).terms[0].model.empty();
    };
    const bool is_only_server =
        !layout_.has(model) && !layout_.has(host) && has(cell(server_serial)) && number.empty();
    if (is_described ? std::ranges::any_of(grid_.cells(row_), names_model)
                     : is_missing_value(number) && (names_model(cell(model)) || is_only_server))
      return table_.wrong(errc::census_count, row_, layout_.count());
    out_.kind = ItemKind::server;
    if (!is_word(cell(host)) || layout_.has(nodes)) out_.skipped = SkipReason::not_accelerator;
    return {};
  }

  Outcome<void> read_nodes() {
    constexpr std::uint32_t gpus_of_chassis_max = 64;
    const std::size_t column = layout_.count();
    const Label& label = table_.labels[column];
    const bool is_described = !is_gpu_column(label) && label.role != ColumnRole::quantity &&
                              !is_ascii_number(cell(column));
    const GpuCell& gpus = gpus_in(table_.count_cell(out_), !is_described);
    if (gpus.state == GpuCell::counted) out_.stated = gpus.count;
    if (!gpus.terms.empty()) out_.type = *table_.types->insert(type_of(gpus.terms[0].model)).first;
    out_.skipped = reason_without_serial();
    DAYMARK_TRY(const bool is_skipped, out_.skipped ? true : is_too_wide());
    if (is_skipped) return {};
    if (gpus.state == GpuCell::none) return read_nodes_without_gpus(is_described);
    const bool is_one = gpus.state == GpuCell::uncounted &&
                        (column == layout_[model] || !gpus.terms.empty()) && !is_described &&
                        has_ascii_digit(cell(column));
    if (!is_one && gpus.state != GpuCell::counted)
      return table_.wrong(errc::census_count, row_, column);
    out_.kind = ItemKind::accelerator;
    DAYMARK_CHECK(count_nodes());
    const Result<SerialCell> chassis = read_serial_cell(cell(server_serial));
    if (!chassis) return table_.wrong(chassis.error().code, row_, layout_[server_serial]);
    if (gpus.count > gpus_of_chassis_max && chassis->serials.size() == 1)
      return table_.wrong(errc::census_count, row_, column);
    return set_count(std::uint64_t{is_one ? 1 : gpus.count} * (layout_.has(total) ? 1 : out_.nodes),
                     out_.unnamed);
  }

  InventoryTable& table_;
  const TableGrid& grid_;
  const TableLayout& layout_;
  const ReadOptions& options_;
  ItemClassifier classifier_;
  std::array<std::unordered_map<std::string_view, GpuCell>, 2> gpu_cells_;
  std::bitset<64> code_sizes_;  ///< The sizes of the serials that have letters.
  int long_serials_ = 0;        ///< It is negative if most serials are short.
  std::set<std::string_view> models_;
  std::size_t row_ = 0;
  bool is_below_count_ = false;  ///< The last row that is not a breakdown has GPUs.
  TableRow out_;
};

}  // namespace

bool is_message_row(const TableGrid& grid, std::size_t row, const TableLayout& layout) {
  for (std::size_t i = 0; i < grid.width(row); ++i) {
    const std::string_view cell = grid.cell(row, i);
    const bool may_quote = i == layout[Meaning::remark] || i == layout[Meaning::status];
    if (cell.find_first_of(" :") == std::string_view::npos || (grid.filled(row) > 1 && may_quote))
      continue;
    // pdsh and clush put the host first. A warning does not stand in for a row.
    const std::size_t colon = cell.find(": ");
    for (const std::string_view text :
         {cell, colon == std::string_view::npos ? "" : cell.substr(colon + 2)})
      if (is_tool_message(text) && !starts_with_ignore_case(text, "warning:")) return true;
    if (cell.contains("GPU is lost")) return true;
  }
  return false;
}

bool TableLayout::uses(std::size_t column) const {
  return std::ranges::any_of(
      columns, [&](const Columns& some) { return std::ranges::count(some, column) > 0; });
}

std::uint64_t InventoryTable::gpus() const {
  std::uint64_t out = 0;
  for (const TableRow& row : rows)
    out += row.gpus();
  return out;
}

std::string_view InventoryTable::count_cell(const TableRow& row) const {
  const Columns& all = layout.all(layout.has(Meaning::total) ? Meaning::total : Meaning::per_node);
  if (all.size() < 2) return cell(row, layout.count());
  std::string out;
  for (const std::size_t column : all) {
    const std::string_view own = cell(row, column);
    const GpuCell gpus = read_gpu_cell(own, true);
    if (gpus.state == GpuCell::none) continue;
    if (gpus.state != GpuCell::counted) return own;
    const std::string model = type_of(extent.names[column]);
    out += (out.empty() ? "" : " + ") +
           (!gpus.terms.empty() ? std::string(own)
                                : fmt::format("{}x {}", gpus.count, model.empty() ? "GPU" : model));
  }
  return *types->insert(out.empty() ? "0" : out).first;
}

std::string InventoryTable::chassis(const TableRow& row) const {
  if (layout.rows == RowKind::gpu && row.kind == ItemKind::server && row.names == 1)
    return names[row.first_name];
  const std::string_view text = cell(row, Meaning::server_serial);
  if (text.empty() || is_letters_only_serial(text)) return std::string(text);
  const Result<SerialCell> read = read_serial_cell(text);
  return read && read->serials.size() == 1 ? read->serials.front() : std::string();
}

std::unexpected<Failure> InventoryTable::wrong(Errc code, std::size_t row,
                                               std::size_t column) const {
  constexpr std::size_t shown = 128;
  const bool is_named = column < extent.names.size() && !extent.names[column].empty();
  return refuse(code, "",
                fmt::format("{}{}: \"{}\"", grid->place(row)[0],
                            is_named ? ", column " + shortened(extent.names[column], shown) : "",
                            shortened(grid->cell(row, column), shown)));
}

Outcome<void> read_table_rows(InventoryTable& table, const ReadOptions& options) {
  TableRowReader reader(table, options);
  table.rows.clear();
  table.names.clear();
  table.rows.reserve(table.extent.end - table.extent.begin);
  if (table.layout.has(Meaning::serial)) table.names.reserve(table.rows.capacity());
  for (std::size_t row = table.extent.begin; row < table.extent.end; ++row) {
    DAYMARK_TRY(table.rows.emplace_back(), reader.read(row));
  }
  return {};
}

}  // namespace daymark::census::internal
