#include "daymark/entitlement/changes.h"

#include <gtest/gtest.h>

#include "daymark/entitlement/history_testing.h"

namespace daymark::entitlement {
namespace {

using Sentences = std::vector<std::string>;

/// A GPU that may run jobs of 384 GPUs, and is suspended from day 13 to day 27.
class EntitlementChanges : public ::testing::Test {
 protected:
  EntitlementChanges() {
    before.renew(0, 60, 384);
    before.add(10, Suspension{1, Scope::gpu, testing::day(27)});
    after = before;
  }

  static Sentences sentences(const std::vector<Change>& changes) {
    Sentences out;
    out.reserve(changes.size());
    for (const Change& change : changes)
      out.push_back(describe(change, "node1/gpu3", Language::english));
    return out;
  }

  [[nodiscard]] Sentences consequences(double now) const {
    return sentences(
        changes_between(before.history(), after.history(), testing::day(now), testing::day(60)));
  }

  testing::Story before{2};
  testing::Story after{2};
};

TEST_F(EntitlementChanges, AnAmendmentNamesTheSuspensionThatItEnds) {
  after.add(14, Amendment{after.rules, {}});
  EXPECT_EQ(consequences(14),
            Sentences{"On 2027-03-18T00:00:00Z, the suspension of node1/gpu3 ends. It would have "
                      "lasted until 2027-03-28T00:00:00Z."});
}

TEST_F(EntitlementChanges, ANewSuspensionEndsTheOneBefore) {
  after.add(14, Suspension{2, Scope::gpu, testing::day(30)});
  EXPECT_EQ(consequences(14), (Sentences{"On 2027-03-15T00:00:00Z, the suspension of node1/gpu3 "
                                         "ends. Work is then permitted until 2027-03-18T00:00:00Z.",
                                         "On 2027-03-28T00:00:00Z, the suspension of node1/gpu3 "
                                         "continues instead of ending. This lasts until "
                                         "2027-03-31T00:00:00Z."}));
}

TEST_F(EntitlementChanges, ALimitIsOneChangeAlthoughASuspensionInterruptsIt) {
  after = testing::Story(2);
  after.renew(0, 4, 384);
  after.renew(5, 60, 64);
  after.add(10, Suspension{1, Scope::gpu, testing::day(27)});
  EXPECT_EQ(consequences(5), Sentences{"On 2027-03-09T00:00:00Z, the largest job of node1/gpu3 "
                                       "falls from 384 to 64."});
}

TEST_F(EntitlementChanges, ALowerAllowanceStartsWhenTheLastHigherOneEnds) {
  const auto lower_from_day_5 = [&](int edition) {
    before = after = testing::Story(edition);
    before.renew(0, 60, 384);
    after.renew(0, 4, 384);
    for (int day = 5; day <= 60; ++day)
      after.license(day, 384).allowance = {1};
    return consequences(5);
  };
  EXPECT_EQ(lower_from_day_5(3), Sentences{"On 2027-03-12T00:00:00Z, the allowance of node1/gpu3 "
                                           "changes from 1000000 to 1 tera-operations."});
  EXPECT_EQ(lower_from_day_5(2),
            Sentences{"On 2027-03-06T00:00:00Z, the allowance that a licence adds for node1/gpu3 "
                      "changes from 1000000 to 1 tera-operations, but unused allowance is kept."});
}

TEST_F(EntitlementChanges, AnOrderThatLiftsNothingChangesNothing) {
  after.add(14, Resume{Scope::fleet});
  EXPECT_EQ(consequences(14), Sentences{});
}

TEST_F(EntitlementChanges, TheFutureShowsWhatHasChangedDuringAStop) {
  before.add(15, Policy{2, {7}, 0, testing::day(40)});
  EXPECT_EQ(
      sentences(changes_over_time(before.history(), testing::day(16), testing::day(60))),
      (Sentences{"On 2027-03-28T00:00:00Z, the suspension of node1/gpu3 ends.",
                 "On 2027-03-28T00:00:00Z, a policy on programs begins to apply to node1/gpu3.",
                 "On 2027-04-10T00:00:00Z, the policy on programs of node1/gpu3 ends."}));
}

TEST_F(EntitlementChanges, ASuspensionThatAnAmendmentOvertakesNeverTakesEffect) {
  EXPECT_TRUE(takes_effect(before.history(), 1, testing::day(10), testing::day(27)));
  after.add(9, Amendment{after.rules, {}});
  EXPECT_FALSE(takes_effect(after.history(), 1, testing::day(10), testing::day(27)));
}

TEST_F(EntitlementChanges, ManyGpusAreCounted) {
  EXPECT_EQ(describe_gpus(2, {"a/gpu0", "a/gpu1"}, Language::english), "a/gpu0, a/gpu1");
  EXPECT_EQ(describe_gpus(16, {"a/gpu0", "a/gpu1"}, Language::english), "16 GPUs");
}

}  // namespace
}  // namespace daymark::entitlement
