#include "daymark/authority/health/expiries.h"

#include <gtest/gtest.h>

#include "daymark/authority/licences/batch_interval.h"
#include "daymark/order/charter/charter_spec.h"

namespace daymark::authority {
namespace {

struct Expiries : ::testing::Test {
  Expiries() { charter.silence.sunset = start + days(730); }

  [[nodiscard]] std::string due_on(std::int64_t day) const {
    std::string out;
    for (const Expiry& one : list_expiries(report, charter))
      if (one.is_due(start + days(day))) out.append(name_of(one.kind)).append(" ");
    return out;
  }

  UnixMillis start{1'800'000'000'000};
  order::Charter charter;
  ProblemReport report;
};

TEST_F(Expiries, ACharterIsDueNinetyDaysAheadUnlessItsRenewalIsLogged) {
  EXPECT_EQ(due_on(639), "");
  EXPECT_EQ(due_on(640), "charter ");
  report.charter_end = start + days(1460);
  EXPECT_EQ(due_on(729), "");
}

TEST_F(Expiries, TheEarliestCertificateOnThePathCounts) {
  report.certificate_end = start + days(3650);
  note_certificate(report, start + days(90));
  note_certificate(report, {});
  EXPECT_EQ(due_on(60), "") << "an ACME client renews it now";
  EXPECT_EQ(due_on(69), "certificate ");
}

TEST_F(Expiries, LicencesAreDueInTheirLastQuarter) {
  report.licences_start = start;
  report.licences_end = start + days(8);
  EXPECT_EQ(due_on(5), "");
  EXPECT_EQ(due_on(6), "licences ");
}

TEST_F(Expiries, ABackupIsDueInProductionButNotInATrial) {
  report.tracks_backups = true;
  EXPECT_EQ(due_on(0), "backup ");
  report.last_backup = start;
  EXPECT_EQ(due_on(7), "");
  EXPECT_EQ(due_on(8), "backup ");
  charter.trial = true;
  EXPECT_EQ(due_on(8), "");
}

TEST(BatchInterval, GrowsWithTheFleetButStaysFarBelowTheLicence) {
  const order::Bounds bounds = order::default_bounds(order::Edition::third);
  EXPECT_EQ(batch_interval(8, days(7), bounds), hours(1));
  EXPECT_EQ(batch_interval(70'000, days(7), bounds), hours(10));
  EXPECT_EQ(batch_interval(1'000'000, days(7), bounds), hours(18));
  EXPECT_EQ(batch_interval(70'000, days(1), bounds), hours(3));
}

}  // namespace
}  // namespace daymark::authority
