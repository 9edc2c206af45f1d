#include "daymark/device/nvidia.h"

#include <future>

#include <fcntl.h>
#include <sys/file.h>

#include "daymark/base/manual_clock.h"
#include "daymark/device/errors.h"
#include "daymark/device/fakes_testing.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/nvidia/spdm_report.h"

namespace daymark::device {
namespace {

const std::string fake_library = DAYMARK_FAKES "/libnvidia-ml.so.1";

/// The library without a GPU (fake/fake_nvml.cc), with two of them.
class Nvidia : public ::testing::Test {
 protected:
  void SetUp() override { say(""); }

  /// What the second GPU has besides.
  void say(const std::string& second) const {
    fake.say(
        "driver 550.54\ngpu\nname NVIDIA H100 80GB HBM3\nserial 165\n"
        "uuid GPU-a\nwatts 412.5\nbusy 97\ntensor 40\nclock 1755\n"
        "gpu\nname NVIDIA L20\nuuid GPU-b\nserial none\n" +
        second);
  }

  std::unique_ptr<Driver> open() {
    auto opened = open_nvidia(fake_library, clock);
    EXPECT_TRUE(opened);
    return opened ? *std::move(opened) : nullptr;
  }

  testing::FakeChips fake{"DAYMARK_FAKE_NVML"};
  ManualClock clock{UnixMillis{1000}};
};

TEST_F(Nvidia, SaysWhatAChipIs) {
  const auto driver = open();
  ASSERT_EQ(driver->chips(), 2U);
  const auto first = driver->identify(0);
  EXPECT_EQ(first->model, "NVIDIA H100 80GB HBM3");
  EXPECT_EQ(first->serial, "165");
  EXPECT_EQ(first->driver, "550.54");
  EXPECT_EQ(driver->identify(1)->serial, "GPU-b") << "a board without a serial number";
  EXPECT_EQ(driver->identify(2).error().error.code, errc::device_number);
}

TEST_F(Nvidia, SamplesWhatIsThereAndNothingElse) {
  const auto driver = open();
  clock.set(UnixMillis{3000});
  const auto full = driver->sample(0);
  ASSERT_TRUE(full);
  EXPECT_EQ(full->at, seconds(2));
  EXPECT_DOUBLE_EQ(full->watts.value(), 412.5);
  EXPECT_DOUBLE_EQ(full->busy.value(), 0.97);
  EXPECT_DOUBLE_EQ(full->clock_mhz.value(), 1755);
  EXPECT_TRUE(full->energy_joules);
  EXPECT_FALSE(full->tensor_active) << "it takes two samples";
  const auto empty = driver->sample(1);
  ASSERT_TRUE(empty);
  EXPECT_FALSE(empty->watts || empty->busy || empty->clock_mhz || empty->energy_joules ||
               empty->tensor_active);
}

TEST_F(Nvidia, MeasuresTensorActivityBetweenTwoSamples) {
  const auto driver = open();
  EXPECT_FALSE(driver->sample(0)->tensor_active);
  clock.set(UnixMillis{1050});
  EXPECT_FALSE(driver->sample(0)->tensor_active) << "too short to measure";
  clock.set(UnixMillis{2000});
  EXPECT_DOUBLE_EQ(driver->sample(0)->tensor_active.value(), 0.4);
}

TEST_F(Nvidia, ListsTheProcessesOfAChip) {
  const auto driver = open();
  EXPECT_EQ(driver->processes(0).error().error.code, errc::device_unsupported);
  say("pids 412 411 412\n");
  EXPECT_EQ(driver->processes(1).value(), (std::vector<int>{411, 412}));
  std::string many = "pids";
  for (int pid = 1; pid <= 1000; ++pid)
    many += " " + std::to_string(pid);
  say(many + "\n");
  EXPECT_EQ(driver->processes(1)->size(), 1000U);
  say("pids\n");
  EXPECT_TRUE(driver->processes(1)->empty());
  say("pids 5\nfails 15\n");
  EXPECT_EQ(driver->processes(1).error().error.code, errc::device_lost);
  EXPECT_EQ(driver->processes(2).error().error.code, errc::device_number);
}

TEST_F(Nvidia, ListsMigInstancesWithTheirProcesses) {
  const auto driver = open();
  EXPECT_TRUE(driver->mig_instances(1)->empty());
  say("mig on\ninstance0 3 412 411\ninstance4 1\n");
  const std::vector<MigInstance> found = driver->mig_instances(1).value();
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].slices, 3U);
  EXPECT_EQ(found[0].processes, (std::vector<int>{411, 412}));
  EXPECT_EQ(found[1].index, 4U);
  EXPECT_TRUE(found[1].processes.empty());
}

