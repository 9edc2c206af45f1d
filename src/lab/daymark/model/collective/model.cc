// The time of a collective operation, in two stages. traffic_of() gives each algorithm's sequential
// steps and bytes per port. AlgorithmModel turns those into a time, with fairly shared flows and
// the overheads in losses.h.
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <optional>

#include <fmt/format.h>

#include "daymark/model/collective/collective.h"
#include "daymark/model/collective/errors.h"
#include "daymark/model/collective/model_internal.h"
#include "daymark/model/fabric/traffic.h"

namespace daymark::collective {

namespace {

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

/// GPUs per host. NCCL's trees connect hosts, and the GPUs within a host form a chain.
constexpr double gpus_per_host = 8;

/// How often the whole buffer is sent. An all-reduce is a reduce-scatter and an all-gather.
double passes_of(Operation operation) {
  return operation == Operation::all_reduce ? 2 : 1;
}

/// The fraction of ranks outside the smallest domain, which is 0 if there is only one domain.
double remote_fraction(const Shape& shape) {
  return (shape.ranks - shape.least) / shape.ranks;
}

Traffic ring(const Shape& shape, double passes, double bytes) {
  const double sent = passes * (shape.ranks - 1) / shape.ranks * bytes;
  return {.up_steps = passes * (shape.ranks - shape.domains),
          .out_steps = passes * (shape.domains - 1),
          .up_chain = shape.ranks - shape.domains,
          .out_chain = shape.domains - 1,
          .up_bytes = sent,
          .out_bytes = shape.domains > 1 ? sent / shape.least : 0};
}

/// The height of a binary tree of domains.
double tree_height(const Shape& shape) {
  return std::ceil(std::log2(shape.domains));
}

/// What the busiest domain sends with two trees, each of which carries half of the data. If there
/// are enough domains, an inner domain has a parent and two children.
double tree_bytes(const Shape& shape, double bytes) {
  if (shape.domains == 1) return 0;
  return (shape.domains == 2 ? 1 : 2) * bytes / shape.least;
}

Traffic tree(const Shape& shape, double bytes) {
  const double chain = std::min(shape.domain, gpus_per_host);
  const double up = chain - 1 + std::ceil(std::log2(shape.domain / chain));
  return {.up_steps = 2 * up,
          .out_steps = 2 * tree_height(shape),
          .up_chain = up,
          .out_chain = tree_height(shape),
          .up_bytes = 2 * bytes,
          .out_bytes = tree_bytes(shape, bytes)};
}

/// The switches reduce the data from all ports and broadcast the result. Trees connect the domains.
Traffic in_switch(const Shape& shape, double passes, double bytes) {
  Traffic out{.up_steps = passes,
              .out_steps = passes * tree_height(shape),
              .up_chain = shape.domain - 1,
              .out_chain = tree_height(shape),
              .up_bytes = bytes * (1 + 1 / shape.domain),
              .out_bytes = tree_bytes(shape, bytes)};
  if (passes == 2) return out;
  out.up_bytes = bytes;
  out.out_bytes = remote_fraction(shape) * bytes / shape.least;
  return out;
}

Traffic direct(const Shape& shape, double passes, double bytes) {
  const bool is_one_domain = shape.domains == 1;
  return {.up_steps = is_one_domain ? passes : 0,
          .out_steps = is_one_domain ? 0 : passes,
          .messages = passes * (shape.ranks - 2),
          .up_chain = 1,
          .up_bytes = passes * (shape.domain - 1) / shape.ranks * bytes,
          .out_bytes = passes * remote_fraction(shape) * bytes};
}

/// With several domains, all tokens use the scale-out ports. A library that treated neighbours
/// separately would have to wait for both networks.
Traffic dispatch(const Shape& shape, double bytes) {
  Traffic out = direct(shape, 1, bytes);
  if (shape.domains == 1) return out;
  out.up_bytes = 0;
  out.out_bytes = (shape.ranks - 1) / shape.ranks * bytes;
  return out;
}

/// Sends directly within each domain, and then between the GPUs that have the same position in
/// their domains.
Traffic hierarchical(const Shape& shape, double passes, double bytes) {
  const double across = remote_fraction(shape) * bytes;
  return {.up_steps = passes,
          .out_steps = passes,
          .messages = passes * (shape.domain + shape.domains - 2),
          .up_chain = 1,
          .out_chain = 1,
          .up_bytes = passes * (shape.domain - 1) / shape.domain * bytes,
          .out_bytes = passes * across / shape.least,
          .is_pipelined = false};
}

Traffic hierarchical_exchange(const Shape& shape, double bytes) {
  Traffic out = hierarchical(shape, 1, bytes);
  out.out_bytes = remote_fraction(shape) * bytes * shape.domain / shape.least;
  return out;
}

/// True if every rank sends different data to each other rank.
bool is_exchange(Operation operation) {
  return operation == Operation::all_to_all || operation == Operation::dispatch ||
         operation == Operation::combine;
}

Shape shape_of(const fabric::Fabric& fabric) {
  const std::uint32_t rest = fabric.chips % fabric.domain;
  return {.ranks = static_cast<double>(fabric.chips),
          .domain = static_cast<double>(fabric.domain),
          .least = static_cast<double>(rest == 0 ? fabric.domain : rest),
          .domains = static_cast<double>(fabric.domains()),
          .up_rate = fabric.scale_up.gb_per_s * 1e9,
          .out_rate = fabric.scale_out.gb_per_s * 1e9,
          .up_delay_s = fabric.scale_up.latency_us * 1e-6,
          .out_delay_s = fabric.scale_out.latency_us * 1e-6,
          .adds_in_switch = fabric.reduces_in_switch};
}

/// Returns nothing if the algorithm cannot run the operation on this fabric.
std::optional<Traffic> traffic_of(const Shape& shape, const Collective& collective) {
  const Operation operation = collective.operation;
  const bool exchanges = is_exchange(operation);
  const double passes = passes_of(operation);
  const double bytes = collective.bytes;
  switch (collective.algorithm) {
    case Algorithm::ring:
      if (exchanges) return std::nullopt;
      return ring(shape, passes, bytes);
    case Algorithm::tree:
      if (operation != Operation::all_reduce) return std::nullopt;
      return tree(shape, bytes);
    case Algorithm::in_switch:
      if (exchanges || !shape.adds_in_switch) return std::nullopt;
      return in_switch(shape, passes, bytes);
    case Algorithm::direct:
      if (exchanges && operation != Operation::all_to_all) return dispatch(shape, bytes);
      return direct(shape, passes, bytes);
    case Algorithm::hierarchical:
      if (shape.domains == 1) return std::nullopt;
      if (!exchanges) return hierarchical(shape, passes, bytes);
      if (operation != Operation::all_to_all) return std::nullopt;
      return hierarchical_exchange(shape, bytes);
    case Algorithm::automatic: break;
  }
  return std::nullopt;
}

/// Returns the latencies plus the transfer time at the full rate of the ports.
double closed_form_s(const Shape& shape, const Traffic& traffic) {
  const double up_s = traffic.up_bytes / shape.up_rate;
  const double out_s = traffic.out_bytes > 0 ? traffic.out_bytes / shape.out_rate : 0;
  return traffic.up_steps * shape.up_delay_s + traffic.out_steps * shape.out_delay_s +
         (traffic.is_pipelined ? std::max(up_s, out_s) : up_s + out_s);
}

/// Returns a lower bound for any algorithm: one latency, plus the time for the data that must leave
/// a GPU or its domain.
double bound_s(const Shape& shape, const Collective& collective) {
  const double others = (shape.ranks - 1) / shape.ranks;
  const bool reduces = collective.operation == Operation::all_reduce;
  const double bytes = collective.bytes;
  // In a reduction, every result depends on every rank's data, so all of it must leave the rank.
  // Without in-switch reduction, 2 (n - 1) buffers are sent in total.
  double share = others;
  if (reduces) share = shape.adds_in_switch ? 1 : 2 * others;
  if (shape.domains == 1) return shape.up_delay_s + share * bytes / shape.up_rate;
  const double alone_s = share * bytes / (shape.up_rate + shape.out_rate);
  // The bytes that must leave or enter the smallest domain, per port.
  double leaves = remote_fraction(shape) * bytes;
  if (reduces) {
    leaves = std::max(bytes / shape.least, 2 * (shape.domains - 1) * bytes / shape.ranks);
  } else if (!is_exchange(collective.operation)) {
    leaves /= shape.least;
  }
  return shape.out_delay_s + std::max(alone_s, leaves / shape.out_rate);
}

constexpr double bytes_most = 0x1p50;
constexpr double infinity = std::numeric_limits<double>::infinity();

/// The protocol for small messages (NCCL's LL128) carries 120 bytes of data in each 128 bytes.
constexpr double line_share = 120.0 / 128;

/// The cost of a hop between hosts, in hops within a host. Like `passes` and the two chunks below,
/// it was chosen to match the published curves.
constexpr double network_hops = 3;

/// In-switch reduction is fed by programs on the GPU. NCCL starts 16 of them up to Hopper, whose
/// ports have 450 GB/s, and 24 on Blackwell (ncclNvlsInit). Each is assumed to deliver no more than
/// was measured on Hopper.
constexpr double hopper_port = 450;
constexpr double hopper_programs = 16;
constexpr double blackwell_programs = 24;

/// Each program has at most two chunks of 128 KiB in flight through the switch
/// (NCCL_NVLS_CHUNKSIZE). The more GPUs there are, the longer the pipeline takes to fill.
constexpr double program_bytes = 2 << 17;

constexpr std::array<Algorithm, 5> all_algorithms{Algorithm::ring, Algorithm::tree,
                                                  Algorithm::in_switch, Algorithm::direct,
                                                  Algorithm::hierarchical};

bool is_for_experts(Operation operation) {
  return operation == Operation::dispatch || operation == Operation::combine;
}

bool is_ascend(const fabric::Fabric& fabric) {
  return fabric.chip.starts_with("asc-");
}

/// Lists the algorithms that can run the operation, if any.
std::string supported_algorithms(const fabric::Fabric& fabric, Operation operation) {
  std::string out;
  for (const Algorithm algorithm : all_algorithms) {
    if (!traffic_of(shape_of(fabric), {operation, 1, algorithm})) continue;
    out += fmt::format("{}{}", out.empty() ? "" : ", ", name_of(algorithm));
  }
  return out;
}

/// Libraries use the direct algorithm only for exchanges, unless it is requested.
bool is_usual(const Collective& collective) {
  return collective.algorithm != Algorithm::direct || is_exchange(collective.operation);
}

double programs_of(double port_gb_per_s) {
  return port_gb_per_s > hopper_port ? blackwell_programs : hopper_programs;
}

double switch_gb_per_s(double port_gb_per_s, const Losses& losses) {
  const double programs = programs_of(port_gb_per_s);
  const double fed = hopper_port * port_share(hopper_port, losses) * programs / hopper_programs;
  return losses.switch_share * std::min(port_gb_per_s * port_share(port_gb_per_s, losses), fed);
}

/// Returns the fabric with its rates reduced to what carries data.
fabric::Fabric usable(const fabric::Fabric& fabric, Algorithm algorithm, const Losses& losses) {
  fabric::Fabric out = fabric;
  out.scale_up.gb_per_s =
      algorithm == Algorithm::in_switch
          ? switch_gb_per_s(fabric.scale_up.gb_per_s, losses)
          : fabric.scale_up.gb_per_s * port_share(fabric.scale_up.gb_per_s, losses);
  out.scale_out.gb_per_s *= losses.network_share;
  return out;
}

/// The time on the scale-up and scale-out networks, each with its own flows.
double layers_s(const fabric::Fabric& fabric, const Shape& shape, const Traffic& traffic) {
  const double up_s =
      fabric::step_time(fabric, fabric::Pattern::in_switch, traffic.up_bytes).transfer_s;
  if (shape.domains == 1) return up_s;
  const double to_each = traffic.out_bytes * shape.least / shape.domain / (shape.domains - 1);
  const double out_s =
      fabric::step_time(fabric, fabric::Pattern::between_domains, to_each).transfer_s;
  return traffic.is_pipelined ? std::max(up_s, out_s) : up_s + out_s;
}

/// The transfer time with max-min fair sharing.
double flows_s(const fabric::Fabric& fabric, const Shape& shape, const Collective& collective,
               const Traffic& traffic) {
  const double passes = collective.operation == Operation::all_reduce ? 2 : 1;
  const double part = collective.bytes / shape.ranks;
  if (collective.algorithm == Algorithm::ring) {
    return passes * (shape.ranks - 1) *
           fabric::step_time(fabric, fabric::Pattern::ring_step, part).transfer_s;
  }
  if (collective.algorithm != Algorithm::direct) return layers_s(fabric, shape, traffic);
  fabric::Fabric net = fabric;
  if (shape.domains > 1 && is_for_experts(collective.operation)) net.domain = 1;
  return passes * fabric::step_time(net, fabric::Pattern::all_pairs, part).transfer_s;
}

/// Estimates the time of one algorithm, with the overheads of real networks.
class AlgorithmModel {
 public:
  AlgorithmModel(const fabric::Fabric& fabric, const Collective& collective, const Losses& losses)
      : fabric_(fabric), collective_(collective), losses_(losses), shape_(shape_of(fabric)) {}

