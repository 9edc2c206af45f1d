#include "daymark/authority/metrics.h"

#include <fmt/format.h>

namespace daymark::authority {

namespace {

void put_count(Exposition& out, std::uint64_t count, std::string_view label,
               std::string_view value) {
  out.sample(static_cast<double>(count), fmt::format("{}=\"{}\"", label, value));
}

void put_peers(Exposition& out, const Figures& figures) {
  out.gauge("peers", "Number of witnesses and mirrors listed in the charter.");
  put_count(out, figures.witnesses.of, "kind", "witness");
  put_count(out, figures.mirrors.of, "kind", "mirror");
  out.gauge("peers_reachable",
            "Number of witnesses and mirrors that responded to the last request.");
  put_count(out, figures.witnesses.reachable, "kind", "witness");
  put_count(out, figures.mirrors.reachable, "kind", "mirror");
}

}  // namespace

std::string metrics_text(const Figures& figures) {
  const RecordCounts& records = figures.records;
  Exposition out(ExpositionForm::open_metrics);
  const auto gauge = [&](std::string_view name, std::uint64_t count, std::string_view help) {
    out.gauge(name, help, static_cast<double>(count));
  };
  gauge("log_entries", figures.log_entries, "Number of entries in the log.");
  gauge("chips", records.chips, "Number of GPUs that have been enrolled.");
  gauge("chips_released", records.chips_released,
        "Number of enrolled GPUs that have been released.");
  gauge("orders_pending", records.orders_pending, "Number of orders waiting for witnesses.");
  out.counter("orders", "Orders accepted.");
  for (std::size_t kind = 1; kind < records.orders.size(); ++kind) {
    put_count(out, records.orders[kind], "kind",
              order::name_of(static_cast<order::OrderKind>(kind)));
  }
  put_peers(out, figures);
  if (const std::optional<Leadership>& leadership = figures.leadership) {
    gauge("leader", leadership->is_leader ? 1 : 0,
          "1 if this replica is the leader, which appends to the log.");
    out.gauge("leader_term", "Leader term; increases each time a replica acquires the lease.",
              static_cast<double>(leadership->term));
  }
  out.counter("answers", "HTTP responses since the authority started.");
  for (const auto& [status, count] : figures.answers)
    put_count(out, count, "status", std::to_string(status));
  return out.finish();
}

}  // namespace daymark::authority