TEST_F(Nvidia, SaysHowAChipFares) {
  const auto driver = open();
  say("celsius 61\n");
  const auto warm = driver->condition(1);
  ASSERT_TRUE(warm);
  EXPECT_DOUBLE_EQ(warm->celsius.value(), 61);
  EXPECT_FALSE(warm->memory_celsius || warm->memory_used || warm->encoder_busy);
  say("fails 15\n");
  EXPECT_EQ(driver->condition(1).error().error.code, errc::device_lost);
}

TEST_F(Nvidia, SaysWhatAChipIsMadeOfAndLinkedTo) {
  const auto driver = open();
  say("serial 7\npart 900-21010\nvbios 96.00\nfirmware GSP 550.54\nmig on\n"
      "link switch 00000000:05:00.0\nlink gpu 00000000:3B:00.0\n"
      "domain 8a6d5f0e00000000000000000000ff01 3\nplace 182032519 4 2 1 5\n");
  const auto found = driver->inventory(1);
  ASSERT_TRUE(found);
  EXPECT_EQ(found->board_serial, "7");
  EXPECT_EQ(found->board_part, "900-21010");
  ASSERT_EQ(found->firmware.size(), 2U);
  EXPECT_EQ(found->firmware[1].part + found->firmware[1].version, "GSP550.54");
  ASSERT_EQ(found->links.size(), 2U);
  EXPECT_EQ(found->links[0].peer, "switch");
  EXPECT_EQ(found->links[1].pci, "00000000:3B:00.0");
  EXPECT_EQ(found->domain.value().cluster, "8a6d5f0e00000000000000000000ff01");
  EXPECT_EQ(found->domain->clique, 3U);
  EXPECT_EQ(found->place.value().chassis, "182032519");
  EXPECT_EQ(found->place->module, 5U);
  EXPECT_EQ(found->partitioned, true);
}

TEST_F(Nvidia, LeavesOutWhatABoardDoesNotHave) {
  const auto driver = open();
  const auto found = driver->inventory(1);
  ASSERT_TRUE(found);
  EXPECT_TRUE(found->board_serial.empty() && found->firmware.empty() && found->links.empty());
  EXPECT_FALSE(found->domain || found->place || found->partitioned);
  say("domain 00000000000000000000000000000000 0\n");
  EXPECT_FALSE(driver->inventory(1)->domain) << "linked within one host alone";
  say("fails 15\n");
  EXPECT_EQ(driver->inventory(1).error().error.code, errc::device_lost);
  EXPECT_EQ(driver->identify(1).error().error.code, errc::device_lost);
}

TEST_F(Nvidia, SaysWhichProtectionIsOn) {
  const auto protection = [&](const std::string& lines) {
    fake.say(lines + "gpu\nname NVIDIA H100\n");
    return open()->inventory(0)->protection;
  };
  const Protection none = protection("");
  EXPECT_EQ(none.confidential, false);
  EXPECT_EQ(none.protected_pcie, false);
  const Protection both = protection("confidential on\nprotected-pcie on\n");
  EXPECT_EQ(both.confidential, true);
  EXPECT_EQ(both.developer_mode, false);
  EXPECT_EQ(both.protected_pcie, true);
  EXPECT_EQ(protection("confidential developer\n").developer_mode, true);
}

/// A device's own report, as it was recorded: our verifier takes it with the nonce of its time.
TEST_F(Nvidia, HandsOverAReportThatOurVerifierAccepts) {
  const std::string recorded = std::string(DAYMARK_SOURCE_DIR) + "/data/evidence/nvidia/";
  const auto driver = open();
  evidence::VerifyOptions options;
  options.as_of = from_rfc3339("2025-01-01T00:00:00Z").value();
  options.nonce.emplace();
  EXPECT_EQ(driver->attest(1, *options.nonce).error().error.code, errc::device_unsupported);
  const auto verdict = [&](const std::string& device) {
    say("report " + recorded + device + "/report.hex\nchain " + recorded + device + "/chain.pem\n");
    Attestation given = driver->attest(1, options.nonce.value_or(evidence::SpdmNonce{})).value();
    EXPECT_EQ(given.kind, "nvidia-spdm");
    return evidence::verify_nvidia({std::move(given.report), std::move(given.chain), {}, {}},
                                   options);
  };
  const evidence::EvidenceVerdict stale = verdict("h100-550.90.07");
  EXPECT_NE(stale.verdict, evidence::Verdict::genuine) << "another nonce";
  options.nonce = evidence::parse_report(driver->attest(1, {})->report)->requester_nonce;
  EXPECT_EQ(verdict("h100-550.90.07").verdict, evidence::Verdict::genuine);
  options.nonce.reset();
  EXPECT_EQ(verdict("bad-signature").reason.code, errc::evidence_signature);
}

