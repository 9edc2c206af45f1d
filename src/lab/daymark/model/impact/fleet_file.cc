#include "daymark/model/impact/fleet_file.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/named_table.h"
#include "daymark/model/impact/errors.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/workbook/table_file.h"

namespace daymark::impact {

namespace {

constexpr double chips_most = 1e8;

using Names = std::vector<std::string_view>;

/// Column names that always mean a number of GPUs.
const Names& count_names() {
  static const Names all{"gpus",
                         "gpu_count",
                         "gpus_count",
                         "num_gpus",
                         "num_gpu",
                         "gpu_num",
                         "gpu_number",
                         "number_of_gpus",
                         "#gpus",
                         "#_gpus",
                         "gpu_qty",
                         "gpu_quantity",
                         "no._of_gpus",
                         "total_gpus",
                         "count",
                         "quantity",
                         "qty",
                         "qty.",

                         "chips",
                         "chip_count",
                         "number_of_chips",
                         "npus",
                         "npu_count",
                         "cards",
                         "card_count",
                         "accelerators",
                         "accelerator_count",
                         "gpu数量",
                         "gpu數量",
                         "卡数",
                         "卡數",
                         "数量",
                         "數量"};
  return all;
}

/// Column names for the number of GPUs in each of several identical machines.
const Names& count_of_node_names() {
  static const Names all{"gpus_per_node", "gpus_per_machine", "gpus_per_server", "gpus_per_host",
                         "gpus/node",     "gpus/server",      "chips_per_node",  "npus_per_node"};
  return all;
}

/// Column names that mean a count in some tables and a model in others.
const Names& ambiguous_names() {
  static const Names all{"gpu", "chip", "accelerator", "npu", "card"};
  return all;
}

const Names& model_names() {
  static const Names all{"gpu_model", "gpu_type",          "gpu_name",         "chip_model",
                         "chip_type", "accelerator_model", "accelerator_type", "card_model",
                         "npu_model", "gpu型号",           "gpu型號"};
  return all;
}

const Names& plain_model_names() {
  static const Names all{"model", "model_name", "product", "product_name", "型号", "型號"};
  return all;
}

/// Column names that suggest one row per GPU: serial numbers and models.
Names single_gpu_names() {
  Names out{"serial", "serial_number", "serial_no", "uuid", "gpu_uuid", "序列号", "序列號"};
  for (const Names& more : {model_names(), plain_model_names(), ambiguous_names()})
    out.insert(out.end(), more.begin(), more.end());
  return out;
}

constexpr std::size_t main_column = 0;
constexpr std::size_t nodes_column = 1;

/// `main` is the required column. The model columns follow, the most reliable first, and then
/// `last`.
std::vector<Column> columns_around(const Names& main, const Names& last) {
  return {{main},
          {{"nodes", "machines", "servers", "hosts", "node_count"}, false},
          {model_names(), false},
          {plain_model_names(), false},
          {ambiguous_names(), false},
          {last, false}};
}

class FleetTable {
 public:
  FleetTable(std::string_view text, const std::string& subject) : table_(text, subject) {}

  [[nodiscard]] bool has(const Names& main) {
    return table_.open(columns_around(main, {"type", "kind"})).has_value();
  }

  /// In such a table, "name" is the GPU's model. In a table of counts it is the machine's name.
  [[nodiscard]] bool has_single_chips() {
    return table_.open(columns_around(single_gpu_names(), {"name"})).has_value();
  }

  [[nodiscard]] bool has_totals() {
    return table_.open({{{"total"}}, {{"date", "day", "month"}}}).has_value();
  }

  /// True if the first non-empty cell is a number.
  [[nodiscard]] bool starts_with_number() {
    while (true) {
      const Outcome<bool> more = table_.next();
      if (!more || !*more) return false;
      if (!table_.cell(main_column).empty()) return table_.number(main_column).has_value();
    }
  }

  /// Reads rows with a GPU count. A count per machine is multiplied by the row's number of
  /// machines.
  Outcome<FleetFile> read_counts(bool is_for_each_node) {
    while (true) {
      DAYMARK_TRY(const bool more, table_.next());
      if (!more) return finish();
      const std::string_view kind = model_in_row(table_.cell(main_column));
      if (kind.empty() && table_.cell(main_column).empty()) continue;
      DAYMARK_TRY(const double chips, count_in(main_column));
      double nodes = 1;
      if (is_for_each_node && !table_.cell(nodes_column).empty()) {
        DAYMARK_TRY(nodes, count_in(nodes_column));
      }
      DAYMARK_CHECK(keep(kind, chips * nodes));
    }
  }

