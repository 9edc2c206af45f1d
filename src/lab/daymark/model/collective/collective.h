// Estimates the time of a collective operation, such as an all-reduce.
//
// There are three results: a lower bound for any algorithm, the formula for one algorithm, and a
// flow simulation that includes the measured overheads of real networks.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/model/fabric/fabric.h"

namespace daymark::collective {

enum class Operation : std::uint8_t {
  all_reduce,
  all_gather,
  reduce_scatter,
  all_to_all,
  dispatch,  ///< Sends tokens to their experts.
  combine,   ///< Collects the experts' outputs.
};

enum class Algorithm : std::uint8_t {
  automatic,  ///< The fastest algorithm that the system supports.
  ring,
  tree,
  in_switch,     ///< The switches do the reduction (NVLink SHARP).
  direct,        ///< Each rank sends to every other rank.
  hierarchical,  ///< First within each domain, then between domains.
};

[[nodiscard]] std::string_view name_of(Operation operation);  ///< "all-reduce"
[[nodiscard]] std::string_view name_of(Algorithm algorithm);  ///< "in-switch"
/// Parses a name, ignoring case, hyphens and underscores. Errors: errc::usage_wrong, which lists
/// the valid names.
[[nodiscard]] Outcome<Operation> operation_named(std::string_view name);
[[nodiscard]] Outcome<Algorithm> algorithm_named(std::string_view name);

/// One collective operation in which all GPUs of a fabric take part.
struct Collective {
  Operation operation = Operation::all_reduce;
  double bytes = 0;  ///< The larger of a rank's send and receive buffers, as in nccl-tests.
  Algorithm algorithm = Algorithm::automatic;
};

struct CollectiveTime {
  double time_s = 0;   ///< The expected time, never below `bound_s`.
  double bound_s = 0;  ///< The physical lower bound for any algorithm.
  /// The algorithm's formula, with latency but no overheads.
  double closed_form_s = 0;
  double busbw_gb_per_s = 0;              ///< The bus bandwidth for `time_s`, as in nccl-tests.
  Algorithm algorithm = Algorithm::ring;  ///< Never `automatic`.
  std::string model;                      ///< A short description of how `time_s` was calculated.
};

/// Errors: errc::collective_wish, errc::collective_algorithm.
[[nodiscard]] Outcome<CollectiveTime> time_of(const fabric::Fabric& fabric,
                                              const Collective& collective);

}  // namespace daymark::collective
