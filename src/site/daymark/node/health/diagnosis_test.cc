#include "daymark/node/health/diagnosis.h"

#include <gtest/gtest.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/device/errors.h"
#include "daymark/net/errors.h"
#include "daymark/node/health/monitor.h"
#include "daymark/tlog/errors.h"

namespace daymark::health {
namespace {

using governor::Standing;
using Names = std::vector<std::string_view>;

/// A first machine in production, with two licensed GPUs.
class DiagnosisTest : public ::testing::Test {
 protected:
  DiagnosisTest() {
    facts.directory = "/home";
    facts.depth = Depth::full;
    facts.now = {1'767'225'600'000};
    facts.settings.emplace();
    facts.is_running = true;
    facts.free_bytes = free_bytes_min;
    facts.authority.url = "http://127.0.0.1:7100";
    for (const char* name : {"gpu0", "gpu1"}) {
      agent::AgentState state;
      governor::Status& status = state.status.status;
      status.standing = Standing::licensed;
      status.clock.earliest = status.clock.latest = facts.now;
      status.current.id = 1;
      status.current.not_before = facts.now - days(4);
      status.current.not_after = facts.now + days(4);
      state.licence_validity = days(8);
      facts.gpus.push_back({{name, {}, {}}, std::move(state), {}});
    }
  }

  agent::AgentState& gpu(std::size_t i) { return facts.gpus.at(i).state.value(); }

  governor::Status& status(std::size_t i) { return gpu(i).status.status; }

  [[nodiscard]] Names failing() const {
    Names out;
    for (const Problem& problem : diagnose(facts))
      out.push_back(name_of(problem.check));
    return out;
  }

  [[nodiscard]] std::string text() const {
    return in_language(diagnose(facts).at(0).text, Language::english);
  }

  [[nodiscard]] std::string fix() const {
    return in_language(diagnose(facts).at(0).fix, Language::english);
  }

