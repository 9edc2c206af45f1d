#include "daymark/inventory/census/census.h"

#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/time.h"
#include "daymark/inventory/census/census_print.h"
#include "daymark/inventory/census/summary_internal.h"
#include "daymark/inventory/list/read_list.h"

namespace daymark::census {
namespace {

constexpr UnixMillis now{1'790'000'000'000};

Millis days_of(std::int64_t count) {
  return hours(24 * count);
}

/// A fleet as the lists and the authority describe it.
struct Fleet {
  std::vector<List> lists;
  Custody custody;
  std::optional<Baseline> last;

  void list(const std::string& file, std::string_view text) {
    lists.push_back(read_list(text, file).value().list);
    lists.back().taken = now - days_of(365);
  }

  static std::string id(unsigned number) { return fmt::format("{:032x}", number); }

  /// A GPU that was enrolled a year ago and last attested the given number of days ago.
  void hold(unsigned number, const std::string& serial, double days_since,
            Fence fence = Fence::none) {
    EnrolledChip chip{
        .id = id(number), .model = "H100", .serial = serial, .enrolled = {}, .heard = {}};
    chip.enrolled = now - days_of(365);
    chip.heard = now - Millis{static_cast<std::int64_t>(days_since * 86'400'000)};
    chip.attests = true;
    chip.fence = fence;
    custody.chips.push_back(chip);
  }

  [[nodiscard]] Census count(UnixMillis at = now) const {
    return take_census({.lists = lists,
                        .custody = &custody,
                        .last = last ? &*last : nullptr,
                        .rate = known_rate(0.1),
                        .at = at});
  }

