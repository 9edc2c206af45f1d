// How long accelerators take for an operation in which all take part.
//
// Three answers stand side by side: the bound that no algorithm can beat, the closed form of one
// algorithm, and what a simulation of its flows gives with the measured losses of real networks.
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
  dispatch,  ///< of tokens to experts
  combine,   ///< of what the experts answer
};

enum class Algorithm : std::uint8_t {
  automatic,  ///< the quickest of those that the system has
  ring,
  tree,
  in_switch,     ///< the switches add up (NVLink SHARP)
  direct,        ///< each rank sends to each other one
  hierarchical,  ///< within domains first, then between them
};

[[nodiscard]] std::string_view name_of(Operation operation);  ///< "all-reduce"
[[nodiscard]] std::string_view name_of(Algorithm algorithm);  ///< "in-switch"
/// By their names, in any letter case, with - or _. Errors: errc::usage_wrong with the list.
[[nodiscard]] Outcome<Operation> operation_named(std::string_view name);
[[nodiscard]] Outcome<Algorithm> algorithm_named(std::string_view name);

/// One collective among all accelerators of a fabric.
struct Collective {
  Operation operation = Operation::all_reduce;
  double bytes = 0;  ///< as nccl-tests count the size: of each rank's buffer, the larger of the two
  Algorithm algorithm = Algorithm::automatic;
};

struct CollectiveTime {
  double time_s = 0;                      ///< what to expect: never below bound_s
  double bound_s = 0;                     ///< physical, whichever algorithm
  double closed_form_s = 0;               ///< of the algorithm, with latencies and without losses
  double busbw_gb_per_s = 0;              ///< as nccl-tests define it, of time_s
  Algorithm algorithm = Algorithm::ring;  ///< never automatic
  std::string model;                      ///< in a few words, where the figures of time_s come from
};

/// Errors: errc::collective_wish, errc::collective_algorithm.
[[nodiscard]] Outcome<CollectiveTime> time_of(const fabric::Fabric& fabric,
                                              const Collective& collective);

}  // namespace daymark::collective
