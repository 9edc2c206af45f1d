// Renewals, from signed requests to leaf files:
//
//   bench_renewals pipelines CHIPS      one core: the naive pipeline, then ours with each verifier
//
// It takes requests in groups of 1024, one sync each, and ends with one batch. There is no network,
// so this is the lower bound for bench/hosts.sh.
#include <ctime>

#include "figures.h"
#include "naive_renewals.h"
#include "renewal_fleet.h"
#include <fmt/format.h>

namespace {

using namespace daymark;
using bench::ChipSwarm;
using bench::print_value;
using bench::processor_seconds;
using bench::RenewalFleet;
using bench::RequestGroup;
using bench::require;

constexpr std::size_t group_size = 1024;
constexpr std::size_t proven_samples = 64;

/// Adds up the processor time of another verifier.
class TimedVerifier final : public lanes::Verifier {
 public:
  TimedVerifier(std::unique_ptr<lanes::Verifier> inner, double& seconds)
      : inner_(std::move(inner)), seconds_(seconds) {}

  void verify(std::span<const lanes::SignedMessage> messages,
              std::span<bool> valid) const override {
    const double start = processor_seconds();
    inner_->verify(messages, valid);
    seconds_ += processor_seconds() - start;
  }

  [[nodiscard]] std::string_view name() const override { return inner_->name(); }

 private:
  std::unique_ptr<lanes::Verifier> inner_;
  double& seconds_;
};

double wall_seconds() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

/// Processor and real time of the whole of a pipeline.
struct Spent {
  double processor = -processor_seconds();
  double wall = -wall_seconds();

  void stop() {
    processor += processor_seconds();
    wall += wall_seconds();
  }
};

/// Lines of one pipeline: renewals per second of one core, and the steps in microseconds each.
class Lines {
 public:
  Lines(std::string id, std::size_t chips) : id_(std::move(id)), chips_(chips) {}

  void total(const std::string& what, const Spent& spent) const {
    const auto count = static_cast<double>(chips_);
    print_value({"renewals." + id_, what, "1/s a core"}, count / spent.processor, chips_);
    print_value({"renewals." + id_ + ".wall", "  by the clock on the wall", "1/s"},
                count / spent.wall, chips_);
  }

  void step(const std::string& name, const std::string& what, double seconds) const {
    print_value({"renewals." + id_ + "." + name, "  " + what, "us"},
                seconds * 1e6 / static_cast<double>(chips_), chips_);
  }

 private:
  std::string id_;
  std::size_t chips_;
};

std::vector<RequestGroup> all_requests(const ChipSwarm& swarm, std::uint64_t counter) {
  std::vector<RequestGroup> out;
  for (std::size_t first = 0; first < swarm.size(); first += group_size)
    out.push_back(swarm.requests(first, std::min(group_size, swarm.size() - first), counter));
  return out;
}

Spent run_naive(const ChipSwarm& swarm, const std::vector<RequestGroup>& groups) {
  const bench::BenchFolder folder;
  bench::NaiveDesk desk(swarm, std::make_unique<tlog::FolderDisk>(folder.path()));
  Spent spent;
  for (const RequestGroup& group : groups)
    desk.serve(group.views());
  spent.stop();
  const Lines lines("naive", swarm.size());
  lines.total("renewals, OpenSSL verifies and signs each", spent);
  lines.step("verify", "parsed, verified, judged", desk.steps().verify);
  lines.step("append", "group durable", desk.steps().append);
  lines.step("sign", "licence signed", desk.steps().sign);
  return spent;
}

void take_all(RenewalFleet& fleet, std::span<const ByteView> requests) {
  const auto taken = fleet.renewals().take(requests);
  require(taken.has_value(), "a group is refused");
  require(std::ranges::all_of(*taken, [](const auto& one) { return one.has_value(); }),
          "a request is refused");
}

Spent run_ours(const ChipSwarm& swarm, const std::vector<RequestGroup>& groups,
               std::unique_ptr<lanes::Verifier> verifier) {
  const std::string name(verifier->name());
  double verify = 0;
  RenewalFleet fleet({.swarm = &swarm,
                      .verifier = std::make_unique<TimedVerifier>(std::move(verifier), verify),
                      .request_disk = nullptr});
  Spent spent;
  const double start = processor_seconds();
  for (const RequestGroup& group : groups)
    take_all(fleet, group.views());
  const double taken = processor_seconds() - start;
  const bench::IssueSteps steps = fleet.issue(processor_seconds);
  spent.stop();
  require(fleet.count_lost(proven_samples) == 0, "a renewal is lost");
  const Lines lines(name, swarm.size());
  lines.total(fmt::format("renewals, batch-signed, verifier \"{}\"", name), spent);
  lines.step("verify", "signatures verified", verify);
  lines.step("take", "parsed, looked up, judged, group durable", taken - verify);
  lines.step("draft", "leaf and batch tree", steps.draft);
  lines.step("log", "batch signed, logged, cosigned", steps.log);
  lines.step("leaves", "leaf file with its path", steps.leaves);
  return spent;
}

void run_pipelines(std::size_t chips) {
  const ChipSwarm swarm(chips);
  const std::vector<RequestGroup> groups = all_requests(swarm, 1);
  const Spent naive = run_naive(swarm, groups);
  Spent best = naive;
  for (auto& verifier : lanes::all_verifiers()) {
    const std::string name(verifier->name());
    const Spent ours = run_ours(swarm, groups, std::move(verifier));
    print_value({"renewals." + name + ".ratio", "  to the naive pipeline", "ratio"},
                naive.processor / ours.processor, chips);
    if (ours.processor < best.processor) best = ours;
  }
  print_value({"renewals.ratio", "renewals, our fastest to the naive pipeline", "ratio", 7.0},
              naive.processor / best.processor, chips);
}

std::size_t count_of(std::string_view text) {
  return static_cast<std::size_t>(std::strtoull(std::string(text).c_str(), nullptr, 10));
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string_view> words(argv + 1, argv + argc);
  const bool pipelines = words.size() == 2 && words[0] == "pipelines" && count_of(words[1]) > 0;
  require(pipelines, "usage: bench_renewals pipelines CHIPS");
  run_pipelines(count_of(words[1]));
}
