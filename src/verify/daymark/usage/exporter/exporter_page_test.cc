#include "daymark/usage/exporter/exporter_page.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/usage/errors.h"

namespace daymark::usage {
namespace {

/// A line as DCGM's exporter prints it.
std::string of_gpu(int number, std::string_view metric, std::string_view value) {
  return fmt::format(
      "{0}{{gpu=\"{1}\",UUID=\"GPU-{1}\",device=\"nvidia{1}\",modelName=\"NVIDIA H100 80GB "
      "HBM3\",Hostname=\"n1\"}} {2}\n",
      metric, number, value);
}

std::vector<ExporterChip> chips_of(std::string_view page) {
  auto out = parse_exporter_page(page);
  EXPECT_TRUE(out) << page;
  return out.value_or(std::vector<ExporterChip>{});
}

std::string power(std::string_view labels, std::string_view value) {
  return "DCGM_FI_DEV_POWER_USAGE{" + std::string(labels) + "} " + std::string(value) + "\n";
}

TEST(ExporterPage, GivesEachGpuInUnitsOfASample) {
  const auto chips = chips_of(
      "# HELP DCGM_FI_DEV_SM_CLOCK SM clock frequency (in MHz).\n"
      "# TYPE DCGM_FI_DEV_SM_CLOCK gauge\n" +
      of_gpu(0, "DCGM_FI_DEV_SM_CLOCK", "1755") + of_gpu(1, "DCGM_FI_DEV_SM_CLOCK", "345") +
      of_gpu(1, "DCGM_FI_DEV_POWER_USAGE", "71.25") +
      of_gpu(0, "DCGM_FI_DEV_POWER_USAGE", "4.125e+02") +
      of_gpu(0, "DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION", "5000500") +
      of_gpu(0, "DCGM_FI_DEV_GPU_UTIL", "97") +
      of_gpu(0, "DCGM_FI_PROF_PIPE_TENSOR_ACTIVE", "0.38") +
      of_gpu(0, "DCGM_FI_DEV_XID_ERRORS", "0") + "go_goroutines 12\n");
  ASSERT_EQ(chips.size(), 2U);
  EXPECT_EQ(chips[0].uuid, "GPU-0");
  EXPECT_EQ(chips[0].model, "NVIDIA H100 80GB HBM3");
  EXPECT_EQ(chips[0].host, "n1");
  EXPECT_FALSE(chips[0].time);
  const Sample& first = chips[0].sample;
  EXPECT_EQ(first.gpu, 0U);
  EXPECT_EQ(first.watts, 412.5);
  EXPECT_EQ(first.energy_joules, 5000.5);
  EXPECT_EQ(first.busy, 0.97);
  EXPECT_EQ(first.tensor_active, 0.38);
  EXPECT_EQ(first.clock_mhz, 1755);
  EXPECT_EQ(chips[1].sample.gpu, 1U);
  EXPECT_EQ(chips[1].sample.watts, 71.25);
  EXPECT_FALSE(chips[1].sample.tensor_active);
}

TEST(ExporterPage, IsLenientAboutWhatItDoesNotKnow) {
  EXPECT_TRUE(chips_of("").empty());
  EXPECT_TRUE(chips_of("# a comment\n\n  \ngo_info{version=\"go1.22\",} 1\r\n").empty());
  const auto chips = chips_of(power(R"( Hostname = "a\"b\\c\n", gpu="7" , pod="x}{,=" ,)", "+1e2"));
  ASSERT_EQ(chips.size(), 1U);
  EXPECT_EQ(chips[0].host, "a\"b\\c\n");
  EXPECT_EQ(chips[0].sample.gpu, 7U);
  EXPECT_EQ(chips[0].sample.watts, 100);
}

TEST(ExporterPage, WhatIsNoValueIsAbsent) {
  for (const char* value : {"NaN", "nan", "+Inf", "-Inf", "-4", "2147483632", "9223372036854775794",
                            "140737488355328", "20000"}) {
    const auto chips = chips_of(power("gpu=\"0\"", value));
    ASSERT_EQ(chips.size(), 1U) << value;
    EXPECT_FALSE(chips[0].sample.watts) << value;
  }
  const auto energy =
      chips_of("DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION{gpu=\"0\"} 9223372036854775792");
  EXPECT_FALSE(energy.at(0).sample.energy_joules);
}

TEST(ExporterPage, ASliceSaysNothingOfTheWhole) {
  const std::string labels = R"({gpu="0",UUID="GPU-a",GPU_I_PROFILE="1g.10gb",GPU_I_ID="7"})";
  const auto chips = chips_of("DCGM_FI_PROF_PIPE_TENSOR_ACTIVE" + labels +
                              " 0.9\nDCGM_FI_DEV_POWER_USAGE" + labels + " 300\n");
  ASSERT_EQ(chips.size(), 1U);
  EXPECT_FALSE(chips[0].sample.tensor_active);
  EXPECT_EQ(chips[0].sample.watts, 300);
}

TEST(ExporterPage, EqualNumbersOfTwoMachinesAreTwoChips) {
  const auto chips =
      chips_of(power(R"(gpu="0",Hostname="a")", "1") + power(R"(gpu="0",Hostname="b")", "2") +
               power(R"(gpu="0",Hostname="a")", "3"));
  ASSERT_EQ(chips.size(), 2U);
  EXPECT_EQ(chips[0].sample.watts, 1) << "the first value counts";
  EXPECT_EQ(chips[0].sample.gpu, 0U);
  EXPECT_EQ(chips[1].sample.gpu, 1U);
}

TEST(ExporterPage, TimesAreMillisecondsOrSeconds) {
  EXPECT_EQ(chips_of(power("gpu=\"0\"", "1 1767607200123")).at(0).time->value, 1'767'607'200'123);
  EXPECT_EQ(chips_of(power("gpu=\"0\"", "1 1767607200.123")).at(0).time->value, 1'767'607'200'123);
  EXPECT_EQ(chips_of(power("gpu=\"0\"", "1 # {trace=\"x\"} 0.5 7")).at(0).sample.watts, 1);
}

TEST(ExporterPage, AnotherFormIsRefusedWithItsPlace) {
  for (const char* line :
       {"{gpu=\"0\"} 1", "a{gpu=\"0\" 1", "a{gpu=0} 1", "a{gpu=\"0} 1", "a{gpu=\"0\\\"} 1",
        "a{=\"0\"} 1", "a{gpu=\"0\";x=\"\"} 1", "a", "a{} ", "a 1x", "a 1 2 3", "a 1 x", "a 1 -5",
        "a 1 1e300", "0a 1", "a,b 1", "<html>", "DCGM_FI_DEV_POWER_USAGE 400"}) {
    const auto out = parse_exporter_page("b 1\n" + std::string(line) + "\n");
    ASSERT_FALSE(out) << line;
    EXPECT_EQ(out.error().code, errc::exporter_form) << line;
    EXPECT_EQ(out.error().offset, 4U) << line;
  }
}

TEST(ExporterPage, SizeIsBounded) {
  EXPECT_EQ(parse_exporter_page(std::string(exporter_page_max + 1, '\n')).error().code,
            errc::telemetry_size);
  std::string many;
  for (int i = 0; i <= 1024; ++i)
    many += power("gpu=\"" + std::to_string(i) + "\"", "1");
  EXPECT_EQ(parse_exporter_page(many).error().code, errc::telemetry_size);
}

}  // namespace
}  // namespace daymark::usage
