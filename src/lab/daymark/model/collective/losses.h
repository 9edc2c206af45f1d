// The overheads ("losses") that real networks and libraries add to the formulas. The constants are
// fitted to published measurements.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"

namespace daymark::collective {

/// As in NCCL, there are two protocols. Small messages carry a flag with each word, so the receiver
/// does not wait for a whole buffer. Bulk data is sent in chunks through a pipeline, which must
/// fill first.
struct Losses {
  double launch_us = 0;             ///< Small messages: time until the first byte is sent.
  double hop_us = 0;                ///< Small messages: time per hop, on top of network latency.
  double start_us = 0;              ///< Bulk data: time until the pipeline starts.
  double port_share = 0;            ///< Fraction of a slow port's rate that carries data.
  double port_limit_gb_per_s = 0;   ///< Efficiency falls as a port's rate rises relative to this.
  double switch_share = 0;          ///< A further efficiency factor for in-switch reduction.
  double chunk_us = 0;              ///< Bulk data: fixed time per chunk.
  double bulk_from_bytes = 0;       ///< The size at which the bulk protocol takes over.
  double network_share = 0;         ///< Fraction of a scale-out port's rate that carries data.
  double dispatch_doubling_us = 0;  ///< Dispatch and combine: time per doubling of the ranks.
  double dispatch_ascend_us = 0;    ///< Dispatch and combine: replaces `launch_us` on Ascend.
};

/// A constant and its name in data/catalog/losses.csv.
struct LossName {
  std::string_view name;
  std::string_view unit;
  double Losses::* value;
  /// A typical value. The fit starts here, and keeps it if no measurement depends on it.
  double usual;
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

/// Reads a table with the columns `loss` and `value`. Errors: errc::csv_malformed, and
/// errc::number_malformed if a constant is missing or not positive.
[[nodiscard]] Outcome<Losses> losses_of(std::string_view csv, const std::string& subject);

/// Returns the constants in the format of data/catalog/losses.csv.
[[nodiscard]] std::string table_of(const Losses& losses);

/// Returns the constants that data/catalog/losses.csv contained at build time.
[[nodiscard]] const Losses& published_losses();

}  // namespace daymark::collective
