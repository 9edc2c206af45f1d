#include "daymark/os/supervisor/supervisor.h"

#include <map>

#include <gtest/gtest.h>

#include "daymark/os/supervisor/errors.h"

namespace daymark::supervisor {
namespace {

/// Controls the mock programs, and records what the supervisor does to them.
struct Stage {
  std::map<std::string, std::optional<int>> ended;  ///< By program path.
  std::vector<std::string> told;
  bool stubborn = false;  ///< Programs ignore SIGTERM.
  bool refuses = false;   ///< Programs fail to start.

  Outcome<std::unique_ptr<Process>> start(const Command& command);

  Supervisor supervisor() {
    return {[this](const Command& command) { return start(command); },
            [this](const std::string& line) { told.push_back(line); }};
  }
};

class Actor final : public Process {
 public:
  Actor(Stage& stage, std::string name) : stage_(stage), name_(std::move(name)) {}

  std::optional<int> ended() override { return stage_.ended[name_]; }

  void ask_end() override {
    stage_.told.push_back("term " + name_);
    if (!stage_.stubborn) stage_.ended[name_] = 0;
  }

  void end_now() override { stage_.told.push_back("kill " + name_); }

 private:
  Stage& stage_;
  std::string name_;
};

Outcome<std::unique_ptr<Process>> Stage::start(const Command& command) {
  if (refuses) return refuse(errc::supervisor_not_started, command.arguments.front());
  told.push_back("start " + command.arguments.front());
  ended[command.arguments.front()] = std::nullopt;
  return std::make_unique<Actor>(*this, command.arguments.front());
}

Part part(const char* name, unsigned rank) {
  return {name, {{name}, "log"}, rank};
}

constexpr TickMillis at(std::int64_t value) {
  return TickMillis{value};
}

TEST(RestartWait, DoublesFromOneToThirtySeconds) {
  Millis wait{};
  std::vector<std::int64_t> seen;
  for (int i = 0; i < 7; ++i) {
    wait = restart_wait(wait, seconds(2));
    seen.push_back(wait.value / 1000);
  }
  EXPECT_EQ(seen, (std::vector<std::int64_t>{1, 2, 4, 8, 16, 30, 30}));
  EXPECT_EQ(restart_wait(wait, minutes(1)), seconds(1)) << "it had run steadily";
}

TEST(Supervisor, StartsWhatDiedAgainAfterItsWait) {
  Stage stage;
  Supervisor parts = stage.supervisor();
  ASSERT_TRUE(parts.add(part("a", 0), at(0)));
  stage.ended["a"] = 3;
  parts.look(at(100));
  EXPECT_EQ(parts.down(), std::vector<std::string>{"a"});
  EXPECT_EQ(stage.told.back(), "a exited with status 3 and will restart in 1 s; see log");
  parts.look(at(1099));
  EXPECT_EQ(parts.down().size(), 1U) << "its wait is not over";
  parts.look(at(1100));
  EXPECT_TRUE(parts.down().empty());
  EXPECT_EQ(stage.told.back(), "start a");
}

TEST(Supervisor, RetriesAServiceThatCannotBeStarted) {
  Stage stage;
  Supervisor parts = stage.supervisor();
  ASSERT_TRUE(parts.add(part("a", 0), at(0)));
  stage.ended["a"] = 1;
  parts.look(at(0));
  stage.refuses = true;
  parts.look(at(1000));
  parts.look(at(2999));
  EXPECT_EQ(parts.down().size(), 1U);
  stage.refuses = false;
  parts.look(at(3000));
  EXPECT_TRUE(parts.down().empty());
}

TEST(Supervisor, HasNoPartThatNeverStarted) {
  Stage stage;
  stage.refuses = true;
  Supervisor parts = stage.supervisor();
  EXPECT_FALSE(parts.add(part("a", 0), at(0)));
  EXPECT_EQ(parts.count(), 0U);
}

TEST(Supervisor, EndsTheHighestRankFirst) {
  Stage stage;
  Supervisor parts = stage.supervisor();
  for (const auto& [name, rank] : {std::pair{"authority", 1U}, {"agent", 3U}, {"governor", 2U}})
    ASSERT_TRUE(parts.add(part(name, rank), at(0)));
  stage.told.clear();
  parts.end(seconds(1), [](Millis) {});
  EXPECT_EQ(stage.told,
            (std::vector<std::string>{"term agent", "term governor", "term authority"}));
  EXPECT_EQ(parts.count(), 0U);
}

TEST(Supervisor, KillsWhatDoesNotEnd) {
  Stage stage;
  stage.stubborn = true;
  Supervisor parts = stage.supervisor();
  ASSERT_TRUE(parts.add(part("a", 0), at(0)));
  Millis passed{};
  parts.end(seconds(1), [&](Millis span) { passed = passed + span; });
  EXPECT_EQ(stage.told.back(), "kill a");
  EXPECT_EQ(passed, seconds(1));
}

}  // namespace
}  // namespace daymark::supervisor
