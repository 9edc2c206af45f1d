#include <algorithm>
#include <cmath>

#include "daymark/model/collective/traffic_internal.h"

namespace daymark::collective {

namespace {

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

}  // namespace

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

double closed_form_s(const Shape& shape, const Traffic& traffic) {
  const double up_s = traffic.up_bytes / shape.up_rate;
  const double out_s = traffic.out_bytes > 0 ? traffic.out_bytes / shape.out_rate : 0;
  return traffic.up_steps * shape.up_delay_s + traffic.out_steps * shape.out_delay_s +
         (traffic.is_pipelined ? std::max(up_s, out_s) : up_s + out_s);
}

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

}  // namespace daymark::collective
