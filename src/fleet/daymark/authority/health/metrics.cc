#include "daymark/authority/health/metrics.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/health/problems.h"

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

void put_problems(Exposition& out, const Figures& figures) {
  out.gauge("problem", "1 if the authority has this problem; `daymark doctor` prints the fix.");
  for (const std::string_view code : problem_code::all) {
    const bool is_present = std::ranges::find(figures.problems, code) != figures.problems.end();
    put_count(out, is_present ? 1 : 0, "code", code);
  }
  if (!figures.last_backup) return;
  out.gauge("backup_timestamp_seconds", "Unix time of the last backup, or 0 if there was none.",
            static_cast<double>(figures.last_backup->value) / 1000);
}

}  // namespace

void put_expiries(Exposition& out, std::span<const ExpiryMetric> expiries) {
  const auto put_times = [&](UnixMillis ExpiryMetric::* time) {
    for (const ExpiryMetric& one : expiries)
      put_count(out, static_cast<std::uint64_t>((one.*time).value / 1000), "kind", one.kind);
  };
  out.gauge("expiry_timestamp_seconds", "Unix time at which the item in the kind label expires.");
  put_times(&ExpiryMetric::at);
  out.gauge("expiry_due_timestamp_seconds", "Unix time from which that item must be renewed.");
  put_times(&ExpiryMetric::due);
}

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
  put_problems(out, figures);
  put_expiries(out, figures.expiries);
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
