// Checks that a result claims no more than its evidence shows, and that its totals add up.
#include <regex>
#include <set>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/inventory/stocktake/working_paper.h"

namespace daymark::stocktake::testing {
namespace {

using evidence::Strength;

std::string first_line(const Stocktake& take) {
  return summary_of(take.judge(), Language::english);
}

std::vector<std::string> numbered_serials(std::size_t count) {
  std::vector<std::string> out;
  out.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    out.push_back("A" + std::to_string(i));
  return out;
}

const TestBeacon& beacon_at_home() {
  static const TestBeacon beacon = beacon_at(1, {});
  return beacon;
}

TEST(Claims, TheFirstLineHasSubjectSourceAndTime) {
  Stocktake take({"A1", "A2", "A3"});
  take.answer({"n1", {}, devices_of({"A1", "B1"})});
  take.answer({"n2", {}, devices_of({"A2"}, false)});
  EXPECT_EQ(first_line(take),
            "Device identity is proved for 1 of 3 GPUs, only reported for 1 and "
            "not shown for 1 (source: the GPUs' own signatures and host software; weakest "
            "level: L0; oldest evidence: 2026-02-25 06:08 UTC). Serial numbers and models are only "
            "reported. No beacon checked the location or "
            "the time. "
            "Not on the list: 1.");
}

TEST(Claims, APlaceIsAtMostReportedAndNeedsABeaconAndARadius) {
  for (const std::uint32_t radius : {0U, 100U}) {
    Stocktake take({"A1"});
    take.challenge.beacons = {beacon_at_home().entry};
    take.challenge.halls = {{"home", {}, radius}};
    take.answer({"n1", "home", devices_of({"A1"}), nullptr, {{&beacon_at_home(), noon}}});
    EXPECT_EQ(place_basis_of(take.judge()).strength(),
              radius == 0 ? Strength::not_shown : Strength::reported);
    EXPECT_EQ(first_line(take).contains("The location is only reported for 1"), radius != 0);
  }
}

TEST(Claims, TheFirstLineExplainsTroubleWithBeacons) {
  const TestBeacon distant = beacon_at(2, {500'000'000, 0});
  const auto line_with = [&](std::optional<UnixMillis> time_at_home, bool trusts_home) {
    Stocktake take({"A1"});
    take.challenge.beacons = {beacon_at_home().entry, distant.entry};
    take.challenge.halls = {{"home", {}, 500}};
    const TestHost both{"n1",
                        "home",
                        devices_of({"A1"}),
                        nullptr,
                        {{&distant, noon, 80}, {&beacon_at_home(), time_at_home.value_or(noon)}}};
    const TestHost one{"n1", "home", devices_of({"A1"}), nullptr, {{&distant, noon, 80}}};
    take.answer(time_at_home ? both : one);
    ReaderChoices reader;
    reader.place_names = std::make_shared<const geo::PlaceNames>();
    reader.beacons = {distant.entry.key};
    if (trusts_home) reader.beacons.push_back(beacon_at_home().entry.key);
    StocktakeResult result = take.judge();
    apply_reader_choices(reader, result);
    return summary_of(result, Language::english);
  };
  EXPECT_FALSE(std::regex_search(line_with(noon, true), std::regex("clocks|no valid|rest on")));
  EXPECT_TRUE(line_with(noon + hours(8), true).contains("differ by 480 minutes"));
  EXPECT_TRUE(line_with({}, true).contains("leaves out 1 GPU with a valid signature"));
  EXPECT_TRUE(line_with(noon, false).contains("regions rest on those that you trust"));
  EXPECT_TRUE(line_with({}, true).contains(beacon_at_home().entry.name +
                                           " has no valid measurement for 1 GPU "));
}

TEST(Claims, OnlyATrustedBeaconDatesAStocktakeBeforeItsWindow) {
  for (const bool is_trusted : {false, true}) {
    Stocktake take({"A1"});
    take.challenge.beacons = {beacon_at_home().entry};
    take.answer({"n1", {}, devices_of({"A1"}), nullptr, {{&beacon_at_home(), noon - days(40)}}});
    ReaderChoices reader;
    reader.challenges = {take.digest()};
    if (is_trusted) reader.beacons = {beacon_at_home().entry.key};
    StocktakeResult result = take.judge();
    apply_reader_choices(reader, result);
    EXPECT_EQ(start_of(result), is_trusted ? noon - days(40) : take.challenge.from);
  }
}

TEST(Claims, AHostThatAvoidsTheBeaconsIsNotPresent) {
  for (const std::vector<Site>& halls : {std::vector<Site>{}, std::vector<Site>{{"home", {}, 0}}}) {
    Stocktake take({"A1"});
    take.challenge.beacons = {beacon_at_home().entry};
    take.challenge.halls = halls;
    take.answer({"n1", {}, devices_of({"A1"})});
    EXPECT_EQ(told(take.judge(), "A1"), "elsewhere stocktake_untimed");
  }
}

TEST(Claims, ATpmCountsByItsEndorsementCertificate) {
  const evidence::TestTpm tpm("P-256");
  const auto judged = [&](const std::vector<Byte>& certificate, const std::string& authorities) {
    Stocktake take({"A1"});
    take.options.tpm_keys = {tpm.area()};
    take.options.tpm_authorities = authorities;
    TestHost host = vouching_host("n1", {"A1"}, tpm);
    host.endorsement = certificate;
    take.answer(host);
    const StocktakeResult out = take.judge();
    EXPECT_EQ(basis_of(out).strength(), Strength::reported);
    return told(out, "A1") + " L" + std::to_string(static_cast<int>(basis_of(out).level()));
  };
  const std::vector<Byte> hardware = tpm_maker().issue({.kind = "P-256"});
  const std::string trusted = tpm_maker().pem();
  EXPECT_EQ(judged(hardware, trusted), "vouched stocktake_vouched L2");
  EXPECT_EQ(judged(hardware, evidence::TestMaker().pem()), "unsigned stocktake_ek_issuer L1");
  EXPECT_EQ(judged({}, trusted), "unsigned stocktake_ek_missing L1");
  EXPECT_EQ(judged(tpm_maker().issue({.kind = "P-256", .model = "swtpm"}), trusted),
            "unsigned stocktake_ek_software L1");
}

TEST(Claims, MoreAcceleratorsThanAServerHoldsAreRemarkedOn) {
  for (const std::size_t count : {16U, 17U}) {
    Stocktake take(numbered_serials(count));
    take.answer({"n1", {}, devices_of(numbered_serials(count), false)});
    EXPECT_EQ(told(take.judge(), "A1"),
              count == 16 ? "unsigned stocktake_host_word" : "unsigned stocktake_crowded");
  }
}

TEST(Claims, AnotherModelThanListedIsNotPresent) {
  Stocktake take({"A1", "A2"});
  take.list.accelerators[0].model = "NVIDIA H200 141GB";
  take.list.accelerators[1].model = "B200";
  take.answer({"n1", {}, {{"A1", true, "", "", "NVIDIA H20"}}});
  take.answer({"n2", {}, {{"A2", false, "", "", "GeForce GT 710"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "refused stocktake_stated_model: NVIDIA H20 ≠ NVIDIA H200 141GB");
  EXPECT_EQ(basis_of(out).differing(), 2U);
  EXPECT_TRUE(render_page(out).contains("all have the certificate of the GH100"));
}

TEST(Claims, SeveralKeysUnderOneSerialMeetOneRow) {
  Stocktake take({"A1", "A2"});
  take.answer({"n1", {}, {{"A1", true, "x", "GPU-1"}, {"A1", true, "y", "GPU-2"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "twice stocktake_serial_keys: n1");
  EXPECT_TRUE(first_line(take).contains(
      "shown for 0 of 2 GPUs, not shown for 1 and the details differ for 1"));
  EXPECT_EQ(total_of(out, GpuStatus::twice), 1U);
}

TEST(Claims, ListedSiteIsCheckedWithoutSitesInTheChallenge) {
  for (const auto& [stated, standing] :
       {std::pair("Shenzhen", GpuStatus::moved), std::pair("singapore", GpuStatus::present),
        std::pair("", GpuStatus::present)}) {
    Stocktake take({"A1"});
    take.list.accelerators[0].hall = "Singapore";
    take.answer({"n1", stated, devices_of({"A1"})});
    EXPECT_EQ(find(take.judge(), "A1").standing, standing) << stated;
    EXPECT_EQ(render_page(take.judge()).contains("listed site was not checked"), *stated == '\0');
  }
}

TEST(Claims, ARenamedHostHasNotMoved) {
  Stocktake before({"A1", "A2", "A3", "B1"});
  before.answer({"n1", {}, devices_of({"A1", "A2", "A3"})});
  before.answer({"n2", {}, devices_of({"B1"})});
  const StocktakeResult old = before.judge();
  Stocktake take({"A1", "A2", "A3", "B1"});
  take.options.before = &old;
  take.answer({"n1.example.org", {}, devices_of({"A1", "A2"})});
  take.answer({"n2", {}, devices_of({"A3", "B1"})});
  EXPECT_EQ(told(take.judge(), "A1"), "present stocktake_signed");
  EXPECT_EQ(told(take.judge(), "A3"), "moved stocktake_moved: n1");
}

TEST(Claims, HostsDoNotHideBehindASharedFirstAnswer) {
  const evidence::TestTpm tpm("P-256");
  for (const char* const second_name : {"n1", "n2"}) {
    Stocktake take({"A0", "A1", "B1"});
    take.options.tpm_keys = {tpm.area()};
    take.answer(vouching_host("n1", {"A0"}, tpm));
    take.answer(vouching_host("n1", {"A0", "A1"}, tpm));
    EXPECT_EQ(count_of(take.judge(), GpuStatus::vouched), 2U) << "it answered again with more";
    take.answer(vouching_host(second_name, {"A0", "B1"}, tpm));
    EXPECT_EQ(count_of(take.judge(), GpuStatus::twice), 3U) << second_name;
  }
}

TEST(Claims, OneTpmWithTwoKeysIsFoundByItsCertificate) {
  const evidence::TestTpm first("P-256");
  const evidence::TestTpm second("P-256");
  Stocktake take({"A1", "B1"});
  const TestHost one = vouching_host("n1", {"A1"}, first);
  TestHost other = vouching_host("n2", {"B1"}, second);
  other.endorsement = one.endorsement;
  take.answer(one);
  take.answer(other);
  EXPECT_EQ(count_of(take.judge(), GpuStatus::twice), 2U);
}

TEST(WorkingPaper, TheSampleHasTheSizeOfTheHypergeometricDistribution) {
  // 1 - C(N - D, n) / C(N, n), computed with exact fractions.
  EXPECT_EQ(sample_size(100, {}), 45U);
  EXPECT_EQ(sample_size(1000, {}), 57U);
  EXPECT_EQ(sample_size(10'000, {}), 59U);
  EXPECT_EQ(sample_size(10'000, {99, 1}), 448U);
  EXPECT_EQ(sample_size(20, {}), 19U);
  EXPECT_EQ(sample_size(1, {}), 1U);
  EXPECT_EQ(sample_size(0, {}), 0U);
}

TEST(WorkingPaper, TheSampleDependsOnTheSecretSalt) {
  Stocktake take(numbered_serials(64));
  take.answer({"n1", {}, devices_of(numbered_serials(60), false)});
  const auto drawn = [&] {
    const StocktakeResult out = take.judge();
    const Sample sample = draw_sample(out, {95, 20});
    EXPECT_EQ(sample.population, 60U);
    std::set<std::string> serials;
    for (const GpuResult* const one : sample.drawn)
      serials.insert(one->serial);
    return serials;
  };
  const std::set<std::string> first = drawn();
  EXPECT_EQ(first.size(), sample_size(60, {95, 20}));
  EXPECT_EQ(drawn(), first);
  take.list.salt[0] ^= 1U;
  EXPECT_NE(drawn(), first);
}

TEST(WorkingPaper, NamesPartiesAsTextAndNeverHidesABrokenAnswer) {
  Stocktake take({"A1"});
  take.answer({"n1", {}, devices_of({"A1"})});
  take.files.push_back({"broken.answer", {1}});
  const std::string page =
      render_page(take.judge(), {"<Audit & Co>", "Site Ltd", {}}, Language::english);
  EXPECT_LT(page.find("&lt;Audit &amp; Co&gt;"), page.find("is proved for"));
  EXPECT_LT(page.find("Site Ltd"), page.find("2026-02-25"));
  EXPECT_TRUE(page.contains("Name, date and signature"));
  EXPECT_FALSE(page.contains("Nothing needs attention"));
}

/// Hosts with two accelerators each, and what can happen to their answers.
class ChangingHall {
 public:
  explicit ChangingHall(const std::vector<bool>& signs) {
    take_.challenge.beacons = {beacon_at_home().entry};
    take_.challenge.halls = {{"home", {}, 100}};
    for (std::size_t i = 0; i < signs.size(); ++i) {
      const std::string name = "N" + std::to_string(i);
      hosts_.push_back({name,
                        "home",
                        devices_of({name + "A", name + "B"}, signs[i]),
                        nullptr,
                        {{&beacon_at_home(), noon}}});
      take_.list.accelerators.push_back({name + "A", "H100", "home", {}});
      take_.list.accelerators.push_back({name + "B", "", "", {}});
    }
  }

  void change(std::size_t place, int how, std::size_t other) {
    TestHost& host = hosts_[place];
    switch (how) {
      case 0: host.devices.clear(); break;
      case 1: host.timings.clear(); break;
      case 2: host.stale_number = Digest{7}; break;
      case 3: host.timings = {{&beacon_at_home(), noon + hours(1)}}; break;
      default:
        if (!host.devices.empty()) change_device(host.devices.front(), how, other);
    }
  }

  [[nodiscard]] StocktakeResult judge() const {
    Stocktake take = take_;
    for (const TestHost& host : hosts_)
      if (!host.devices.empty()) take.answer(host);
    return take.judge();
  }

  /// True if its host sent a fresh signature for it, and a beacon saw that within the window.
  [[nodiscard]] bool signed_in_time(const GpuResult& one) const {
    const TestHost& host = *std::ranges::find(hosts_, one.host, &TestHost::name);
    const auto signs = [&](const TestDevice& device) {
      return device.serial == one.serial && device.is_signing;
    };
    return std::ranges::any_of(host.devices, signs) && !host.stale_number &&
           !host.timings.empty() && host.timings.front().time == noon;
  }

 private:
  static void change_device(TestDevice& device, int how, std::size_t other) {
    const std::string others = "N" + std::to_string(other) + "B";
    if (how == 4) device.is_signing = false;
    if (how == 5) device.chip = others;
    if (how == 6) device = {others, device.is_signing, "stranger", "GPU-stranger"};
    if (how == 7) device = {"UNLISTED", device.is_signing, device.serial, "GPU-unlisted"};
  }

  Stocktake take_{std::vector<std::string>()};
  std::vector<TestHost> hosts_;
};

/// The numbers that `pattern` captures in `page`.
std::vector<std::size_t> numbers_in(const std::string& page, const char* pattern) {
  const std::regex expression(pattern);
  std::vector<std::size_t> out;
  for (std::sregex_iterator at(page.begin(), page.end(), expression), end; at != end; ++at)
    out.push_back(std::stoul((*at)[1]));
  return out;
}

void check_totals(const StocktakeResult& result) {
  const evidence::Basis all = basis_of(result);
  RC_ASSERT(all.asked() == result.expected);
  const std::string page = render_page(result);
  const std::string tiles = page.substr(page.find("<div class=\"counts\">"), 1000);
  std::size_t in_tiles = 0;
  for (const std::size_t count : numbers_in(tiles, "<b>([0-9]+)</b>"))
    in_tiles += count;
  const std::size_t unexpected = count_of(result, GpuStatus::unexpected);
  RC_ASSERT(in_tiles == result.expected + unexpected);
  const std::size_t sum = page.find("<tr class=\"sum\">");
  const std::vector<std::size_t> expected{result.expected,
                                          all.shown(),
                                          all.asked() - all.shown(),
                                          all.count(Strength::proved),
                                          all.count(Strength::reported),
                                          unexpected};
  RC_ASSERT(numbers_in(page.substr(sum, page.find("</tr>", sum) - sum), "([0-9]+)</td>") ==
            expected);
}

RC_GTEST_PROP(Claims, LosingAgeingOrSwappingEvidenceNeverStrengthensAResult,
              (bool first_signs, bool second_signs)) {
  const auto below = [](std::size_t end) {
    return *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, end));
  };
  ChangingHall hall({first_signs, second_signs});
  for (std::size_t changes = 1 + below(3); changes > 0; --changes) {
    const std::size_t place = below(2);
    const std::size_t how = below(8);
    hall.change(place, static_cast<int>(how), below(2));
  }
  const StocktakeResult changed = hall.judge();
  check_totals(changed);
  const std::size_t honest_proved = (first_signs ? 2U : 0U) + (second_signs ? 2U : 0U);
  RC_ASSERT(basis_of(changed).count(Strength::proved) <= honest_proved);
  for (const GpuResult& one : changed.accelerators) {
    if (basis_of(one).strength() == Strength::proved) RC_ASSERT(hall.signed_in_time(one));
  }
}

}  // namespace
}  // namespace daymark::stocktake::testing