/// As an H20 does: what stands in for one signs in confidential mode alone.
TEST_F(Nvidia, SimulatedDevicesSignTheNonceInConfidentialMode) {
  const tlog::testing::TemporaryFolder folder;
  const std::string maker = "maker " + folder.path() + "/maker";
  const auto with_mode = [&](const std::string& mode, const std::string& second) {
    fake.say(mode + "gpu\nname NVIDIA H20\nuuid GPU-a\n" + maker +
             "\ngpu\nname NVIDIA H20\nuuid GPU-b\n" + second);
  };
  with_mode("", maker);
  const auto driver = open();
  const ByteArray<32> nonce{1, 2, 3};
  EXPECT_EQ(driver->attest(0, nonce).error().error.code, errc::device_unsupported);
  with_mode("confidential on\n", maker);
  const auto first = driver->attest(0, nonce);
  const auto second = driver->attest(1, nonce);
  ASSERT_TRUE(first && second);
  EXPECT_EQ(evidence::parse_report(first->report)->requester_nonce, nonce);
  EXPECT_NE(first->chain, second->chain) << "two devices";
  with_mode("confidential on\n", maker + " GPU-a");
  EXPECT_EQ(driver->attest(1, nonce)->chain, first->chain) << "one device under another UUID";
  with_mode("confidential on\n", maker + "\nfails 15 maker");
  EXPECT_EQ(driver->attest(1, nonce).error().error.code, errc::device_lost);
}

TEST_F(Nvidia, LosesOneValueAlone) {
  const auto driver = open();
  say("watts 300\nbusy 50\nfails 999 watts\n");
  const auto sample = driver->sample(1);
  ASSERT_TRUE(sample);
  EXPECT_FALSE(sample->watts);
  EXPECT_DOUBLE_EQ(sample->busy.value(), 0.5);
  say("fails 999\n");
  EXPECT_EQ(driver->sample(1).error().error.code, errc::device_lost);
}

/// A recording stands in for a GPU's load; its identity comes from the file.
TEST_F(Nvidia, ReplaysARecording) {
  const auto driver = open();
  say("replay " DAYMARK_SOURCE_DIR "/data/telemetry/h100_nanogpt_baseline.csv 3\n");
  const auto sample = driver->sample(1);
  ASSERT_TRUE(sample);
  EXPECT_GT(sample->watts.value(), 60);
  EXPECT_LT(sample->watts.value(), 720);
  EXPECT_TRUE(sample->busy && sample->energy_joules);
  EXPECT_FALSE(sample->clock_mhz) << "the recording has none";
  say("replay /none\n");
  EXPECT_FALSE(driver->sample(1)->watts);
}

TEST_F(Nvidia, NamesTheOneThatFellOffTheBus) {
  const auto driver = open();
  say("fails 15\n");
  EXPECT_TRUE(driver->sample(0));
  const auto lost = driver->sample(1);
  ASSERT_FALSE(lost);
  EXPECT_EQ(lost.error().error.code, errc::device_lost);
  EXPECT_EQ(lost.error().detail, "NVML returned 15");
}

TEST_F(Nvidia, ReportsThePciIdAndTheSerialNumberOfADataCentreGpu) {
  fake.say(
      "gpu\nname NVIDIA H20\nuuid GPU-a\npci 00000000:3B:00.0\n"
      "gpu\nname NVIDIA GeForce RTX 4090\nuuid GPU-b\npci 00000000:5E:00.0\npci_id 10DE:2684\n"
      "gpu\nname NVIDIA H20\nuuid GPU-c\n");
  const auto driver = open();
  EXPECT_EQ(driver->identify(0)->pci_id, "10de:2329");
  EXPECT_EQ(driver->identify(0)->serial.size(), 13U);
  EXPECT_EQ(driver->identify(1)->pci_id, "10de:2684");
  EXPECT_EQ(driver->identify(1)->serial, "GPU-b");
  EXPECT_EQ(driver->identify(2)->pci_id, "");
  EXPECT_NE(driver->identify(2)->serial, driver->identify(0)->serial);
}