  [[nodiscard]] std::size_t figure(std::string_view name) const {
    return count().figure(name).count;
  }
};

std::string page_of(std::string_view item) {
  return fmt::format(R"({{"items":[{}],"next":null}})", item);
}

const CountedChip& chip_of(const Census& census, const std::string& serial) {
  return *std::ranges::find_if(
      census.chips, [&](const CountedChip& chip) { return chip.facts[Fact::serial] == serial; });
}

TEST(Census, DistinguishesListedEnrolledAndSilent) {
  Fleet fleet;
  fleet.list("gpus.csv", "Serial,Model\nG1,H100\nG2,H100\nG3,H100\nG4,H100\n");
  fleet.hold(1, "g-1", 0.1, Fence::inside);
  fleet.hold(2, "G2", 30);
  fleet.hold(9, "G9", 1, Fence::outside);
  const Census census = fleet.count();
  EXPECT_EQ(census.figure("exported").count, 4U);
  EXPECT_EQ(census.figure("enrolled").count, 3U);
  EXPECT_EQ(census.figure("attested").count, 2U);
  EXPECT_EQ(census.figure("inside").count, 1U);
  EXPECT_EQ(census.figure("inside").of, 2U);
  EXPECT_EQ(census.figure("silent").count, 1U);
  EXPECT_EQ(census.figure("missing").count, 2U);
  EXPECT_FALSE(census.is_normal());
  EXPECT_EQ(chip_of(census, "G2").standing, CensusStatus::silent);
  EXPECT_EQ(chip_of(census, "G3").standing, CensusStatus::missing);
  EXPECT_EQ(chip_of(census, "G3").from, "gpus.csv:4");
  EXPECT_FALSE(chip_of(census, "G9").is_listed);
}

TEST(Census, TheFirstLineCountsOnlyRecentEvidenceFromBeforeItsTime) {
  Fleet fleet;
  fleet.list("gpus.csv", "Serial,Model\nG1,H100\nG2,H100\nG3,H100\nG4,H100\n");
  fleet.hold(1, "G1", 1);
  fleet.hold(2, "G2", 30);
  fleet.hold(3, "G3", -1);
  const std::string text = to_text(fleet.count(), 0);
  const std::string first = text.substr(0, text.find('\n'));
  EXPECT_TRUE(
      first.contains("only reported, not proved, for 1 of 4 GPUs and not shown for 3 "
                     "(source: the authority's records"))
      << first;
  EXPECT_TRUE(first.ends_with("are counted in the table: 1.")) << first;
}

TEST(Census, OrdinaryFailuresAreNormal) {
  // 400 chips over a year at 10 %: some 38 fail.
  Fleet fleet;
  for (unsigned i = 0; i < 400; ++i)
    fleet.hold(i, fmt::format("G{}", i + 1), i < 40 ? 60 : 0.5);
  const CensusCount some = fleet.count().figure("silent");
  EXPECT_EQ(some.count, 40U);
  EXPECT_NEAR(some.honest->expected, 37.3, 0.5);
  EXPECT_TRUE(some.is_normal);
  EXPECT_TRUE(fleet.count().is_normal());
  for (unsigned i = 40; i < 70; ++i)
    fleet.custody.chips[i].heard = now - days_of(60);
  EXPECT_FALSE(fleet.count().figure("silent").is_normal);
}

TEST(Census, CountsFromTheBaseline) {
  Fleet fleet;
  for (unsigned i = 0; i < 400; ++i)
    fleet.hold(i, fmt::format("G{}", i + 1), i < 40 ? 60 : 0.5);
  // Thirty days ago these forty were silent already.
  fleet.last = baseline_of(fleet.count(now - days_of(30)));
  fleet.custody.chips[50].heard = now - days_of(20);
  const Census census = fleet.count();
  EXPECT_EQ(census.figure("silent_before").count, 40U);
  const CensusCount& fresh = census.figure("silent");
  EXPECT_EQ(fresh.count, 1U);
  EXPECT_EQ(fresh.of, 360U);
  EXPECT_NEAR(fresh.honest->expected, 360 * 0.1 * 30 / 365, 0.05);
  EXPECT_TRUE(census.is_normal());
}

TEST(Census, ShowsWhichOrderOrFindingExplainsAnAbsence) {
  Fleet fleet;
  fleet.hold(1, "G1", 90);
  fleet.hold(2, "G2", 90);
  fleet.hold(3, "G3", 90);
  const auto order = [&](const char* kind, unsigned chip, UnixMillis since) {
    const std::string text = fmt::format(
        R"({{"kind":"{}","hash":"4b1c","chips":["{}"],"logged_at":"{}","reason":"sold"}})", kind,
        Fleet::id(chip), to_rfc3339(since));
    ASSERT_TRUE(take_orders(page_of(text), "orders", fleet.custody));
  };
  order("transfer", 1, now - days_of(80));
  order("release", 2, now + days_of(1));  // It has not taken effect yet.
  const auto finding = [&](const char* code) {
    return fmt::format(R"({{"hash":"77aa","chip":"{}","code":"{}","decision":"At its maker.",)"
                       R"("logged_at":"{}"}})",
                       Fleet::id(3), code, to_rfc3339(now - days_of(70)));
  };
  ASSERT_TRUE(take_findings(page_of(finding("fence.left")), "findings", fleet.custody));
  Census census = fleet.count();
  EXPECT_EQ(census.figure("explained").count, 1U);
  EXPECT_TRUE(chip_of(census, "G1").cause.starts_with("transfer 4b1c since "));
  EXPECT_EQ(chip_of(census, "G2").standing, CensusStatus::silent);
  EXPECT_EQ(chip_of(census, "G3").standing, CensusStatus::silent);
  EXPECT_TRUE(chip_of(census, "G3").cause.contains("fence.left: At its maker."));
  ASSERT_TRUE(take_findings(page_of(finding("custody.returned")), "findings", fleet.custody));
  census = fleet.count();
  EXPECT_EQ(chip_of(census, "G3").standing, CensusStatus::away);
  // A board that was reported as returned still attests.
  fleet.custody.chips[2].heard = now;
  EXPECT_EQ(chip_of(fleet.count(), "G3").standing, CensusStatus::attested);
}

TEST(Census, TakesAReturnedBoardForExplained) {
  Fleet fleet;
  fleet.list("gpus.csv", "Serial,Status,Replaced by\nG1,RMA,G2\nG3,active,\nG4,sold,\n");
  fleet.hold(1, "G1", 90);
  fleet.hold(2, "G2", 0.1);
  fleet.hold(3, "G3", 0.1);
  const Census census = fleet.count();
  EXPECT_EQ(chip_of(census, "G1").standing, CensusStatus::away);
  EXPECT_EQ(chip_of(census, "G1").cause, "RMA, replaced by G2 (gpus.csv:2)");
  EXPECT_EQ(chip_of(census, "G4").standing, CensusStatus::away);
  EXPECT_TRUE(census.is_normal());
}

TEST(Census, FindsOneSerialUnderTwoKeys) {
  Fleet fleet;
  fleet.list("gpus.csv", "Serial\nG1\n");
  fleet.hold(1, "G1", 0.1);
  fleet.hold(2, "G1", 90);
  // An old key beside a new one means that the governor was set up again.
  EXPECT_EQ(fleet.figure("two_places"), 0U);
  EXPECT_EQ(fleet.figure("explained"), 1U);
  EXPECT_EQ(fleet.figure("exported"), 1U);
  fleet.custody.chips[1].heard = now - days_of(1);
  EXPECT_EQ(fleet.figure("two_places"), 2U);
  EXPECT_FALSE(fleet.count().is_normal());
  const evidence::Basis basis = internal::basis_of(fleet.count());
  EXPECT_EQ(basis.asked(), 1U);
  EXPECT_EQ(basis.differing(), 1U) << "serials are unsigned, so nobody is contradicted";
  fleet.custody.chips[1].is_torn = true;
  EXPECT_EQ(internal::basis_of(fleet.count()).strength(), evidence::Strength::contradicted);
}

TEST(Census, ReportsAnEntirelySilentHost) {
  Fleet fleet;
  fleet.list("gpus.csv", "Serial,Host\nG1,n1\nG2,n1\nG3,n2\nG4,n2\n");
  for (unsigned i = 1; i < 5; ++i)
    fleet.hold(i, fmt::format("G{}", i), i < 3 ? 30 : 0.1);
  const Census census = fleet.count();
  ASSERT_EQ(census.silent_hosts.size(), 1U);
  EXPECT_EQ(census.silent_hosts[0].name, "n1");
  EXPECT_EQ(census.silent_hosts[0].count, 2U);
  EXPECT_FALSE(census.is_normal());
}

TEST(Census, ReadsTheStateAsOfATime) {
  Fleet fleet;
  fleet.hold(1, "G1", 1);
  fleet.hold(2, "G2", 40);
  fleet.custody.chips[0].enrolled = now - days_of(10);
  EXPECT_EQ(fleet.count(now - days_of(20)).figure("enrolled").count, 1U);
  EXPECT_EQ(fleet.count(now - days_of(36)).figure("attested").count, 1U);
  // A later attestation shows that the GPU was present, but its geofence state does not count.
  EXPECT_EQ(fleet.count(now - days_of(50)).figure("attested").count, 1U);
  EXPECT_EQ(fleet.count(now - days_of(500)).figure("enrolled").count, 0U);
}

TEST(Census, ReadsWhatTheAuthorityAnswers) {
  Custody custody;
  const std::string id = Fleet::id(7);
  const std::string order = fmt::format(
      R"({{"items":[{{"kind":"enrol","hash":"a","chips":["{}"],"logged_at":"2026-01-01T00:00:00Z",)"
      R"("binds_at":null}}],"next":"500"}})",
      id);
  EXPECT_EQ(take_orders(order, "orders", custody).value(), "500");
  const std::string chip =
      fmt::format(R"({{"chip":"{}","slot":0,"model":"H100","serial":"G7","leaf":null,)"
                  R"("attestation":{{"state":"licensed","earliest":"2026-02-01T00:00:00Z",)"
                  R"("fence":"inside"}}}})",
                  id);
  EXPECT_EQ(take_chips(page_of(chip), "chips", custody).value(), "");
  ASSERT_EQ(custody.chips.size(), 1U);
  EXPECT_EQ(to_rfc3339(*custody.chips[0].enrolled), "2026-01-01T00:00:00Z");
  EXPECT_EQ(to_rfc3339(*custody.chips[0].heard), "2026-02-01T00:00:00Z");
  EXPECT_EQ(custody.chips[0].fence, Fence::inside);
  EXPECT_TRUE(custody.chips[0].attests);
}

TEST(Census, RejectsMalformedResponses) {
  Custody custody;
  for (const std::string& wrong :
       {std::string(), std::string("[]"), std::string("{"), page_of("{}"),
        page_of(R"({"chip":"a","attestation":{"state":"x","earliest":"now"}})")})
    EXPECT_FALSE(take_chips(wrong, "chips", custody)) << wrong;
  EXPECT_EQ(take_chips(R"({"items":[],"next":null})", "chips", custody).value(), "");
}

TEST(CensusPrint, EscapesUntrustedText) {
  Fleet fleet;
  fleet.list("a.csv", "Serial,Host,Site\nG1,=cmd(),<script>\n");
  const Census census = fleet.count();
  EXPECT_TRUE(to_csv(census).contains(",'=cmd(),"));
  EXPECT_TRUE(to_page(census).contains("&lt;script&gt;"));
  EXPECT_FALSE(to_page(census).contains("<script>"));
  const auto document = nlohmann::json::parse(to_json(census));
  EXPECT_EQ(document["chips"][0]["site"], "<script>");
  EXPECT_EQ(document["figures"]["missing"]["count"], 1);
  EXPECT_EQ(document["figures"]["missing"]["of"], 1);
}

TEST(CensusPrint, ShowsAFewRowsAndCountsTheRest) {
  Fleet fleet;
  fleet.list("a.csv", "Serial\nG1\nG2\nG3\n");
  const std::string text = to_text(fleet.count(), 2);
  EXPECT_TRUE(text.contains("G2"));
  EXPECT_FALSE(text.contains("G3"));
  EXPECT_TRUE(text.contains("1 more"));
  EXPECT_TRUE(to_page(fleet.count(), Language::simplified_chinese).contains("仅见于清单"));
}

}  // namespace
}  // namespace daymark::census