  [[nodiscard]] std::optional<double> time_s() const {
    const std::optional<Traffic> traffic = traffic_of(shape_, collective_);
    if (!traffic) return std::nullopt;
    if (is_for_experts(collective_.operation)) return experts_s(*traffic);
    const double bulk = bulk_s(*traffic);
    const double small = std::min(small_s(*traffic), bulk);
    // Libraries switch protocols over a factor of two in size, so the two times are blended.
    const double weight = 1 / (1 + std::pow(losses_.bulk_from_bytes / collective_.bytes, 3));
    return std::pow(small, 1 - weight) * std::pow(bulk, weight);
  }

 private:
  [[nodiscard]] double transfer_s(const Traffic& traffic) const {
    const fabric::Fabric net = usable(fabric_, collective_.algorithm, losses_);
    return flows_s(net, shape_, collective_, traffic);
  }

  [[nodiscard]] double latency_s(const Traffic& traffic) const {
    return traffic.up_steps * shape_.up_delay_s + traffic.out_steps * shape_.out_delay_s +
           traffic.messages * losses_.hop_us * s_per_us;
  }

  [[nodiscard]] double small_s(const Traffic& traffic) const {
    if (collective_.algorithm == Algorithm::in_switch) return small_without_switch_s();
    const double hops_us = (traffic.up_steps + network_hops * traffic.out_steps) * losses_.hop_us;
    return (losses_.launch_us + hops_us) * s_per_us + latency_s(traffic) +
           transfer_s(traffic) / line_share;
  }