  Facts facts;
};

TEST_F(DiagnosisTest, HealthyInstallationHasNoProblems) {
  EXPECT_EQ(failing(), Names{});
}

TEST_F(DiagnosisTest, OnlyTheNewestLicenceDecidesWhetherARenewalIsOverdue) {
  status(0).current.not_before = facts.now - days(1000);
  EXPECT_EQ(failing(), Names{});
  status(0).current.not_after = facts.now + days(1);
  EXPECT_EQ(failing(), Names{"licences"});
  gpu(0).licence_validity = days(1);
  EXPECT_EQ(failing(), Names{});
  gpu(0).licence_validity = {};
  EXPECT_EQ(failing(), Names{}) << "an agent that does not know the validity raises no false alarm";
  status(0).current.not_after = facts.now + hours(1);
  EXPECT_EQ(failing(), Names{"licences"});
}

TEST_F(DiagnosisTest, StoppedServiceComesFirstAndHidesItsEffects) {
  facts.is_running = false;
  facts.free_bytes = 0;
  facts.authority.reached = refuse(errc::net_unreachable, facts.authority.url);
  facts.gpus[0].state = refuse(errc::net_unreachable, "socket");
  EXPECT_EQ(failing(), (Names{"service", "disk"}));
  EXPECT_TRUE(fix().contains("daymark up"));
  facts.settings->joined.emplace();
  EXPECT_EQ(failing(), (Names{"service", "disk", "authority"}));
}

TEST_F(DiagnosisTest, AuthorityThatRefusesToStartNamesItsLog) {
  facts.is_running = false;
  facts.authority.reached = refuse(errc::net_unreachable, facts.authority.url);
  facts.authority.last_log_line = "daymark: " + std::string(sentence(errc::log_behind));
  EXPECT_EQ(failing(), (Names{"service", "log"}));
}

TEST_F(DiagnosisTest, DiskNeedsTheMinimumOfFreeSpace) {
  facts.free_bytes = free_bytes_min - 1;
  EXPECT_EQ(failing(), Names{"disk"});
  EXPECT_TRUE(text().contains("99 MiB"));
}

TEST_F(DiagnosisTest, ClockIsComparedWithTheAuthorityAndWithSignedTime) {
  facts.authority.clock_ahead = clock_offset_max;
  facts.signed_time = facts.now + clock_offset_max;
  EXPECT_EQ(failing(), Names{});
  facts.signed_time = facts.now + days(10);
  EXPECT_TRUE(text().contains("behind the time that the beacons signed"));
  facts.authority.clock_ahead = Millis{-hours(1).value};
  EXPECT_TRUE(text().contains("differs from the authority's"));
  EXPECT_EQ(failing(), Names{"clock"});
}

TEST_F(DiagnosisTest, AnExpiryIsReportedWhereSomebodyCanActOnIt) {
  using authority::ExpiryKind;
  facts.expiries = {{ExpiryKind::charter, facts.now + days(91), facts.now + days(1)}};
  EXPECT_EQ(failing(), Names{});
  facts.expiries = {{ExpiryKind::charter, facts.now + days(60), facts.now},
                    {ExpiryKind::backup, {}, {}}};
  EXPECT_EQ(failing(), (Names{"backup", "expiry"}));
  facts.settings->joined.emplace();
  EXPECT_EQ(failing(), Names{});
  facts.expiries.front().at = facts.now + days(10);
  EXPECT_EQ(failing(), Names{"expiry"});
}

TEST_F(DiagnosisTest, AuthoritysProblemsAreSortedIntoChecksAndSanitised) {
  facts.authority.report.problems = {{"batch_refused", "no", "fix"},
                                     {"log_behind", "behind\x1b[2J", "restore"},
                                     {"of_a_later_release", "new", "fix"},
                                     {"witness_unreachable", "silent", "fix"}};
  EXPECT_EQ(failing(), (Names{"authority", "log", "witnesses", "licences"}));
  EXPECT_EQ(diagnose(facts).at(1).text[0], "behind?[2J");
  facts.peers = {{Check::witnesses, "w1", "http://w1"}};
  EXPECT_EQ(failing(), (Names{"authority", "log", "witnesses", "licences"}));
  EXPECT_EQ(diagnose(facts).at(2).subject, "w1");
}

TEST_F(DiagnosisTest, AgentsThatFailAlikeShareOneProblem) {
  for (const std::size_t i : {0U, 1U})
    gpu(i).problems = {{"orders", Failure(errc::net_timeout, facts.authority.url + "/feed")}};
  EXPECT_EQ(failing(), Names{"agent"});
  EXPECT_EQ(diagnose(facts).at(0).subject, "gpu0, gpu1");
  facts.authority.reached = refuse(errc::net_timeout, facts.authority.url);
  EXPECT_EQ(failing(), Names{"authority"});
}

TEST_F(DiagnosisTest, SilentBeaconWarnsAgainstARestart) {
  gpu(0).problems = {{"ranging", Failure(errc::net_timeout, facts.authority.url + "/sync")}};
  EXPECT_FALSE(fix().contains("beacon"));
  gpu(0).problems = {{"ranging", Failure(errc::net_timeout, "127.0.0.1:7104")}};
  const std::string advice = fix();
  EXPECT_TRUE(advice.contains("a restart discards the GPUs' signed time")) << advice;
  facts.peers = {{Check::beacons, "b1", "127.0.0.1:7104", true}};
  EXPECT_EQ(failing(), Names{"beacons"});
  EXPECT_EQ(fix(), advice);
}

TEST_F(DiagnosisTest, FailingMeterIsAProblemOfTheDriverUnlessTheGpuIsAbsent) {
  facts.host = "node2";
  gpu(1).problems = {{"meter", Failure(errc::device_absent, "GPU-y")}};
  EXPECT_EQ(failing(), Names{"driver"});
  gpu(1).absent = true;
  EXPECT_EQ(failing(), Names{"gpus"});
  EXPECT_TRUE(fix().contains("daymark gpu retire node2/gpu1"));
}

TEST_F(DiagnosisTest, RevokedCredentialIsReportedOnce) {
  const Failure refusal(errc::authority_refused, facts.authority.url,
                        std::string(sentence(errc::authority_credential_unknown)));
  gpu(0).problems = {{"orders", refusal}, {"attestation", refusal}};
  EXPECT_EQ(failing(), Names{"credential"});
  facts.authority.rejects_credential = true;
  facts.settings->joined.emplace();
  EXPECT_EQ(failing(), Names{"credential"});
  EXPECT_TRUE(fix().contains("daymark up --join"));
}

TEST_F(DiagnosisTest, InconsistentAttestationIsAProblemOfTheLog) {
  gpu(1).consistent = false;
  EXPECT_EQ(failing(), Names{"log"});
  EXPECT_TRUE(text().contains("gpu1"));
}

TEST_F(DiagnosisTest, LicenceInItsLastQuarterIsOverdueWhateverTermsAreAnnounced) {
  status(0).clock.latest = facts.now + days(2);
  EXPECT_EQ(failing(), Names{});
  status(0).clock.latest = facts.now + days(2) + seconds(1);
  EXPECT_EQ(failing(), Names{"licences"});
  status(0).queued.id = status(0).current.id;
  EXPECT_EQ(failing(), Names{"licences"});
}

TEST_F(DiagnosisTest, StatesOfGpusAreLeftToTheTableOfStatus) {
  gpu(0).denial = "unpaid";
  gpu(0).appeal_until = facts.now + days(1);
  gpu(1).absent = true;
  EXPECT_EQ(failing(), (Names{"gpus", "gpus"}));
  EXPECT_EQ(text(),
            "gpu0: The next licence was denied (\"unpaid\"). The deadline for an appeal is "
            "2026-01-02T00:00:00Z.");
  facts.depth = Depth::quick;
  EXPECT_EQ(failing(), Names{});
}

TEST_F(DiagnosisTest, MetricsCountTheProblemsOfEveryCheck) {
  facts.peers = {{Check::beacons, "a", "10.0.0.1:1"}, {Check::beacons, "b", ""}};
  const std::string page = problem_metrics(diagnose(facts));
  EXPECT_TRUE(page.contains("daymark_check_problems{check=\"beacons\"} 2\n")) << page;
  EXPECT_TRUE(page.contains("daymark_check_problems{check=\"backup\"} 0\n")) << page;
}

}  // namespace
}  // namespace daymark::health
