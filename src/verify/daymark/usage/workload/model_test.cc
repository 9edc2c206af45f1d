#include "daymark/usage/workload/model.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/usage/errors.h"

namespace daymark::workload {
namespace {

const std::string shipped = DAYMARK_SOURCE_DIR "/data/workload/model.json";

TEST(Model, WhatIsShippedIsReadAndWrittenAgain) {
  const auto model = load_model(shipped);
  ASSERT_TRUE(model);
  EXPECT_GE(model->runs.size(), 10U);
  EXPECT_EQ(model->runs.size(), model->unseen.size());
  const std::string text = to_json(*model);
  EXPECT_EQ(to_json(parse_model(text).value()), text);
}

TEST(Model, StatesNoErrorThatTheBarsForbid) {
  const Model model = load_model(shipped).value();
  for (const UnseenRun& run : model.unseen) {
    const auto answered = [&](Workload workload) {
      return run.answers.at(static_cast<std::size_t>(workload));
    };
    if (run.windows == 0) continue;
    if (run.workload == Workload::training) {
      EXPECT_GE(answered(Workload::training) + answered(Workload::undecided), 0.9) << run.name;
    } else if (run.workload != Workload::inference) {
      EXPECT_EQ(answered(Workload::training), 0) << run.name;
    }
  }
}

TEST(Model, EachMemberIsNeededAndInItsRange) {
  const nlohmann::json good = nlohmann::json::parse(to_json(load_model(shipped).value()));
  for (const auto& [name, value] : good.items()) {
    nlohmann::json bad = good;
    bad.erase(name);
    EXPECT_EQ(parse_model(bad.dump()).error().code, errc::workload_model) << name;
  }
  const std::vector<std::pair<std::string, nlohmann::json>> changes{
      {"/spread", 0},
      {"/least_probability", 2},
      {"/runs", 1},
      {"/runs/0/class", "mining"},
      {"/runs/0/memory_to_busy", -1},
      {"/unseen_runs/0/answers/training", "all"}};
  for (const auto& [place, value] : changes) {
    nlohmann::json bad = good;
    bad[nlohmann::json::json_pointer(place)] = value;
    EXPECT_FALSE(parse_model(bad.dump())) << place;
  }
  EXPECT_FALSE(parse_model("[]"));
  EXPECT_EQ(load_model("no-such-file").error().error.code, errc::file_not_opened);
}

TEST(Model, NamesAreStable) {
  for (const char* name : {"training", "inference", "other", "idle", "undecided"})
    EXPECT_EQ(name_of(workload_named(name).value()), name);
  EXPECT_FALSE(workload_named("Training"));
}

}  // namespace
}  // namespace daymark::workload
