#include "daymark/inventory/firmware/comparison.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/time.h"
#include "daymark/inventory/firmware/comparison_print.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::measurements {
namespace {

using evidence::SpdmValueType;
using stocktake::SignedMeasurements;

/// Block 1 is common, block 2 is the hash of `code`, and block 26 is the device's serial number.
SignedMeasurements measured(Byte device, char code) {
  SignedMeasurements out{"GH100", "550.0", "96.00", "single GPU", {0xAA}, true, {}};
  out.values = {{1, SpdmValueType::firmware, false, std::vector<Byte>(48, 0xEE)},
                {2, SpdmValueType::firmware, false, std::vector(48, static_cast<Byte>(code))},
                {26, SpdmValueType::hardware_configuration, true, std::vector(8, device)}};
  return out;
}

Report report_from(Byte device, const SignedMeasurements& values) {
  return {fmt::format("serial{}", device),
          "node",
          "H20",
          {device},
          {},
          std::make_shared<const SignedMeasurements>(values)};
}

/// One GPU for each character, which stands for its firmware.
std::vector<Report> fleet_with(std::string_view codes) {
  std::vector<Report> out;
  for (Byte device = 0; const char code : codes) {
    ++device;
    out.push_back(report_from(device, measured(device, code)));
  }
  return out;
}

/// "=" is a match, "!" a difference, and "?" undecided.
std::string marks_for(const std::vector<Report>& reports, const MeasurementList& list = {}) {
  std::string out;
  for (const Group& group : compare(reports, list)) {
    for (const Member& member : group.members)
      out += std::string_view("!?=").at(static_cast<std::size_t>(member.match()));
  }
  return out;
}

TEST(FirmwareComparison, OnlyAMajorityDecides) {
  EXPECT_EQ(marks_for(fleet_with("a")), "?");
  EXPECT_EQ(marks_for(fleet_with("aa")), "==");
  EXPECT_EQ(marks_for(fleet_with("ab")), "??");
  EXPECT_EQ(marks_for(fleet_with("abc")), "???");
  EXPECT_EQ(marks_for(fleet_with("aabb")), "????");
  EXPECT_EQ(marks_for(fleet_with("aabc")), "????");
  const auto reports = fleet_with("baaca");
  EXPECT_EQ(marks_for(reports), "!==!=");
  EXPECT_EQ(compare(reports, {})[0].members[0].unlike_group, Indices{2});
}

TEST(FirmwareComparison, ADeviceVotesOnceAndCannotHideAReport) {
  auto reports = fleet_with("aab");
  reports.insert(reports.end(), 5, report_from(3, measured(3, 'b')));
  EXPECT_EQ(marks_for(reports), "==!");
  reports.push_back(report_from(3, measured(3, 'a')));
  EXPECT_EQ(marks_for(reports), "==!");
  std::ranges::reverse(reports);
  EXPECT_EQ(marks_for(reports), "==!");
}

TEST(FirmwareComparison, AnotherConfigurationIsAnotherGroup) {
  std::vector<SignedMeasurements> others(5, measured(3, 'b'));
  others[0].signer += "x";
  others[1].driver += "1";
  others[2].vbios += "1";
  others[3].mode += "s";
  others[4].decoder_status = {0x55};
  auto reports = fleet_with("aab");
  reports[2].model = "renamed by its host";
  EXPECT_EQ(marks_for(reports), "==!");
  for (const SignedMeasurements& other : others) {
    reports[2] = report_from(3, other);
    EXPECT_EQ(compare(reports, {}).size(), 2);
  }
}

/// Appends a stocktake of one GPU for each character.
void add_stocktake(std::vector<Report>& all, std::int64_t time, std::string_view codes,
                   bool is_date_proved = false) {
  for (Report& one : fleet_with(codes)) {
    one.time = {time};
    one.file = std::to_string(time);
    one.is_date_proved = is_date_proved;
    all.push_back(std::move(one));
  }
}

TEST(FirmwareComparison, TheNewestStocktakeDecidesAndAChangeIsReported) {
  std::vector<Report> reports;
  add_stocktake(reports, 2, "aaa");
  add_stocktake(reports, 1, "aab");
  EXPECT_EQ(marks_for(reports), "===");
  EXPECT_EQ(describe_changes(compare(reports, {}))[0],
            "GPUs whose firmware or driver has changed between the stocktakes: 1. In a superseded "
            "stocktake, 1 differed from comparable GPUs.");
  add_stocktake(reports, 3, "ccc");
  EXPECT_EQ(marks_for(reports), "===");
  add_stocktake(reports, 4, "dcc");
  EXPECT_EQ(marks_for(reports), "!==");
}

TEST(FirmwareComparison, AReportedDateDoesNotClearADifferenceWithAProvedDate) {
  std::vector<Report> reports;
  add_stocktake(reports, 1, "aab", true);
  add_stocktake(reports, 2, "aaa");
  EXPECT_EQ(marks_for(reports), "==!");
  add_stocktake(reports, 3, "aaa", true);
  EXPECT_EQ(marks_for(reports), "===");
}

TEST(FirmwareComparison, ABmcCannotHideAGpuBySpellingItsModelDifferently) {
  std::vector<Report> reports;
  for (Byte device = 1; device <= 5; ++device) {
    SignedMeasurements values = measured(device, device > 3 ? 'b' : 'a');
    values.are_versions_signed = false;
    reports.emplace_back(report_from(device, values)).model = device > 3 ? "GH100" : "NVIDIA H20";
  }
  EXPECT_EQ(marks_for(reports), "===!!");
  EXPECT_EQ(compare(reports, {})[0].configuration.model, "NVIDIA H20");
}

TEST(FirmwareComparison, AMissingHashIsADifference) {
  auto reports = fleet_with("aa");
  SignedMeasurements values = measured(3, 'a');
  values.values[1].is_raw = true;
  reports.push_back(report_from(3, values));
  EXPECT_EQ(marks_for(reports), "==!");
}

TEST(FirmwareComparison, NeedsAVersionAndAHash) {
  SignedMeasurements values = measured(1, 'a');
  values.vbios.clear();
  EXPECT_EQ(marks_for({report_from(1, values), report_from(2, values)}), "??");
  values = measured(1, 'a');
  values.values = {values.values.back()};
  EXPECT_EQ(marks_for({report_from(1, values), report_from(2, values)}), "??");
}

TEST(FirmwareComparison, PerDeviceValuesAreNeitherFlaggedNorExported) {
  std::vector<Report> reports;
  for (Byte device = 1; device <= 3; ++device) {
    SignedMeasurements values = measured(device, 'a');
    values.values.push_back(
        {30, SpdmValueType::hardware_configuration, false, std::vector(48, device)});
    reports.push_back(report_from(device, values));
  }
  EXPECT_EQ(marks_for(reports), "===");
  const auto groups = compare(reports, {});
  EXPECT_EQ(groups[0].ignored, (Indices{26, 30}));
  const std::string text = print_list(list_of(groups), false);
  for (const char* secret : {"serial", "node", "0101", "0202", "0303", "0100"})
    EXPECT_FALSE(text.contains(secret)) << secret;
  EXPECT_TRUE(list_of(compare(fleet_with("a"), {})).empty());
}

TEST(FirmwareComparison, AListShowsFirmwareThatAWholeFleetShares) {
  MeasurementList list = list_of(compare(fleet_with("aab"), {}));
  EXPECT_EQ(marks_for(fleet_with("bb"), list), "!!");
  EXPECT_EQ(marks_for(fleet_with("a"), list), "=");
  list[0].hashes.erase(2);
  EXPECT_EQ(marks_for(fleet_with("bb"), list), "??");
  list[0].configuration.vbios = "97.00";
  EXPECT_EQ(marks_for(fleet_with("aa"), list), "??");
}

TEST(MeasurementList, ReadsWhatWasExportedAndRefusesDamage) {
  const MeasurementList list = list_of(compare(fleet_with("aa"), {}));
  const std::string text = print_list(list, false);
  std::string utf16 = "\xFF\xFE";
  for (const char c : text)
    utf16 += {c, '\0'};
  EXPECT_EQ(parse_list(bytes_of(utf16), "f", false).value(), list);
  EXPECT_EQ(parse_list(bytes_of(text), "f", true).error().error.code,
            errc::measurements_simulation);
  for (const auto& [from, to] :
       {std::pair("eeee", "ee"), std::pair("v1", "v2"), std::pair("index\": 2", "index\": 1")}) {
    std::string damaged = text;
    damaged.replace(text.find(from), std::string_view(from).size(), to);
    EXPECT_FALSE(parse_list(bytes_of(damaged), "f", false)) << from;
  }
}

TEST(FirmwareComparison, UsesOnlyRealReportsThatVerify) {
  const std::string data = DAYMARK_SOURCE_DIR "/data/evidence/nvidia/";
  const std::string good = data + "h100-550.90.07/report.hex";
  Inputs inputs = read_reports({good, good, data + "bad-signature/report.hex"}, "",
                               *from_rfc3339("2025-08-21T12:00:00Z"))
                      .value();
  ASSERT_EQ(inputs.reports.size(), 2);
  EXPECT_EQ(marks_for(inputs.reports), "?");
  inputs.reports[1].device = {};
  const auto groups = compare(inputs.reports, {});
  EXPECT_EQ(groups[0].compared.size(), 64);
  EXPECT_EQ(to_json(inputs, groups, Language::english)["counts"].dump(),
            R"({"same":2,"different":0,"undecided":1})");
  EXPECT_EQ(verdict_of(inputs, groups), Match::undecided);
}

}  // namespace
}  // namespace daymark::measurements
