#include "daymark/gate/permits/permit_manager.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/permits/permits_testing.h"
#include "daymark/governor/errors.h"

namespace daymark::permits {
namespace {

using testing::Chips;
using testing::MockDeviceGate;
using testing::MockJobControl;

FoundJob job_named(const std::string& name, std::uint64_t group) {
  return {name, {{"/jobs/" + name, {group}, 2}}, 0, false};
}

GpuRequest need_of(std::vector<unsigned> named, std::uint32_t chips, std::uint32_t world,
                   bool is_open = false) {
  GpuRequest out;
  out.named = std::move(named);
  out.chips = chips;
  out.world = world;
  out.is_open = is_open;
  return out;
}

GpuRequest given(std::vector<std::string> gpus) {
  const auto count = static_cast<std::uint32_t>(gpus.size());
  GpuRequest out = need_of({}, count, count);
  out.gpus = std::move(gpus);
  return out;
}

class PermitManagerTest : public ::testing::Test {
 protected:
  PermitManagerPeers peers() {
    PermitManagerPeers out;
    out.gate = &gate;
    out.chips = allocator.get();
    out.work = &work;
    out.clock = &clock;
    out.need = [this](const FoundJob& job) {
      const auto found = needs.find(job.name);
      return found == needs.end() ? need_of({}, 1, 1) : found->second;
    };
    out.id_of = [](const std::string& name) { return usage::job_id({{}, name, "", "", ""}); };
    out.note = [this](const PermitLogEntry& note) {
      std::string line =
          std::string(name_of(note.event)) + (note.job.empty() ? "" : " " + note.job);
      if (note.reason != Errc{}) line.append(" ").append(entry_of(note.reason).name);
      notes.push_back(line);
    };
    out.has_gpu_open = [this](const FoundJob& /*job*/) { return has_gpu_open; };
    out.open_gpus = [this](const FoundJob& /*job*/) { return open_gpus; };
    out.is_opened = [this] { return is_opened; };
    out.observes = observes;
    return out;
  }

  /// Simulates a start of `gate enforce` with the saved state `kept`.
  void start(std::size_t count = 2, std::vector<JobRecord> kept = {}) {
    if (!chips) chips = std::make_unique<Chips>(count, clock);
    allocator = std::make_unique<GpuAllocator>(chips->connections());
    manager = std::make_unique<PermitManager>(settings, peers());
    manager->resume(std::move(kept));
    manager->tick();
  }

  void license(const governor::testing::Terms& terms = {}) {
    start();
    chips->license(terms);
    start();
    notes.clear();
  }

  /// Advances time, and ticks the manager at each step.
  void live(Millis span, Millis step) {
    for (; span.value > 0; span = span - step) {
      chips->live(std::min(span, step));
      manager->tick();
    }
  }

  [[nodiscard]] bool opens(const FoundJob& job) const {
    return gate.lets_through(job.groups.front().id);
  }

