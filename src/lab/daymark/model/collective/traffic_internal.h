// What each algorithm makes of an operation: steps that wait for one another, and bytes a port.
#pragma once

#include <optional>

#include "daymark/model/collective/collective.h"

namespace daymark::collective {

/// A fabric in the numbers that the formulas need.
struct Shape {
  double ranks = 0;
  double domain = 0;      ///< ranks of a full domain
  double least = 0;       ///< ranks of the smallest one: what leaves it has the fewest ports
  double domains = 0;     ///< 1: the scale-out network is not used
  double up_rate = 0;     ///< bytes a second that a port sends
  double out_rate = 0;    ///< the same for scale-out
  double up_delay_s = 0;  ///< for the first byte
  double out_delay_s = 0;
  bool adds_in_switch = false;
};

[[nodiscard]] Shape shape_of(const fabric::Fabric& fabric);

/// Of the busiest accelerator.
struct Traffic {
  double up_steps = 0;       ///< each begins when the one before it has arrived
  double out_steps = 0;      ///< those over the scale-out network
  double messages = 0;       ///< that it sends beside those of the steps, one after the other
  double up_chain = 0;       ///< accelerators between which a pipeline has to fill up
  double out_chain = 0;      ///< the same between domains
  double up_bytes = 0;       ///< that it sends, or receives where that is more
  double out_bytes = 0;      ///< the same over its scale-out port
  bool is_pipelined = true;  ///< both networks work at the same time
};

/// None where the operation does not run by the algorithm on this shape.
[[nodiscard]] std::optional<Traffic> traffic_of(const Shape& shape, const Collective& collective);

/// Whether every rank has data of its own for each other one.
[[nodiscard]] bool is_exchange(Operation operation);

/// Latencies, and bytes at the rate of the ports.
[[nodiscard]] double closed_form_s(const Shape& shape, const Traffic& traffic);

/// What no algorithm can beat: data that must leave an accelerator, or its domain, and a latency.
[[nodiscard]] double bound_s(const Shape& shape, const Collective& collective);

}  // namespace daymark::collective