  /// Switches reduce only bulk data. Small messages use a tree or a ring.
  [[nodiscard]] double small_without_switch_s() const {
    Collective other = collective_;
    other.algorithm =
        collective_.operation == Operation::all_reduce ? Algorithm::tree : Algorithm::ring;
    return AlgorithmModel(fabric_, other, losses_).small_s(traffic_of(shape_, other).value());
  }

  [[nodiscard]] double bulk_s(const Traffic& traffic) const {
    const double transfer = transfer_s(traffic);
    const double turns_us = network_hops * traffic.out_steps * losses_.hop_us;
    // Small chunks add a fixed cost each, while large chunks take longer to fill the pipeline.
    const double each_s = passes() * losses_.chunk_us * s_per_us;
    const double chain = traffic.up_chain + traffic.out_chain;
    const double chunk_s = std::min(std::sqrt(transfer * each_s / chain), longest_chunk_s());
    return (losses_.start_us + turns_us) * s_per_us + latency_s(traffic) + transfer +
           transfer / chunk_s * each_s + chain * (chunk_s + each_s);
  }

  /// Each chunk of an all-reduce passes the switch twice: once to be reduced and once to be
  /// broadcast.
  [[nodiscard]] double passes() const {
    const bool is_twice = collective_.algorithm == Algorithm::in_switch &&
                          collective_.operation == Operation::all_reduce;
    return is_twice ? 2 : 1;
  }