  std::vector<std::string> open_gpus;
  bool has_gpu_open = false;
  bool is_opened = false;
  bool observes = false;
  PermitSettings settings;
  ManualClock clock{order::testing::world_start};
  MockDeviceGate gate{clock};
  MockJobControl work;
  std::map<std::string, GpuRequest> needs;
  std::vector<std::string> notes;
  std::unique_ptr<Chips> chips;
  std::unique_ptr<GpuAllocator> allocator;
  std::unique_ptr<PermitManager> manager;
  FoundJob first = job_named("slurm:1", 11);
  FoundJob second = job_named("slurm:2", 12);
  FoundJob third = job_named("slurm:3", 13);
};

TEST_F(PermitManagerTest, AServiceLeavesTheGpusThatASchedulerHasAssigned) {
  license();
  FoundJob service = job_named("service:train.service", 14);
  service.chips = 1;
  needs[first.name] = given({"gpu0"});
  manager->update_jobs({service, first});
  EXPECT_EQ(manager->records().at(0).chips, std::vector<std::string>{"gpu1"});
}

TEST_F(PermitManagerTest, AServiceGetsTheGpuThatItHasOpen) {
  license();
  has_gpu_open = true;
  open_gpus = {"gpu1"};
  manager->update_jobs({job_named("service:a.service", 14), job_named("service:b.service", 15)});
  EXPECT_EQ(manager->records().at(0).chips, open_gpus);
  EXPECT_EQ(manager->records().at(1).chips, open_gpus);
  open_gpus = {"gpu0"};
  live(minutes(31), minutes(1));
  EXPECT_EQ(manager->records().at(0).chips, open_gpus);
}

TEST_F(PermitManagerTest, ChipsThatObserveLeaveTheGateOpen) {
  start();
  EXPECT_TRUE(gate.is_open);
  manager->update_jobs({first});
  EXPECT_EQ(notes, (std::vector<std::string>{"open", "permitted slurm:1"}));
  chips->is_silent = true;
  live(days(2), hours(1));
  EXPECT_TRUE(gate.is_open) << "nobody is closed out since nobody answers";
  EXPECT_TRUE(work.done.empty());
}

TEST_F(PermitManagerTest, AJobOpensFromItsBirthToItsEnd) {
  license();
  EXPECT_FALSE(gate.is_open);
  EXPECT_FALSE(opens(first));
  manager->update_jobs({first});
  EXPECT_TRUE(opens(first));
  EXPECT_FALSE(opens(second));
  live(hours(30), minutes(10));
  EXPECT_TRUE(opens(first)) << "renewed";
  EXPECT_EQ(notes, std::vector<std::string>{"permitted slurm:1"}) << "and nothing to tell";
  manager->update_jobs({});
  EXPECT_FALSE(opens(first));
  EXPECT_EQ(notes.back(), "gone slurm:1");
  for (std::size_t i = 0; i < 2; ++i)
    EXPECT_EQ(chips->at(i).client().status()->status.job, JobId{}) << "its chip is free";
}

TEST_F(PermitManagerTest, AChipHasOneJob) {
  license();
  manager->update_jobs({first, second, third});
  EXPECT_TRUE(opens(first));
  EXPECT_TRUE(opens(second));
  EXPECT_FALSE(opens(third));
  EXPECT_EQ(notes.back(), "refused slurm:3 gov_other_job");
  manager->update_jobs({second, third});
  EXPECT_TRUE(opens(third)) << "one has ended";
}

TEST_F(PermitManagerTest, ASiteThatIsFullTakesNoNewJobAndStopsNone) {
  license();
  bool is_full = false;
  std::map<std::string, std::uint32_t> counted;
  PermitManagerPeers site = peers();
  site.count = [&](const std::string& job, const cluster::HostRanks& ranks) -> Outcome<void> {
    if (is_full && ranks.here > 0) return refuse(errc::gov_cluster, job);
    counted[job] = ranks.here;
    return {};
  };
  manager = std::make_unique<PermitManager>(settings, std::move(site));
  manager->tick();
  manager->update_jobs({first});
  is_full = true;
  manager->update_jobs({first, second});
  EXPECT_FALSE(opens(second));
  EXPECT_EQ(notes.back(), "refused slurm:2 gov_cluster");
  EXPECT_EQ(chips->at(1).client().status()->status.job, JobId{}) << "its chip is free again";
  live(hours(3), minutes(10));
  EXPECT_TRUE(opens(first));
  is_full = false;
  live(minutes(1), seconds(10));
  EXPECT_TRUE(opens(second));
  EXPECT_EQ(counted, (std::map<std::string, std::uint32_t>{{"slurm:1", 1}, {"slurm:2", 1}}));
  manager->update_jobs({second});
  EXPECT_EQ(counted.at("slurm:1"), 0U);
}

TEST_F(PermitManagerTest, AJobGetsAllItNeedsOrNothing) {
  license();
  needs["slurm:2"] = need_of({}, 2, 2);
  manager->update_jobs({first, second});
  EXPECT_FALSE(opens(second));
  manager->update_jobs({first, second, third});
  EXPECT_TRUE(opens(third)) << "the chip that was free stayed so";
  needs["slurm:3"] = need_of({}, 3, 3);
  manager->update_jobs({});
  manager->update_jobs({third});
  EXPECT_EQ(notes.back(), "refused slurm:3 admission_chips");
}

TEST_F(PermitManagerTest, NamedChipsAreTheOnesThatAreAsked) {
  license();
  needs["slurm:1"] = need_of({1}, 1, 1);
  needs["slurm:2"] = need_of({0, 1}, 2, 2);
  needs["slurm:3"] = need_of({1}, 1, 1);
  manager->update_jobs({first, second, third});
  EXPECT_EQ(chips->at(0).client().status()->status.job, JobId{});
  EXPECT_FALSE(opens(second));
  EXPECT_TRUE(opens(third)) << "one of a single chip may share it";
  manager->update_jobs({second, third});
  live(minutes(31), minutes(1));
  EXPECT_TRUE(opens(third)) << "it has the chip for itself";
  needs["slurm:2"] = need_of({7}, 1, 1);
  manager->update_jobs({});
  manager->update_jobs({second});
  EXPECT_FALSE(opens(second));
}

TEST_F(PermitManagerTest, TheLicenceBoundsWhatWorksTogetherOnAllHosts) {
  license({.cluster_max = 16});
  needs["slurm:1"] = need_of({0}, 1, 17);
  manager->update_jobs({first});
  EXPECT_FALSE(opens(first));
  EXPECT_EQ(notes, std::vector<std::string>{"refused slurm:1 gov_cluster"});
  EXPECT_TRUE(work.done.empty()) << "it never worked";
  needs["slurm:2"] = need_of({0}, 1, 16);
  manager->update_jobs({second});
  EXPECT_TRUE(opens(second));
}

TEST_F(PermitManagerTest, ALicenceThatEndsStopsItsWorkStepByStep) {
  settings.ending.kill_after = hours(1);
  license({.length = days(1)});
  manager->update_jobs({first});
  live(days(1) + hours(23), minutes(10));
  EXPECT_TRUE(opens(first)) << "grace";
  EXPECT_TRUE(work.done.empty());
  live(hours(3), minutes(1));
  EXPECT_FALSE(opens(first));
  EXPECT_EQ(work.done, (std::vector<std::string>{"ask slurm:1", "freeze slurm:1", "kill slurm:1"}));
  EXPECT_EQ(notes.at(1).substr(0, 13), "ended slurm:1");
}

TEST_F(PermitManagerTest, EachStepCanBeLeftOut) {
  gate::StopPolicy rules;
  rules.drain = minutes(5);
  EXPECT_EQ(stage_after({}, rules), gate::StopStage::asked);
  EXPECT_EQ(stage_after(minutes(5), rules), gate::StopStage::frozen);
  EXPECT_EQ(stage_after(days(9), rules), gate::StopStage::frozen)
      << "killed only where that is said";
  rules.freeze = false;
  EXPECT_EQ(stage_after(days(9), rules), gate::StopStage::asked);
  rules.kill_after = minutes(1);
  EXPECT_EQ(stage_after(minutes(6) - Millis{1}, rules), gate::StopStage::asked);
  EXPECT_EQ(stage_after(minutes(6), rules), gate::StopStage::killed);
}

TEST_F(PermitManagerTest, ASuspensionFreezesAJobUntilItEnds) {
  license({.length = days(7)});
  for (std::size_t i = 0; i < 2; ++i) {
    governor::testing::Device& device = chips->at(i);
    ASSERT_EQ(
        governor::testing::verdict(device.apply(device.world.prove(
            device.world.suspend_chip(device.target(), hours(12)), {"owner", "regulator-a"}))),
        "ok");
  }
  manager->update_jobs({first});
  live(hours(71), minutes(30));
  EXPECT_TRUE(opens(first)) << "announced";
  live(hours(2), minutes(1));
  EXPECT_FALSE(opens(first));
  EXPECT_EQ(work.done, (std::vector<std::string>{"ask slurm:1", "freeze slurm:1"}));
  live(hours(12), minutes(10));
  EXPECT_TRUE(opens(first));
  EXPECT_EQ(work.done.back(), "thaw slurm:1");
}

TEST_F(PermitManagerTest, ASilentGovernorIsForgivenForHalfAPermit) {
  license();
  manager->update_jobs({first});
  live(minutes(29), minutes(1));
  chips->is_silent = true;
  live(minutes(29), minutes(1));
  EXPECT_TRUE(opens(first));
  chips->is_silent = false;
  live(minutes(2), minutes(1));
  chips->is_silent = true;
  live(minutes(50), minutes(1));
  EXPECT_TRUE(opens(first));
  EXPECT_TRUE(work.done.empty());
  live(minutes(20), minutes(1));
  EXPECT_FALSE(opens(first)) << "closed where the licence limits";
  EXPECT_EQ(work.done.size(), 2U);
  chips->is_silent = false;
  live(minutes(1), seconds(10));
  EXPECT_TRUE(opens(first));
  EXPECT_EQ(work.done.back(), "thaw slurm:1");
}

TEST_F(PermitManagerTest, ARestartOfEitherSideStopsNoJob) {
  license();
  manager->update_jobs({first, second});
  live(minutes(10), minutes(1));
  start(2, manager->records());
  notes.clear();
  chips->is_silent = true;
  manager->update_jobs({first, second});
  live(minutes(10), minutes(1));
  EXPECT_TRUE(opens(first) && opens(second));
  EXPECT_TRUE(work.done.empty());
  // The governors lose their permits in a reboot.
  for (std::size_t i = 0; i < 2; ++i)
    ASSERT_TRUE(chips->at(i).reboot());
  chips->is_silent = false;
  live(hours(5), minutes(5));
  EXPECT_TRUE(opens(first) && opens(second));
  EXPECT_TRUE(work.done.empty());
  EXPECT_TRUE(notes.empty()) << notes.front();
}

TEST_F(PermitManagerTest, RecoversPermitsFromTheGovernorsWithoutAStateFile) {
  license();
  manager->update_jobs({first, second});
  start();
  manager->update_jobs({first, second});
  EXPECT_TRUE(opens(first) && opens(second));
  start();
  manager->update_jobs({second});
  live(minutes(40), minutes(1));
  EXPECT_TRUE(opens(second));
}

TEST_F(PermitManagerTest, AJobFrozenBeforeARestartIsThawedAfterIt) {
  license();
  manager->update_jobs({first});
  chips->is_silent = true;
  live(hours(2), minutes(1));
  ASSERT_EQ(work.done.back(), "freeze slurm:1");
  start(2, manager->records());
  manager->update_jobs({first});
  EXPECT_EQ(work.done.back(), "freeze slurm:1");
  EXPECT_EQ(work.done,
            (std::vector<std::string>{"ask slurm:1", "freeze slurm:1", "freeze slurm:1"}))
      << "not asked again, but frozen again in case its cgroup is new";
  chips->is_silent = false;
  live(minutes(1), seconds(10));
  EXPECT_EQ(work.done.back(), "thaw slurm:1");
}

TEST_F(PermitManagerTest, AContainerIsAskedUntilItShowsWhatItNeeds) {
  license();
  needs["slurm:1"] = need_of({}, 0, 0, true);
  manager->update_jobs({first});
  EXPECT_TRUE(manager->has_starting_job());
  EXPECT_TRUE(notes.empty());
  needs["slurm:1"] = need_of({1}, 1, 1);
  live(Millis{10}, Millis{10});
  EXPECT_FALSE(manager->has_starting_job());
  EXPECT_TRUE(opens(first));
  // A second container starts in the same pod.
  needs["slurm:1"] = need_of({0, 1}, 2, 2);
  first.groups.front().parts = 3;
  manager->update_jobs({first});
  EXPECT_NE(chips->at(0).client().status()->status.job, JobId{});
  // A job that needs no GPU gets no permit.
  needs["slurm:2"] = {};
  manager->update_jobs({first, second});
  EXPECT_FALSE(opens(second));
}

TEST_F(PermitManagerTest, SystemServicesTakeNoGpu) {
  license();
  FoundJob watcher = job_named("keeper:daymark.service", 20);
  watcher.is_keeper = true;
  manager->update_jobs({watcher, first, second});
  live(hours(3), minutes(5));
  EXPECT_TRUE(opens(watcher) && opens(first) && opens(second));
  manager->update_jobs({});
  EXPECT_FALSE(opens(watcher));
  // A pod is recognised as a system pod once its name is known.
  manager->update_jobs({first});
  needs["slurm:1"] = {};
  needs["slurm:1"].is_keeper = true;
  live(hours(3), minutes(5));
  EXPECT_TRUE(opens(first));
  for (std::size_t i = 0; i < 2; ++i)
    EXPECT_EQ(chips->at(i).client().status()->status.job, JobId{});
}

TEST_F(PermitManagerTest, HundredsOfJobsComeAndGo) {
  start(8);
  chips->license({});
  start(8);
  std::vector<FoundJob> jobs;
  jobs.reserve(300);
  for (std::uint64_t i = 0; i < 300; ++i)
    jobs.push_back(job_named("slurm:" + std::to_string(i + 1000), i + 1000));
  manager->update_jobs(jobs);
  std::size_t turns = 0;
  while (!jobs.empty()) {
    const auto open = std::ranges::count_if(jobs, [&](const FoundJob& job) { return opens(job); });
    ASSERT_EQ(open, std::min<std::ptrdiff_t>(8, std::ssize(jobs)));
    std::erase_if(jobs, [&](const FoundJob& job) { return opens(job); });
    manager->update_jobs(jobs);
    live(seconds(1), seconds(1));
    ++turns;
  }
  EXPECT_EQ(turns, 38U);
  for (std::size_t i = 0; i < 8; ++i) {
    EXPECT_LE(chips->at(i).client().status()->status.refusal_total, 1U)
        << "nobody was asked in vain";
  }
}

TEST_F(PermitManagerTest, AGpuPassesToTheNextJobBeforeTheOldCgroupIsGone) {
  license();
  needs["slurm:1"] = needs["slurm:2"] = given({"gpu0", "gpu1"});
  manager->update_jobs({first});
  needs["slurm:1"] = {};
  manager->update_jobs({first, second});
  EXPECT_TRUE(opens(second));
  EXPECT_FALSE(opens(first));
  live(hours(3), minutes(10));
  EXPECT_TRUE(work.done.empty());
}

TEST_F(PermitManagerTest, APermitDoesNotCoverAGpuThatTurnsOutToBeAnother) {
  license();
  needs["slurm:1"] = given({"gpu0"});
  manager->update_jobs({first});
  ASSERT_TRUE(opens(first));
  needs["slurm:1"] = given({"gpu7"});
  live(seconds(10), seconds(10));
  EXPECT_FALSE(opens(first));
  EXPECT_EQ(notes.back(), "refused slurm:1 permits_foreign_gpu");
  EXPECT_EQ(chips->at(0).client().status()->status.job, JobId{});
}

TEST_F(PermitManagerTest, AJobWithoutGpusIsNeverStopped) {
  license();
  manager->update_jobs({first});
  chips->is_silent = has_gpu_open = true;
  live(hours(2), minutes(1));
  ASSERT_EQ(work.done.back(), "freeze slurm:1");
  needs["slurm:1"] = needs["slurm:2"] = {};
  start(2, manager->records());
  work.done.clear();
  manager->update_jobs({first, second});
  live(hours(3), minutes(10));
  EXPECT_EQ(work.done, std::vector<std::string>{"thaw slurm:1"}) << "as after an upgrade";
  EXPECT_FALSE(opens(first) || opens(second));
}

TEST_F(PermitManagerTest, AnOpeningSuspendsTheStopSequence) {
  license({.cluster_max = 1});
  needs["slurm:1"] = given({"gpu0", "gpu1"});
  manager->update_jobs({first});
  live(minutes(10), minutes(1));
  EXPECT_TRUE(work.done.empty()) << "it was refused, and has no GPU open";
  is_opened = has_gpu_open = true;
  live(minutes(10), minutes(1));
  EXPECT_TRUE(work.done.empty());
  EXPECT_FALSE(gate.is_open) << "the kernel must end the opening by itself";
  is_opened = false;
  live(minutes(7), minutes(1));
  is_opened = true;
  live(minutes(30), minutes(1));
  is_opened = false;
  live(minutes(4), minutes(1));
  EXPECT_EQ(work.done, (std::vector<std::string>{"ask slurm:1", "freeze slurm:1", "thaw slurm:1",
                                                 "ask slurm:1"}));
}

TEST_F(PermitManagerTest, AStoppedJobGivesUpItsGpus) {
  start();
  has_gpu_open = true;
  needs["slurm:1"] = need_of({}, 2, 2);
  manager->update_jobs({first, second});
  chips->license({.cluster_max = 1});
  live(hours(2), minutes(1));
  EXPECT_TRUE(opens(second));
  EXPECT_EQ(work.done, (std::vector<std::string>{"ask slurm:1", "freeze slurm:1"}));
}

TEST_F(PermitManagerTest, AnObservingGateStopsNothing) {
  observes = has_gpu_open = true;
  license({.cluster_max = 1});
  needs["slurm:1"] = given({"gpu0", "gpu1"});
  manager->update_jobs({first});
  live(hours(2), minutes(10));
  EXPECT_TRUE(gate.is_open);
  EXPECT_EQ(notes, std::vector<std::string>{"refused slurm:1 gov_cluster"});
  EXPECT_TRUE(work.done.empty());
}

TEST_F(PermitManagerTest, ARestartDoesNotRestartTheDrain) {
  license();
  manager->update_jobs({first});
  chips->is_silent = true;
  live(minutes(64), minutes(1));
  ASSERT_EQ(work.done.back(), "ask slurm:1");
  start(2, manager->records());
  manager->update_jobs({first});
  live(minutes(2), minutes(1));
  EXPECT_EQ(work.done.back(), "freeze slurm:1");
}

TEST_F(PermitManagerTest, AfterARebootNoJobWaitsLongForTheGovernors) {
  license();
  needs["slurm:1"] = given({"gpu0"});
  manager->update_jobs({first});
  gate.ends.clear();
  chips->is_silent = true;
  start(2, manager->records());
  manager->update_jobs({first, second});
  EXPECT_TRUE(opens(first)) << "its permit has not expired";
  chips->is_silent = false;
  live(seconds(1), seconds(1));
  EXPECT_TRUE(opens(second));
}

TEST_F(PermitManagerTest, AJobThatExitedDuringARestartReleasesItsGpus) {
  license();
  needs["slurm:1"] = needs["slurm:2"] = given({"gpu0", "gpu1"});
  manager->update_jobs({first});
  start(2, manager->records());
  manager->update_jobs({second});
  EXPECT_TRUE(opens(second));
}

}  // namespace
}  // namespace daymark::permits
