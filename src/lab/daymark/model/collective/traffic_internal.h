// The traffic that each algorithm generates: its sequential steps and the bytes per port.
#pragma once

#include <optional>

#include "daymark/model/collective/collective.h"

namespace daymark::collective {

/// The properties of a fabric that the formulas use.
struct Shape {
  double ranks = 0;
  double domain = 0;      ///< Ranks in a full domain.
  double least = 0;       ///< Ranks in the smallest domain, which has the fewest ports.
  double domains = 0;     ///< If 1, the scale-out network is not used.
  double up_rate = 0;     ///< Bytes per second that a scale-up port sends.
  double out_rate = 0;    ///< Bytes per second that a scale-out port sends.
  double up_delay_s = 0;  ///< Latency of the first byte.
  double out_delay_s = 0;
  bool adds_in_switch = false;
};

[[nodiscard]] Shape shape_of(const fabric::Fabric& fabric);

/// The traffic of the busiest GPU. "Up" is the scale-up network, and "out" the scale-out network.
struct Traffic {
  double up_steps = 0;  ///< Each step starts when the previous one has arrived.
  double out_steps = 0;
  double messages = 0;   ///< Further messages, sent one after another.
  double up_chain = 0;   ///< Length of the chain of GPUs that the pipeline must fill.
  double out_chain = 0;  ///< Length of the chain between domains.
  double up_bytes = 0;   ///< Bytes sent or received, whichever is more.
  double out_bytes = 0;
  bool is_pipelined = true;  ///< Both networks are used at the same time.
};

/// Returns nothing if the algorithm cannot run the operation on this fabric.
[[nodiscard]] std::optional<Traffic> traffic_of(const Shape& shape, const Collective& collective);

/// True if every rank sends different data to each other rank.
[[nodiscard]] bool is_exchange(Operation operation);

/// Returns the latencies plus the transfer time at the full rate of the ports.
[[nodiscard]] double closed_form_s(const Shape& shape, const Traffic& traffic);

/// Returns a lower bound for any algorithm: one latency, plus the time for the data that must leave
/// a GPU or its domain.
[[nodiscard]] double bound_s(const Shape& shape, const Collective& collective);

}  // namespace daymark::collective
