#include "daymark/gate/gated_job.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate_fixture_testing.h"
#include "daymark/gate/job_gpus.h"
#include "daymark/governor/errors.h"

namespace daymark::gate {
namespace {

class GatedScriptTest : public GateTest {
 protected:
  std::string script(const std::string& name, const std::string& text) {
    workshop.write(name, text);
    std::filesystem::permissions(workshop.path(name), std::filesystem::perms::owner_all);
    return workshop.path(name);
  }

  Outcome<int> run_file(const std::string& path) {
    options.command = {path, "4"};
    return run_command();
  }
};

TEST_F(GatedScriptTest, RunsScriptsThroughEnvAndShimsUnderTheirOwnName) {
  const std::string shim =
      script("python3", "#!/usr/bin/env sh\n[ ${0##*/} = python3 ] && exit $2");
  EXPECT_EQ(run_file(script("a", "#!/bin/sh -e\nfalse\nexit $1")), 1);
  EXPECT_EQ(run_file(script("b", "#!/usr/bin/env " + shim + "\n")), 4);
  EXPECT_EQ(run_file(script("c", "#!/usr/bin/env -S sh -e\nfalse\nexit $1")), 1);
  EXPECT_EQ(run_file(script("d", "#!/usr/bin/env -S A=6 sh\nexit $A")), 6);
}

TEST_F(GatedScriptTest, NeedsApprovalOfTheScriptAndOfItsInterpreter) {
  const std::string good = script("good", "#!/usr/bin/env " + workshop.trainer() + "\nexit $1");
  const std::string other = script("other", "#!/bin/false\n");
  approve({{"trainer", testing::digest_of_file(workshop.trainer())},
           {"good", testing::digest_of_file(good)},
           {"other", testing::digest_of_file(other)}});
  license();
  EXPECT_EQ(run_file(good), 4);
  const Outcome<int> refused = run_file(other);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().error.code, errc::gov_program);
  EXPECT_EQ(refused.error().subject, "false");
  EXPECT_EQ(run_file(script("good", "#!" + workshop.trainer() + "\n")).error().error.code,
            errc::gov_program);
  EXPECT_TRUE(run_with_another_job()) << "the interpreter's permit was given up";
}

TEST_F(GatedScriptTest, SaysWhyAProgramCannotStart) {
  const auto why = [&](const std::string& text) { return run_file(script("s", text)).error(); };
  EXPECT_EQ(why("#!/no/python\n").subject, "/no/python");
  EXPECT_TRUE(why("#!/bin/sh\r\n").detail.contains("Windows"));
  EXPECT_TRUE(why("#!" + workshop.path("s")).detail.contains("loop"));
  EXPECT_TRUE(why("#!").detail.contains("no interpreter"));
  workshop.write("plain", "");
  EXPECT_TRUE(run_file(workshop.path("plain")).error().detail.contains("not executable"));
  EXPECT_TRUE(why("exit 0").detail.contains("add a #! line"));
}

/// Two GPUs, "a" and "b", that only observe.
class SeveralGpusTest : public GateTest {
 protected:
  void SetUp() override {
    GateTest::SetUp();
    options.command = workshop.command(beating);
    for (const std::string name : {"a", "b"}) {
      std::filesystem::create_directory(workshop.path(name));
      candidates.push_back({name, name, workshop.path(name)});
    }
  }

  JobGpus make_gpus() {
    return JobGpus([this](const std::string& name) {
      return [this, name](ByteView request) -> Outcome<std::vector<Byte>> {
        if (name == unreachable) return refuse(errc::net_unreachable, name);
        return (name == "a" ? device : second).exchange(request);
      };
    });
  }

  static JobId job_at(Device& gpu) {
    governor::Client client([&](ByteView request) { return gpu.exchange(request); });
    return client.status()->status.job;
  }

  /// Keeps its GPUs and permits until it is destroyed.
  struct Taken {
    Taken(SeveralGpusTest& test, std::size_t count)
        : gpus(test.make_gpus()), job(test.options, test.peers) {
      EXPECT_TRUE(job.open());
      result = gpus.take(test.candidates, count, job, {});
    }

    JobGpus gpus;
    GatedJob job;
    Outcome<void> result;
  };

  using Names = std::vector<std::string>;

  Device second{world};
  std::string unreachable;
  std::vector<CandidateGpu> candidates;
  GatePeers peers{nullptr, &clock, &random, {}};
};

TEST_F(SeveralGpusTest, JobsGetDifferentGpusAndShareOnlyIfNoneIsFree) {
  const Taken first(*this, 1);
  Taken next(*this, 1);
  Taken third(*this, 1);
  EXPECT_EQ(first.gpus.names(), Names{"a"});
  EXPECT_EQ(next.gpus.names(), Names{"b"});
  EXPECT_FALSE(next.gpus.held().front().is_shared);
  ASSERT_TRUE(third.result);
  EXPECT_TRUE(third.gpus.held().front().is_shared);
  EXPECT_EQ(Taken(*this, 3).result.error().error.code, errc::usage_wrong);
}

TEST_F(SeveralGpusTest, TakesAllPermitsOrNone) {
  unreachable = "a";
  EXPECT_EQ(Taken(*this, 1).gpus.names(), Names{"b"});
  EXPECT_EQ(Taken(*this, 2).result.error().error.code, errc::net_unreachable);
  EXPECT_EQ(job_at(second), JobId{});
}

TEST_F(SeveralGpusTest, AGpuWithoutLimitsDoesNotRunWhatALicenceRefused) {
  license();
  options.command = {"true"};
  EXPECT_EQ(Taken(*this, 1).result.error().error.code, errc::gov_program);
}

TEST_F(SeveralGpusTest, StopsWhenOnePermitEndsAndResumesWithAll) {
  Taken taken(*this, 2);
  ASSERT_TRUE(taken.result);
  std::string ended_on;
  taken.job.on_permit_end = [&](const StopReason& reason) { ended_on = reason.gpu; };
  peers.note = [&](const GateNote& note) {
    notes.push_back(note);
    unreachable = note.event == GateEvent::started ? "b" : "";
    if (note.event == GateEvent::paused) {
      EXPECT_EQ(job_at(device), JobId{});
    }
    if (note.event != GateEvent::resumed) return;
    EXPECT_NE(job_at(device), JobId{});
    workshop.write("done", "");
  };
  EXPECT_EQ(taken.job.run(stop), 3);
  EXPECT_EQ(ended_on, "b");
  EXPECT_EQ(events(), (Names{"started", "paused", "resumed", "ended"}));
  EXPECT_FALSE(taken.job.stop_reason());
}

}  // namespace
}  // namespace daymark::gate