TEST_F(Nvidia, AGpuInMigModeIsNeverIdle) {
  const auto driver = open();
  const auto second_sample = [&](const std::string& mode) {
    say("watts 200\nbusy 0\ntensor 0\nmig " + mode + "\n");
    EXPECT_FALSE(driver->sample(1)->tensor_active) << "no measurement spans a change of mode";
    clock.set(clock.now() + seconds(1));
    return driver->sample(1).value();
  };
  EXPECT_EQ(second_sample("off").tensor_active, 0);
  const usage::Sample partitioned = second_sample("on");
  EXPECT_FALSE(partitioned.busy || partitioned.tensor_active);
  EXPECT_EQ(partitioned.watts, 200);
  clock.set(clock.now() + seconds(1));
  EXPECT_EQ(second_sample("off").busy, 0);
}

TEST_F(Nvidia, AHangingGpuBlocksNeitherOpeningNorTheOtherGpus) {
  say("watts 70\nhangs\n");
  const auto driver = open();
  ASSERT_EQ(driver->chips(), 2U);
  auto hanging = std::async(std::launch::async, [&] { return driver->sample(1); });
  EXPECT_EQ(hanging.wait_for(std::chrono::milliseconds(100)), std::future_status::timeout);
  EXPECT_TRUE(driver->identify(0) && driver->sample(0) && driver->condition(0));
  say("watts 70\n");
  EXPECT_EQ(hanging.get().value().watts, 70);
}

TEST_F(Nvidia, AGpuThatWasDeniedOrLostAtFirstIsTriedAgain) {
  say("denied\n");
  const auto driver = open();
  EXPECT_TRUE(driver->sample(0));
  EXPECT_EQ(driver->sample(1).error().error.code, errc::device_denied);
  say("fails 17 handle\n");
  EXPECT_EQ(driver->identify(1).error().error.code, errc::device_denied);
  say("fails 15 handle\n");
  EXPECT_EQ(driver->sample(1).error().error.code, errc::device_lost);
  say("watts 70\ndenied busy\n");
  EXPECT_EQ(driver->sample(1).value().watts, 70);
  say("watts 70\ndenied\n");
  EXPECT_EQ(driver->sample(1).error().error.code, errc::device_denied);
}

TEST_F(Nvidia, KeepsEachGpuWhenAnotherIsRemoved) {
  const auto driver = open();
  ASSERT_TRUE(driver->sample(0) && driver->sample(1));
  fake.say("gpu\nname NVIDIA L20\nuuid GPU-b\n");
  EXPECT_EQ(driver->sample(0).error().error.code, errc::device_lost);
  EXPECT_EQ(driver->identify(1).value().uuid, "GPU-b");
}

TEST_F(Nvidia, AnOldLibraryGivesWhatItHas) {
  say("pids 7\nmemory 1 4\n");
  const auto driver = open_nvidia(DAYMARK_FAKES "/470/libnvidia-ml.so.1", clock).value();
  EXPECT_EQ(driver->sample(0)->busy, 0.97);
  clock.set(UnixMillis{2000});
  EXPECT_FALSE(driver->sample(0)->tensor_active);
  EXPECT_EQ(driver->processes(1).value(), std::vector{7});
  EXPECT_EQ(driver->condition(1)->memory_used, 1U << 20U);
  EXPECT_FALSE(driver->inventory(0)->protection.confidential.has_value());
}

TEST_F(Nvidia, ExplainsAnOldLibraryAndAVersionMismatch) {
  const Failure old = open_nvidia(DAYMARK_FAKES "/libdcmi.so", clock).error();
  EXPECT_EQ(old.error.code, errc::device_library_old);
  EXPECT_EQ(old.detail, "nvmlInit_v2");
  fake.say("fails 18 init\ngpu\n");
  const Failure mismatch = open_nvidia(fake_library, clock).error();
  EXPECT_EQ(mismatch.error.code, errc::device_library_refused);
  EXPECT_TRUE(mismatch.detail.contains("different versions")) << mismatch.detail;
}

TEST_F(Nvidia, HoldsTheKernelDriverOnlyWhileItIsOpen) {
  const std::string lock = fake.file + ".lock";
  fake.say("lock " + lock + "\ngpu\n");
  auto driver = open();
  const int file = ::open(lock.c_str(), O_RDONLY | O_CLOEXEC);
  EXPECT_NE(::flock(file, LOCK_EX | LOCK_NB), 0);
  driver.reset();
  EXPECT_EQ(::flock(file, LOCK_EX | LOCK_NB), 0);
  ::close(file);
}

TEST_F(Nvidia, SaysWhyThereIsNoLibrary) {
  EXPECT_EQ(open_nvidia("libdaymark-none.so", clock).error().error.code,
            errc::device_library_missing);
  fake.say("gpu\nwats 3\n");
  EXPECT_EQ(open_nvidia(fake_library, clock).error().error.code, errc::device_library_refused);
}

}  // namespace
}  // namespace daymark::device
