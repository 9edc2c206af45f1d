#include "daymark/usage/workload/window.h"

#include <cmath>

#include <gtest/gtest.h>

namespace daymark::workload {
namespace {

usage::Sample sample_at(int second, double busy, double watts = 600) {
  usage::Sample out;
  out.at = seconds(second);
  out.watts = watts;
  out.busy = busy;
  out.memory_busy = busy / 2;
  out.tensor_active = busy / 4;
  return out;
}

std::vector<Window> windows_of(const std::vector<usage::Sample>& samples) {
  WindowMeter meter;
  std::vector<Window> out;
  for (const usage::Sample& sample : samples) {
    if (const auto window = meter.add(sample)) out.push_back(*window);
  }
  if (const auto window = meter.finish()) out.push_back(*window);
  return out;
}

TEST(Window, FiguresAreOfTheTimeInWhichAProgramRan) {
  std::vector<usage::Sample> samples;
  samples.reserve(30);
  for (int i = 0; i < 30; ++i)
    samples.push_back(sample_at(i, i < 15 ? 0 : 0.8, i < 15 ? 90 : 600));
  const auto windows = windows_of(samples);
  ASSERT_EQ(windows.size(), 1U);
  EXPECT_DOUBLE_EQ(windows[0].working.value(), 0.5);
  EXPECT_DOUBLE_EQ(windows[0].figures.memory.value(), 0.5);
  EXPECT_DOUBLE_EQ(windows[0].figures.tensor.value(), 0.25);
  EXPECT_DOUBLE_EQ(windows[0].tensor_active, 0.2);
  EXPECT_EQ(windows[0].contradicted, 0);
}

TEST(Window, EachBeginsAtAMultipleAndAnEmptyOneIsLeftOut) {
  EXPECT_EQ(
      windows_of({sample_at(29, 1), sample_at(30, 1), sample_at(59, 1), sample_at(200, 1)}).size(),
      3U);
  EXPECT_TRUE(windows_of({}).empty());
}

TEST(Window, WhatWasNotRecordedIsAbsent) {
  usage::Sample sample;
  sample.watts = 400;
  EXPECT_FALSE(windows_of({sample})[0].working);
  sample.busy = 0.9;
  const Window window = windows_of({sample})[0];
  EXPECT_EQ(window.working, 1.0);
  EXPECT_FALSE(window.figures.memory);
  EXPECT_FALSE(window.figures.tensor);
}

TEST(Window, PowerOfWorkAtNoUtilisationIsAContradiction) {
  EXPECT_EQ(windows_of({sample_at(0, 0, 400), sample_at(1, 0, 400)})[0].contradicted, 1);
  EXPECT_EQ(windows_of({sample_at(0, 0, 90), sample_at(1, 0, 90)})[0].contradicted, 0);
}

TEST(Window, TellsHowOftenPowerSwings) {
  std::vector<usage::Sample> samples;
  for (int i = 0; i < 300; ++i) {
    usage::Sample one = sample_at(0, 1, std::fmod(i / 10.0, 5) < 4 ? 690 : 500);
    one.at = Millis{100LL * i};
    samples.push_back(one);
  }
  EXPECT_NEAR(windows_of(samples)[0].rhythm_seconds.value(), 5, 0.1);
  EXPECT_FALSE(windows_of({sample_at(0, 1), sample_at(1, 1)})[0].rhythm_seconds);
}

}  // namespace
}  // namespace daymark::workload
