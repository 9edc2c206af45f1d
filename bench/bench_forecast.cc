// The consequences of an order in a fleet with a long history: bench_forecast [GPUS].
//
// A tenth of the GPUs have been released and another tenth suspended, one host of eight GPUs at a
// time. Only the newest two of the hourly batches are drafted. The others are copies of a summary,
// because a forecast reads nothing else of them. Each measurement starts as after a restart.
#include <cstdlib>

#include "done.h"
#include "figures.h"

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/forecast/forecast.h"
#include "daymark/authority/licences/batch_desk.h"

namespace daymark::authority {
namespace {

using bench::done;
using bench::require;

constexpr std::uint64_t gpus_per_host = 8;
constexpr std::uint64_t batch_count = 240;

ChipRecord gpu_at(std::uint64_t slot) {
  ChipRecord out{.chip = {}, .key = {}, .slot = slot, .model = "model", .serial = "serial"};
  put_big_endian(slot, std::span(out.key.bytes).first<8>());
  out.chip = crypto::chip_id(out.key);
  return out;
}

class OldFleet {
 public:
  explicit OldFleet(std::uint64_t gpus) : gpus_(gpus) {
    done(records().write_together([&](Records& group) -> Outcome<void> {
      for (std::uint64_t slot = 0; slot < gpus; ++slot)
        DAYMARK_CHECK(group.put_chip(gpu_at(slot)));
      return {};
    }));
    restrict_hosts();
    done(index_.catch_up(records()));
    for (std::uint64_t slot = 0; slot < gpus; ++slot)
      index_.find(index_.at(slot)->key_id, index_.at(slot)->chip)->newest = {1, Digest{7}, 300};
    issue_batches();
  }

  [[nodiscard]] order::testing::World& world() { return office_.world; }

  [[nodiscard]] BatchDraft draft_batch(int cluster_max) {
    BatchDesk desk({records(), office_.archive, index_}, *office_.desk, office_.clock,
                   world().random());
    return done(desk.draft(R"({"validity_s": 604800, "allowance_teraops": 1000, "cluster_max": )" +
                           std::to_string(cluster_max) + "}"));
  }

  [[nodiscard]] std::vector<order::Target> host_at(std::uint64_t first_slot) {
    std::vector<order::Target> out;
    for (std::uint64_t slot = first_slot; slot < first_slot + gpus_per_host; ++slot) {
      const order::StreamHead head = done(records().head(gpu_at(slot).chip));
      out.push_back({gpu_at(slot).chip, head.seq + 1, head.hash});
    }
    return out;
  }

  void measure(const bench::Label& label, ByteView order_file) {
    forecast::BatchSummaries batches(records(), office_.archive);
    const forecast::Sources sources{records(), batches, *office_.desk, world().now};
    forecast::Forecast result;
    const double used = bench::microseconds_of(
        [&] { result = done(forecast::consequences_of(sources, *done(parse_file(order_file)))); });
    require(result.is_complete && !result.changes.empty(), "the forecast lacks changes");
    bench::print_value(label, used / 1e6, gpus_);
  }

 private:
  [[nodiscard]] Records& records() { return *office_.records; }

  void restrict_hosts() {
    const std::uint64_t step = 10 * gpus_per_host;
    const Millis pause{days(300).value / static_cast<std::int64_t>(gpus_ / step)};
    for (std::uint64_t slot = 0; slot + step <= gpus_; slot += step) {
      done(office_.submit(world().scope_order(order::OrderKind::release, host_at(slot)),
                          {"owner", "maker", "regulator-a", "authority"}));
      const UnixMillis until = world().now + days(5);
      order::ScopeContent scope;
      scope.reason = "a measurement";
      for (const order::Target& target : host_at(slot + step / 2))
        scope.targets.at(scope.target_count++) = target;
      done(
          office_.submit(world().draft(order::OrderKind::suspend, order::write_scope(scope), until),
                         {"owner", "regulator-a"}));
      world().now = world().now + seconds(pause.value / 1000);
    }
  }

  void issue_batches() {
    const Digest root = draft_batch(384).content.root;
    forecast::BatchSummary summary = *done(forecast::load_summary(records(), root));
    for (std::uint64_t number = 1; number <= batch_count; ++number) {
      StoredOrder stored{{}, order::OrderKind::license, {1}, {}};
      put_big_endian(number, std::span(stored.hash).first<8>());
      const Digest own_root = number == batch_count ? root : stored.hash;
      done(forecast::store_summary(records(), own_root, summary));
      done(records().add_licence(stored, {own_root, number, gpus_, gpus_}));
      done(records().publish_order(stored.hash, {{number}, "proof", world().now, world().now}));
      world().now = world().now + hours(1);
      for (auto& [slot, content] : summary) {
        auto* const licence = std::get_if<entitlement::Licence>(&content);
        if (licence == nullptr) continue;
        licence->not_before = licence->not_before + hours(1);
        licence->not_after = licence->not_after + hours(1);
      }
    }
  }

  std::uint64_t gpus_;
  authority::testing::Office office_{order::Edition::third};
  ChipIndex index_;
};

void measure_forecasts(std::uint64_t gpus) {
  OldFleet fleet(gpus);
  constexpr double goal = 2;
  fleet.measure({"forecast.batch", "consequences of a batch that lowers a limit", "s", goal},
                fleet.draft_batch(64).order_file);
  fleet.measure({"forecast.fleet", "  of a suspension of the fleet", "s", goal},
                order::print_order_file(fleet.world().suspend_fleet(days(1))));
  const order::Target gpu = fleet.host_at(gpus_per_host).front();
  fleet.measure({"forecast.gpu", "  of a suspension of one GPU", "s", goal},
                order::print_order_file(fleet.world().suspend_chip(gpu, days(1))));
}

}  // namespace
}  // namespace daymark::authority

int main(int argc, char** argv) {  // NOLINT(bugprone-exception-escape)
  const std::uint64_t gpus =
      argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 100'000;  // NOLINT(cert-err34-c)
  daymark::bench::require(gpus >= 100, "usage: bench_forecast [GPUS], with at least 100");
  daymark::authority::measure_forecasts(gpus);
}
