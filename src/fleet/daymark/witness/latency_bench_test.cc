#include "daymark/witness/latency_bench.h"

#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/net/http/http_testing.h"
#include "daymark/witness/service.h"

namespace daymark::witness {

namespace {

TEST(LatencyBench, PublishesCheckpointsThatTheWitnessCosigned) {
  const TemporaryDirectory root = TemporaryDirectory::make().value();
  const tlog::NoteSigner log{"log.example", {Digest{1}}};
  WitnessOptions options;
  options.signer = {"witness.example", {Digest{2}}};
  options.logs.push_back({tlog::format_vkey(log, tlog::type_ed25519), ""});
  options.folder = root.path() + "/witness";
  ManualClock clock;
  WitnessService service = WitnessService::open(options, clock).value();
  const net::RunningServer server([&](const auto& request) { return service.answer(request); });
  const std::vector<std::string> urls{server.url()};
  const tlog::LatencyOptions load{.duration = Millis{50}};

  const std::vector<double> times =
      measure_proof_latency(root.path() + "/log", log, urls, load).value();
  EXPECT_FALSE(times.empty());
  EXPECT_TRUE(std::ranges::is_sorted(times));
  EXPECT_TRUE(read_text(root.path() + "/log/checkpoint").value().contains("witness.example"));
  const tlog::NoteSigner unknown{"other.example", log.key};
  EXPECT_FALSE(measure_proof_latency(root.path() + "/other", unknown, urls, load));
}

}  // namespace

}  // namespace daymark::witness