  [[nodiscard]] double longest_chunk_s() const {
    if (collective_.algorithm != Algorithm::in_switch) return infinity;
    const double port = fabric_.scale_up.gb_per_s;
    return programs_of(port) * program_bytes / (switch_gb_per_s(port, losses_) * 1e9);
  }

  [[nodiscard]] double experts_s(const Traffic& traffic) const {
    const double begin = is_ascend(fabric_) ? losses_.dispatch_ascend_us : losses_.launch_us;
    const double spread = losses_.dispatch_doubling_us * std::log2(shape_.ranks);
    return (begin + spread) * s_per_us + std::max(shape_.up_delay_s, shape_.out_delay_s) +
           transfer_s(traffic);
  }

  const fabric::Fabric& fabric_;
  const Collective collective_;
  const Losses& losses_;
  const Shape shape_;
};

std::string model_of(const fabric::Fabric& fabric, Operation operation) {
  if (is_for_experts(operation))
    return "max-min fair flows, with overheads as measured for expert dispatch";
  if (is_ascend(fabric)) {
    return "max-min fair flows, with overheads as measured on NVIDIA systems, because none are "
           "published for this system";
  }
  return "max-min fair flows, with overheads as measured by nccl-tests";
}

CollectiveTime whole(const fabric::Fabric& fabric, const Collective& collective, double time_s) {
  const Shape shape = shape_of(fabric);
  return {.time_s = time_s,
          .bound_s = bound_s(shape, collective),
          .closed_form_s = closed_form_s(shape, traffic_of(shape, collective).value()),
          .busbw_gb_per_s =
              bus_factor(collective.operation, shape.ranks) * collective.bytes / time_s / 1e9,
          .algorithm = collective.algorithm,
          .model = model_of(fabric, collective.operation)};
}

}  // namespace

double bus_factor(Operation operation, double ranks) {
  return (operation == Operation::all_reduce ? 2 : 1) * (ranks - 1) / ranks;
}

double port_share(double gb_per_s, const Losses& losses) {
  return 1 / (1 / losses.port_share + gb_per_s / losses.port_limit_gb_per_s);
}

Outcome<CollectiveTime> time_with(const fabric::Fabric& fabric, const Collective& collective,
                                  const Losses& losses) {
  const bool has_bytes = collective.bytes >= 1 && collective.bytes <= bytes_most;
  if (fabric.chips < 2 || !has_bytes) {
    return refuse(errc::collective_wish, fabric.system,
                  fmt::format("{} ranks, {} bytes", fabric.chips, collective.bytes));
  }
  std::optional<double> least;
  Collective best = collective;
  for (const Algorithm algorithm : all_algorithms) {
    const Collective candidate{collective.operation, collective.bytes, algorithm};
    const bool is_open = collective.algorithm == Algorithm::automatic && is_usual(candidate);
    if (!is_open && algorithm != collective.algorithm) continue;
    const std::optional<double> time_s = AlgorithmModel(fabric, candidate, losses).time_s();
    if (!time_s || !std::isfinite(*time_s) || (least && *time_s >= *least)) continue;
    least = time_s;
    best = candidate;
  }
  if (least) return whole(fabric, best, *least);
  return refuse(errc::collective_algorithm, fabric.system,
                fmt::format("{} cannot use {}; the available algorithms are {}",
                            name_of(collective.operation), name_of(collective.algorithm),
                            supported_algorithms(fabric, collective.operation)));
}

Outcome<CollectiveTime> time_of(const fabric::Fabric& fabric, const Collective& collective) {
  return time_with(fabric, collective, published_losses());
}

}  // namespace daymark::collective
