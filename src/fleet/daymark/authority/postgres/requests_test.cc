// Desks that share their requests in PostgreSQL, against one desk with its book.
#include "daymark/authority/postgres/requests.h"

#include <thread>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/authority/licences/renewal_testing.h"
#include "daymark/authority/postgres/session_testing.h"

namespace daymark::authority::postgres {
namespace {

using testing::Asking;

struct SharingDesk {
  SharingDesk(const store::PostgresUrl& url, Records& records)
      : session(open_home(url).value()),
        desk(RenewalDesk::open({.records = &records,
                                .disk = nullptr,
                                .verifier = lanes::library_verifier(),
                                .shared = requests.get()})
                 .value()) {}

  std::unique_ptr<Session> session;
  std::unique_ptr<SharedRequests> requests = requests_in(*session);
  std::unique_ptr<RenewalDesk> desk;
};

std::vector<RenewalVerdict> verdicts_on(RenewalDesk& desk, const std::vector<Asking>& group) {
  std::vector<std::vector<Byte>> messages;
  std::ranges::transform(group, std::back_inserter(messages), testing::signed_request);
  return desk.take(testing::views_of(messages)).value();
}

/// Chip 4 is not enrolled; counters reach beyond bigint.
rc::Gen<Asking> any_asking() {
  return rc::gen::construct<Asking>(
      rc::gen::inRange<std::uint64_t>(1, 5),
      rc::gen::element<std::uint64_t>(0, 1, 2, 255, 256, std::uint64_t{1} << 63U, UINT64_MAX),
      rc::gen::inRange<std::uint64_t>(0, 2));
}

RC_GTEST_PROP(SharedRequestsAgree, WithOneBookWhicheverDeskTakesThem, ()) {
  static const store::PostgresUrl url = testing::fresh_database();
  static testing::RenewalOffice chips;
  static std::array<SharingDesk, 2> sharing{SharingDesk(url, chips.records),
                                            SharingDesk(url, chips.records)};
  testing::empty_tables(*sharing[0].session);
  testing::RenewalOffice alone;
  for (int groups = 0; groups < 4; ++groups) {
    const auto group = *rc::gen::container<std::vector<Asking>>(
        *rc::gen::inRange<std::size_t>(0, 7), any_asking());
    RenewalDesk& desk = *sharing[*rc::gen::arbitrary<bool>() ? 1 : 0].desk;
    RC_ASSERT(verdicts_on(desk, group) == verdicts_on(*alone.desk, group));
  }
  SharingDesk& reader = sharing[0];
  RC_ASSERT(reader.desk->catch_up().has_value());
  for (std::uint64_t chip = 1; chip <= 3; ++chip) {
    const NewestRequest& wanted = alone.newest(chip);
    const NewestRequest& found = reader.desk->chips().at(chip - 1)->newest;
    if (wanted.size == 0) continue;
    RC_ASSERT(std::tie(found.counter, found.hash, found.size, found.licence) ==
              std::tie(wanted.counter, wanted.hash, wanted.size, wanted.licence));
  }
}

TEST(SharedRequests, OnlyNewRequestsAreCounted) {
  testing::RenewalOffice chips;
  SharingDesk one(testing::fresh_database(), chips.records);
  EXPECT_EQ(one.requests->taken(), 0U);
  verdicts_on(*one.desk, {{1, 5}, {2, 5}});
  EXPECT_EQ(one.requests->taken(), 2U);
  verdicts_on(*one.desk, {{1, 5}, {2, 4}});
  EXPECT_EQ(one.requests->taken(), 2U);
}

TEST(SharedRequests, OfTwoWithOneCounterAtTwoReplicasOneIsTaken) {
  constexpr std::uint64_t counters = 50;
  const store::PostgresUrl url = testing::fresh_database();
  testing::RenewalOffice chips;
  std::array<SharingDesk, 2> sharing{SharingDesk(url, chips.records),
                                     SharingDesk(url, chips.records)};
  for (std::uint64_t counter = 1; counter <= counters; ++counter) {
    std::vector<RenewalVerdict> there;
    std::jthread other(
        [&] { there = verdicts_on(*sharing[1].desk, {{2, counter, 1}, {1, counter, 1}}); });
    const auto here = verdicts_on(*sharing[0].desk, {{1, counter, 0}, {2, counter, 0}});
    other.join();
    EXPECT_NE(here[0].has_value(), there[1].has_value());
    EXPECT_NE(here[1].has_value(), there[0].has_value());
  }
}

}  // namespace
}  // namespace daymark::authority::postgres
