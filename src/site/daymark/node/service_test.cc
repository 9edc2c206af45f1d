#include "daymark/node/service.h"

#include <thread>

#include <gtest/gtest.h>

#include "daymark/agent/transport.h"
#include "daymark/crypto/random.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::node {
namespace {

using governor::testing::verdict;

/// A driver with two working GPUs.
class Pair final : public device::Driver {
 public:
  [[nodiscard]] std::string_view name() const override { return "pair"; }

  [[nodiscard]] unsigned chips() const override { return 2; }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned chip) override {
    device::Identity out;
    out.uuid = chip == 0 ? "GPU-a" : "GPU-b";
    return out;
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    usage::Sample out;
    out.watts = 100 * (chip + 1);
    return out;
  }
};

class ServiceTest : public ::testing::Test {
 protected:
  [[nodiscard]] Outcome<Service> open() {
    ServiceOptions options;
    options.folder = directory.path();
    options.chips = {{"gpu0", "H20", "GPU-a", "", 0}, {"gpu1", "H20", "GPU-b", "", 0}};
    options.account = [](const installation::GovernedChip& /*chip*/) {
      usage::AccountOptions out;
      out.peak_tera_ops = 148;
      return Outcome<usage::AccountOptions>(out);
    };
    options.open_drivers = []() -> Outcome<agent::Drivers> {
      agent::Drivers out;
      out.push_back(std::make_unique<Pair>());
      return out;
    };
    options.sample_period = Millis{10};
    return Service::open(std::move(options), {&clock, &random, &authority});
  }

  [[nodiscard]] Outcome<governor::Identity> identify(const std::string& address) const {
    governor::Client client(agent::socket_transport(directory.path() + "/host.sock" + address));
    return client.identify();
  }

  tlog::testing::TemporaryFolder directory;
  SystemClock clock;
  crypto::SystemRandom random;
  authority::AuthorityClient authority{"http://127.0.0.1"};  // Unenrolled GPUs never call it.
};

TEST_F(ServiceTest, AnswersForEachChipAtOneSocket) {
  auto service = open();
  ASSERT_EQ(verdict(service), "ok");
  const std::jthread running([&](const std::stop_token& stop) { service->run(stop); });
  const auto first = identify("#gpu0");
  const auto second = identify("#gpu1");
  ASSERT_EQ(verdict(first), "ok");
  ASSERT_EQ(verdict(second), "ok");
  EXPECT_NE(first->chip, second->chip);
  EXPECT_EQ(verdict(identify("#gpu2")), "agent_chip_unknown");
  EXPECT_EQ(verdict(identify("")), "agent_chip_unknown") << "there are two";
}

TEST_F(ServiceTest, ShowsWhatItsMeterSees) {
  auto service = open();
  ASSERT_EQ(verdict(service), "ok");
  std::string page;
  for (int i = 0; i < 500 && !page.contains("GPU-b"); ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    page = service->metrics();
  }
  EXPECT_TRUE(page.contains("\nDCGM_FI_DEV_POWER_USAGE{gpu=\"1\",UUID=\"GPU-b\"")) << page;
}

TEST_F(ServiceTest, KeepsItsChipsOverARestart) {
  ASSERT_EQ(verdict(open()), "ok");
  auto again = open();
  ASSERT_EQ(verdict(again), "ok");
  EXPECT_FALSE(open()) << "two services of one folder";
}

}  // namespace
}  // namespace daymark::node
