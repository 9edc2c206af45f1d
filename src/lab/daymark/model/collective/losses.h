// What real networks and programs add to a formula, as constants fitted to published measurements.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"

namespace daymark::collective {

/// Data go by one of two protocols, as in NCCL: small ones with a flag beside each word, so that
/// nobody waits for a whole buffer; bulk in chunks, of which the pipeline fills up first.
struct Losses {
  double launch_us = 0;             ///< small: until the first byte leaves
  double hop_us = 0;                ///< small: of each hop, beside the network's latency
  double start_us = 0;              ///< bulk: until the pipeline runs
  double port_share = 0;            ///< of a slow port's rate, what is left for data
  double port_limit_gb_per_s = 0;   ///< the faster a port against this, the less of it is used
  double switch_share = 0;          ///< of that again, where switches add up
  double chunk_us = 0;              ///< bulk: of each chunk, however small it is
  double bulk_from_bytes = 0;       ///< where one protocol gives way to the other
  double network_share = 0;         ///< of a scale-out port's rate, what is left for data
  double dispatch_doubling_us = 0;  ///< expert dispatch or combine: for each doubling of the ranks
  double dispatch_ascend_us = 0;    ///< the same: what Huawei's programs take instead of launch_us
};

/// A constant by its name in data/catalog/losses.csv.
struct LossName {
  std::string_view name;
  std::string_view unit;
  double Losses::* value;
  double usual;  ///< its order of magnitude: where a fit begins, and stays if no curve speaks
};

inline constexpr std::array<LossName, 11> loss_names{{
    {"launch_us", "us", &Losses::launch_us, 5},
    {"hop_us", "us", &Losses::hop_us, 1},
    {"start_us", "us", &Losses::start_us, 20},
    {"port_share", "1", &Losses::port_share, 0.9},
    {"port_limit_gb_per_s", "GB/s", &Losses::port_limit_gb_per_s, 5000},
    {"switch_share", "1", &Losses::switch_share, 0.9},
    {"chunk_us", "us", &Losses::chunk_us, 0.5},
    {"bulk_from_bytes", "B", &Losses::bulk_from_bytes, 3e6},
    {"network_share", "1", &Losses::network_share, 0.9},
    {"dispatch_doubling_us", "us", &Losses::dispatch_doubling_us, 5},
    {"dispatch_ascend_us", "us", &Losses::dispatch_ascend_us, 100},
}};

/// Reads a table with the columns loss and value. Errors: errc::csv_malformed,
/// errc::number_malformed for a value that is not above 0, or a loss that is missing.
[[nodiscard]] Outcome<Losses> losses_of(std::string_view csv, const std::string& subject);

/// The whole table, as data/catalog/losses.csv is written.
[[nodiscard]] std::string table_of(const Losses& losses);

/// Those of data/catalog/losses.csv, as it was when the program was built.
[[nodiscard]] const Losses& published_losses();

}  // namespace daymark::collective
