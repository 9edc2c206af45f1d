// A chip's key over boots of its machine: a software TPM that is switched off and on, and whose PCR
// 7 then holds something else, as after an update of dbx or shim.
#include "daymark/tpm/chip_key.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/evidence/tpm/tpm_public.h"
#include "daymark/tpm/port.h"
#include "daymark/tpm/soft_tpm_testing.h"
#include "daymark/tpm/verdict_testing.h"

namespace daymark::tpm {
namespace {

using testing::SoftTpm;
using testing::verdict;

constexpr unsigned policy_pcr = 7;

class ChipKeyTest : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!SoftTpm::missing().empty()) GTEST_SKIP() << SoftTpm::missing();
    folder =
        std::filesystem::temp_directory_path() / ("daymark-chip-key-" + std::to_string(::getpid()));
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    soft = std::make_unique<SoftTpm>();
  }

  void TearDown() override { std::filesystem::remove_all(folder); }

  [[nodiscard]] Outcome<Port> start() { return start(*soft); }

  [[nodiscard]] Outcome<Port> start(const SoftTpm& tpm) {
    return Port::open({tpm.tcti(), folder.string(), default_counter_index}, random);
  }

  /// Which key opens, or why none does.
  [[nodiscard]] std::string chip() {
    const auto port = start();
    return port ? to_hex(port->chip().seed) : std::string(verdict(port));
  }

  /// Boots with `updates` more in PCR 7 than at the first boot.
  void boot(int updates) const {
    soft->restart();
    for (int i = 0; i < updates; ++i)
      soft->extend(policy_pcr);
  }

  [[nodiscard]] std::string path() const { return folder / "chip.tpm"; }

  crypto::SystemRandom random;
  std::filesystem::path folder;
  std::unique_ptr<SoftTpm> soft;
};

TEST_F(ChipKeyTest, AnUpdateThatWasPreparedCostsNothing) {
  const std::string key = chip();
  ASSERT_EQ(key.size(), 64U);
  ASSERT_EQ(verdict(start()->prepare_boot()), "ok");
  EXPECT_EQ(chip(), key);  // started again before the boot
  boot(1);
  EXPECT_EQ(chip(), key);
  boot(1);
  EXPECT_EQ(chip(), key);
  // It is bound to the new state, and no longer to the old one.
  boot(0);
  EXPECT_EQ(chip(), "tpm_unsealed_not");
  boot(2);
  EXPECT_EQ(chip(), "tpm_unsealed_not");
}

TEST_F(ChipKeyTest, ACopyOfThePreparedFileRunsOut) {
  ASSERT_EQ(verdict(start()->prepare_boot()), "ok");
  for (std::uint32_t i = 0; i < grace_resets; ++i)
    boot(0);
  const auto copy = read_file(path()).value();
  boot(1);
  EXPECT_EQ(chip(), "tpm_unsealed_not");
  ASSERT_TRUE(write_file(path(), copy, FileMode::secret));
  EXPECT_EQ(chip(), "tpm_unsealed_not");
  boot(0);
  EXPECT_EQ(chip().size(), 64U);  // to the PCRs it stays sealed
}

TEST_F(ChipKeyTest, ASpareOpensAfterAnUpdateThatNobodyAnnounced) {
  const std::string key = chip();
  const auto spare = start()->spare();
  ASSERT_EQ(verdict(spare), "ok");
  boot(1);
  const auto refused = start();
  ASSERT_EQ(verdict(refused), "tpm_unsealed_not");
  EXPECT_NE(refused.error().detail.find("--recovery-file"), std::string::npos);
  ASSERT_TRUE(write_file(path(), *spare, FileMode::secret));
  const SoftTpm second(SoftTpm::Make::second);
  EXPECT_EQ(verdict(start(second)), "tpm_unsealed_not");
  EXPECT_EQ(chip(), key);
  EXPECT_NE(read_file(path()).value(), *spare);  // sealed to the new state
  boot(0);
  EXPECT_EQ(chip(), "tpm_unsealed_not");
}

TEST_F(ChipKeyTest, NothingIsSealedWithoutABankOfSha256) {
  const SoftTpm narrow(SoftTpm::Make::sha1);
  EXPECT_EQ(verdict(start(narrow)), "tpm_bank_missing");
  EXPECT_FALSE(std::filesystem::exists(path()));
  Tpm tpm = Tpm::open(narrow.tcti()).value();
  EXPECT_EQ(verdict(tpm.read_counter({default_counter_index, {}})), "tpm_counter_missing");
  EXPECT_EQ(verdict(tpm.seal(std::vector<Byte>{1}, sealed_pcrs)), "tpm_bank_missing");
}

/// A file of a chip whose attestation key counts for the lockout, as the first ones were.
class FirstChipKeyTest : public ChipKeyTest {
 protected:
  void write_first(evidence::PcrMask selected) {
    Tpm tpm = Tpm::open(soft->tcti()).value();
    const SealedSecrets secrets{{{7}}, 0};
    ASSERT_EQ(verdict(tpm.define_counter(counter_key(index, secrets.chip))), "ok");
    SealedFile file{tpm.seal(join_secrets(secrets), selected).value(), index};
    file.key.pcrs = sealed_pcrs;
    ASSERT_TRUE(write_file(path(), print_sealed_file(file), FileMode::secret));
  }

  /// TPMA_OBJECT of the key that attests.
  [[nodiscard]] std::uint32_t attributes() {
    const auto identity = start()->identity().value();
    return evidence::parse_tpmt_public(identity.attestation)->attributes;
  }

  static constexpr std::uint32_t index = 0x01500016;
};

TEST_F(FirstChipKeyTest, KeepsItsAttestationKeyAndCounter) {
  write_first(sealed_pcrs);
  EXPECT_EQ(attributes(), 0x00050072U);
  ASSERT_EQ(verdict(start()->prepare_boot()), "ok");
  boot(1);
  EXPECT_EQ(attributes(), 0x00050072U);
  EXPECT_EQ(start()->identity()->index, index);
  std::filesystem::remove(path());
  EXPECT_EQ(attributes(), 0x00050472U);
  EXPECT_EQ(start()->identity()->index, default_counter_index);
}

TEST_F(FirstChipKeyTest, WhatWasSealedToNothingIsSealedToTheBootState) {
  write_first(0);
  const std::string key = chip();
  ASSERT_EQ(key.size(), 64U);
  boot(1);
  EXPECT_EQ(chip(), "tpm_unsealed_not");
  boot(0);
  EXPECT_EQ(chip(), key);
}

}  // namespace
}  // namespace daymark::tpm
