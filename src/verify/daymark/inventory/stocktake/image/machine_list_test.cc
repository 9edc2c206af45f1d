#include "daymark/inventory/stocktake/image/machine_list.h"

#include <bit>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/models.h"
#include "daymark/inventory/stocktake/new_stocktake.h"

namespace daymark::stocktake {
namespace {

/// "{0}" and "{1}" stand for two keys.
Outcome<InventoryList> machines_in(std::string_view table) {
  return parse_machine_list(
      fmt::format(fmt::runtime(table), std::string(64, 'a'), std::string(64, 'B')), "list.csv", {});
}

InventoryList ten_machines() {
  std::string table = "Server serial,GPU count,Endorsement key\n";
  for (int i = 1; i <= 10; ++i)
    table += fmt::format("SRV10{0},8,{0:064x}\n", i);
  return machines_in(table).value();
}

TEST(MachineList, ReadsServersAndSingleGpus) {
  for (const char* const table :
       {"Server serial,GPU count,Endorsement key,PCR 2\nSRV101,2,{0},{1}\nSRV102,1,{1},\n",
        "Host;GPUs;TPM_EK;pcr2;Inspection date\nSRV101;2;sha256:{0};0x{1};2026-01-02\n"
        "SRV102;1;{1};-;2026-03-04\n",
        "GPU serial,Server serial,EK,PCR-2\n1650000000001,SRV101,{0},\n1650000000002,SRV101,,{1}\n"
        "1650000000003,SRV102,{1},\n"}) {
    const auto list = machines_in(table);
    ASSERT_TRUE(list) << table << describe(list.error());
    std::string read;
    for (const ListedMachine& one : list->machines->drawn) {
      read += fmt::format("{} {} {:.2} {:.2}; ", one.name, one.rows.size(),
                          to_hex(one.endorsement_key), to_hex(one.firmware[2]));
    }
    EXPECT_EQ(read, "SRV101 2 aa bb; SRV102 1 bb 00; ") << table;
  }
}

TEST(MachineList, KeepsAServerThatHasOnlyAKey) {
  const auto list = machines_in("Server serial,GPU count,EK\nSRV101,8,{0}\n,8,{1}\n").value();
  EXPECT_EQ(list.accelerators.size(), 16U);
  EXPECT_EQ(list.machines->drawn.back().name, "tpm-bbbbbbbbbbbbbbbb");
}

TEST(MachineList, NamesTheLineOfAMistake) {
  for (const auto& [row, code] : {std::pair{"SRV102,8,", errc::image_list_key},
                                  {"SRV102,8,{1}0", errc::image_list_value},
                                  {"SRV102,8,{0}", errc::image_list_conflict}}) {
    const auto list = machines_in(std::string("Server serial,GPU count,EK\nSRV101,8,{0}\n") + row);
    ASSERT_FALSE(list) << row;
    EXPECT_EQ(list.error().error.code, code);
    EXPECT_TRUE(list.error().detail.starts_with("line 3"));
  }
}

TEST(MachineList, IsFixedByTheChallenge) {
  crypto::SeededRandom random(1);
  Challenge challenge;
  challenge.until = {1};
  challenge.image = std::make_shared<const ImageRequirement>();
  const NewStocktake created = create_stocktake(challenge, ten_machines(), random).value();
  challenge = parse_challenge(created.challenge_file).value();
  ExpectedList list = parse_expected(created.list_file).value();
  EXPECT_TRUE(check_list(challenge, list));
  MachineList changed = *list.machines;
  changed.drawn.back().endorsement_key[0] ^= 1U;
  list.machines = std::make_shared<const MachineList>(changed);
  EXPECT_FALSE(check_list(challenge, list));
  list.machines.reset();
  EXPECT_FALSE(check_list(challenge, list));
}

TEST(MachineSample, DrawsEachMachineEquallyOften) {
  crypto::SeededRandom random(2);
  const InventoryList all = ten_machines();
  std::map<std::string, int> draws;
  for (int i = 0; i < 1000; ++i) {
    InventoryList sample = all;
    draw_machines(3, random, sample);
    ASSERT_EQ(sample.accelerators.size(), 24U);
    for (const ListedMachine& one : sample.machines->drawn)
      ++draws[one.name];
  }
  EXPECT_EQ(draws.size(), 10U);
  for (const auto& [name, count] : draws)
    EXPECT_NEAR(count, 300, 60) << name;
}

/// Tries every sample from 12 machines, of which the first ones are diverted.
bool reveals_often_enough(int drawn, std::size_t diverted) {
  int samples = 0;
  int revealing = 0;
  for (unsigned sample = 0; sample < 1U << 12U; ++sample) {
    if (std::popcount(sample) != drawn) continue;
    ++samples;
    if (sample % (1U << diverted) != 0) ++revealing;
  }
  return 100 * revealing >= 95 * samples;
}

TEST(MachineSample, StatesTheSmallestDiversionThatItReveals) {
  for (int drawn = 1; drawn <= 12; ++drawn) {
    const std::size_t stated =
        detectable_diversion({{}, true, static_cast<std::size_t>(drawn), 12});
    EXPECT_TRUE(reveals_often_enough(drawn, stated)) << drawn;
    EXPECT_FALSE(reveals_often_enough(drawn, stated - 1)) << drawn;
  }
}

TEST(PciModels, AreComparedWithTheListedModel) {
  EXPECT_EQ(model_of_pci_id("10de:20b5"), "NVIDIA A100 80GB");
  EXPECT_FALSE(is_other_model("H20", model_of_pci_id("10de:2329")));
  EXPECT_TRUE(is_other_model("H20", model_of_pci_id("10de:128b")));
}

}  // namespace
}  // namespace daymark::stocktake
