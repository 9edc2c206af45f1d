#include <algorithm>
#include <array>
#include <utility>

#include "daymark/base/errors.h"
#include "daymark/base/input/named_table.h"
#include "daymark/model/collective/calibration.h"
#include "daymark/model/collective/errors.h"
#include "daymark/model/collective/model_internal.h"

namespace daymark::collective {

namespace {

/// In the order in which the columns are requested.
enum MeasurementColumn : std::uint8_t {
  id_column,
  system_column,
  ranks_column,
  operation_column,
  method_column,
  size_column,
  quantity_column,
  value_column,
};

struct KnownSystem {
  std::string_view written;
  std::string_view id;
};

/// Systems that the table and the catalogue name differently. The type of Alibaba's node is not
/// published, and its results are fractions of the link rate.
constexpr std::array<KnownSystem, 4> known_systems{{
    {"gb200 single host", "nvl72"},
    {"2 x hgx-h20 + 16 NDR", "hgx-h20"},
    {"hgx-h800 + RDMA", "hgx-h800"},
    {"8-GPU node (Alibaba, type not stated)", "hgx-h100"},
}};

std::string_view system_id(std::string_view written) {
  const auto* const found = std::ranges::find(known_systems, written, &KnownSystem::written);
  return found == known_systems.end() ? written : found->id;
}

/// "NVLS" was only set as a preference, so NCCL used another algorithm where the switch did not
/// help.
Algorithm algorithm_by(std::string_view method) {
  if (method == "ring" || method == "nccl") return Algorithm::ring;
  if (method == "NVLSTree") return Algorithm::in_switch;
  return Algorithm::automatic;
}

/// Reads the table row by row. The size of a dispatch is derived from two rows: its time and its
/// throughput.
class MeasurementTable {
 public:
  MeasurementTable(std::string_view csv, const std::string& subject,
                   const catalog::Catalog& catalog)
      : table_(csv, subject), catalog_(catalog) {}

  Outcome<std::vector<Measurement>> read() {
    DAYMARK_CHECK(table_.open({{{"id"}},
                               {{"system"}},
                               {{"ranks"}},
                               {{"operation"}},
                               {{"method"}},
                               {{"size_bytes"}},
                               {{"quantity"}},
                               {{"value"}}}));
    while (true) {
      DAYMARK_TRY(const bool is_row, table_.next());
      if (!is_row) return std::move(out_);
      const std::string_view operation = table_.cell(operation_column);
      if (operation == "all_reduce") DAYMARK_CHECK(add_all_reduce());
      if (operation == "moe_dispatch") DAYMARK_CHECK(add_dispatch());
    }
  }

 private:
  Outcome<Measurement> begin() {
    const double ranks = table_.number(ranks_column).value_or(0);
    const bool is_group = ranks >= 2 && ranks <= fabric::max_chips;
    if (!is_group) return wrong(ranks_column);
    DAYMARK_TRY(fabric::Fabric net,
                fabric::fabric_of(catalog_, system_id(table_.cell(system_column)),
                                  static_cast<std::uint32_t>(ranks)));
    const std::string_view id = table_.cell(id_column);
    return Measurement{.curve = std::string(id.substr(0, id.rfind('-'))),
                       .fabric = std::move(net),
                       .what = {},
                       .time_s = 0};
  }

  Outcome<void> add_all_reduce() {
    DAYMARK_TRY(Measurement one, begin());
    one.what = {.operation = Operation::all_reduce,
                .bytes = table_.number(size_column).value_or(0),
                .algorithm = algorithm_by(table_.cell(method_column))};
    const double value = table_.number(value_column).value_or(0);
    if (!(one.what.bytes > 0)) return wrong(size_column);
    if (!(value > 0)) return wrong(value_column);
    const std::string_view quantity = table_.cell(quantity_column);
    if (quantity == "time") {
      one.time_s = value * s_per_us;
    } else {
      const double link = quantity == "busbw" ? 1 : one.fabric.scale_up.gb_per_s;
      one.time_s =
          bus_factor(one.what.operation, one.fabric.chips) * one.what.bytes / (value * link * 1e9);
    }
    out_.push_back(std::move(one));
    return {};
  }

  Outcome<void> add_dispatch() {
    DAYMARK_TRY(Measurement one, begin());
    const double value = table_.number(value_column).value_or(0);
    if (!(value > 0)) return wrong(value_column);
    if (table_.cell(quantity_column) == "latency") {
      one.what.operation = Operation::dispatch;
      one.time_s = value * s_per_us;
      out_.push_back(std::move(one));
      return {};
    }
    if (out_.empty() || out_.back().what.operation != Operation::dispatch) {
      return wrong(quantity_column);
    }
    out_.back().what.bytes = value * 1e9 * out_.back().time_s;
    // These benchmarks use RDMA even within one host, which matches no domain in the catalogue.
    if (table_.cell(system_column).contains("RDMA") && one.fabric.domains() == 1) out_.pop_back();
    return {};
  }

  std::unexpected<Failure> wrong(MeasurementColumn column) const {
    return table_.wrong(errc::collective_measurement, no_field, column);
  }

  NamedTable table_;
  const catalog::Catalog& catalog_;
  std::vector<Measurement> out_;
};

}  // namespace

Outcome<std::vector<Measurement>> read_measurements(std::string_view csv,
                                                    const std::string& subject,
                                                    const catalog::Catalog& catalog) {
  return MeasurementTable(csv, subject, catalog).read();
}

}  // namespace daymark::collective
