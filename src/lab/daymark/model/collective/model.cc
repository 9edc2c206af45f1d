#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <optional>

#include <fmt/format.h>

#include "daymark/model/collective/errors.h"
#include "daymark/model/collective/model_internal.h"
#include "daymark/model/collective/traffic_internal.h"
#include "daymark/model/fabric/traffic.h"

namespace daymark::collective {

namespace {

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
    const Collective wish{collective.operation, collective.bytes, algorithm};
    const bool is_open = collective.algorithm == Algorithm::automatic && is_usual(wish);
    if (!is_open && algorithm != collective.algorithm) continue;
    const std::optional<double> time_s = AlgorithmModel(fabric, wish, losses).time_s();
    if (!time_s || !std::isfinite(*time_s) || (least && *time_s >= *least)) continue;
    least = time_s;
    best = wish;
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