  Outcome<FleetFile> read_totals() {
    double last = 0;
    while (true) {
      DAYMARK_TRY(const bool more, table_.next());
      if (!more) break;
      if (table_.cell(main_column).empty()) continue;
      DAYMARK_TRY(last, count_in(main_column));
    }
    DAYMARK_CHECK(keep({}, last));
    return finish();
  }

  /// Reads one row per GPU.
  Outcome<FleetFile> read_chips() {
    while (true) {
      DAYMARK_TRY(const bool more, table_.next());
      if (!more) return finish();
      const std::string_view kind = model_in_row({});
      if (kind.empty() && table_.cell(main_column).empty()) continue;
      DAYMARK_CHECK(keep(kind, 1));
    }
  }

 private:
  /// Returns the first model cell that is neither empty nor the count itself.
  [[nodiscard]] std::string_view model_in_row(std::string_view number) const {
    constexpr std::size_t first = 2;
    constexpr std::size_t last = 5;
    for (std::size_t column = first; column <= last; ++column) {
      const std::string_view said = table_.cell(column);
      if (!said.empty() && said.data() != number.data()) return said;
    }
    return {};
  }

  Outcome<double> count_in(std::size_t column) const {
    const std::optional<double> number = table_.number(column);
    const bool is_count =
        number && *number >= 0 && *number <= chips_most && *number == std::floor(*number);
    if (!is_count) return table_.wrong(errc::number_malformed, no_field, column);
    return *number;
  }

  Outcome<void> keep(std::string_view kind, double chips) {
    if (chips == 0) return {};
    fleet_.chips += chips;
    if (fleet_.chips > chips_most)
      return table_.wrong(errc::number_malformed, no_field, main_column);
    ++fleet_.rows;
    const auto known = kinds_.find(kind);
    if (known == kinds_.end()) {
      kinds_.emplace(kind, chips);
    } else {
      known->second += chips;
    }
    return {};
  }

  Outcome<FleetFile> finish() {
    if (fleet_.chips == 0)
      return refuse(errc::impact_fleet, table_.subject(), "no row lists a GPU");
    for (const auto& [name, chips] : kinds_)
      fleet_.kinds.push_back({name, chips});
    std::ranges::stable_sort(fleet_.kinds, std::ranges::greater(), &ChipKind::chips);
    return std::move(fleet_);
  }

  NamedTable table_;
  FleetFile fleet_;
  std::map<std::string, double, std::less<>> kinds_;
};

}  // namespace

Outcome<FleetFile> parse_fleet(std::string_view text, const std::string& subject) {
  // The table is read from the start for each possible format.
  const auto as = [&] { return FleetTable(text, subject); };
  if (FleetTable table = as(); table.has(count_of_node_names())) return table.read_counts(true);
  if (FleetTable table = as(); table.has(count_names())) return table.read_counts(false);
  if (FleetTable table = as(); table.has(ambiguous_names()) && table.starts_with_number()) {
    FleetTable again = as();
    if (again.has(ambiguous_names())) return again.read_counts(false);
  }
  if (FleetTable table = as(); table.has_totals()) return table.read_totals();
  if (FleetTable table = as(); table.has_single_chips()) return table.read_chips();
  return refuse(errc::impact_fleet, subject,
                "no column has a name such as gpus, count, chips, model or serial");
}

Outcome<FleetFile> read_fleet(const std::string& path) {
  constexpr std::string_view gzip = "\x1f\x8b";
  DAYMARK_TRY(const std::string text, workbook::read_table(path));
  if (text.starts_with(gzip)) {
    return refuse(errc::csv_malformed, path,
                  "the file is compressed; unpack it with gunzip, or pipe it in with zcat and give "
                  "- as the file name");
  }
  return parse_fleet(text, path);
}

std::string to_words(const FleetFile& fleet) {
  constexpr std::size_t shown = 7;
  std::string out = number_words(fleet.chips) + " GPUs";
  if (fleet.rows > 1) out += fmt::format(" in {} rows", number_words(fleet.rows));
  std::string before = ": ";
  for (std::size_t i = 0; i < std::min(shown, fleet.kinds.size()); ++i) {
    const ChipKind& kind = fleet.kinds[i];
    if (kind.name.empty()) continue;
    out += fmt::format("{}{} {}", before, kind.name, number_words(kind.chips));
    before = ", ";
  }
  if (fleet.kinds.size() > shown) out += fmt::format(" and {} more", fleet.kinds.size() - shown);
  return out;
}

}  // namespace daymark::impact
