#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/inventory/census/inventory.h"

namespace daymark::census {
namespace {

struct HostRow {
  std::string host;
  std::uint32_t count = 1;
  std::string site = {};
  std::string serial = {};
  std::string model = {};
};

List list_of_hosts(ListKind kind, std::initializer_list<HostRow> rows) {
  List out;
  out.kind = kind;
  for (const HostRow& row : rows) {
    Entry& entry = out.entries.emplace_back();
    entry.count = row.count;
    entry.facts[Fact::host] = row.host;
    entry.facts[Fact::site] = row.site;
    entry.facts[Fact::serial] = row.serial;
    entry.facts[Fact::model] = row.model;
  }
  return out;
}

List scheduler_hosts(std::initializer_list<HostRow> rows) {
  return list_of_hosts(ListKind::kubernetes, rows);
}

List table_hosts(std::initializer_list<HostRow> rows) {
  return list_of_hosts(ListKind::sheet, rows);
}

std::string machine_totals_of(const std::vector<List>& lists) {
  const Inventory inventory = join(lists);
  const auto& found = inventory.contradictions;
  return fmt::format("{} on {}{}", count_all(inventory), inventory.machines,
                     found.empty() ? "" : ", " + std::string(found.back().what));
}

/// Also checks that reversing the lists and their rows changes nothing.
std::string machine_totals(std::vector<List> lists) {
  const std::string out = machine_totals_of(lists);
  std::ranges::reverse(lists);
  EXPECT_EQ(machine_totals_of(lists), out);
  for (List& list : lists)
    std::ranges::reverse(list.entries);
  EXPECT_EQ(machine_totals_of(lists), out);
  return out;
}

TEST(Machines, KeepsDifferentLongNamesApart) {
  EXPECT_EQ(machine_totals({scheduler_hosts({{"w3.osl.example", 4}, {"w3.ber.example", 2}})}),
            "6 on 2");
  EXPECT_EQ(machine_totals({scheduler_hosts({{"w3@red", 4}}), scheduler_hosts({{"w3@blue", 4}})}),
            "8 on 2");
  EXPECT_EQ(machine_totals({table_hosts({{"10.1.0.4", 4}, {"10.1.0.5", 4}, {"10", 4}})}),
            "12 on 3");
  EXPECT_EQ(machine_totals({scheduler_hosts({{"w3", 4}, {"w3.osl.example", 4}})}), "8 on 2");
}

TEST(Machines, MatchesAShortNameWithTheOnlyLongOne) {
  EXPECT_EQ(machine_totals({table_hosts({{"W3", 4}}), scheduler_hosts({{"w3.osl.example.", 4}}),
                            scheduler_hosts({{"w3@red", 4}})}),
            "4 on 1");
}

TEST(Machines, ReportsAShortNameThatFitsSeveral) {
  const List both = scheduler_hosts({{"w3.osl.example", 2}, {"w3.ber.example", 2}});
  EXPECT_EQ(machine_totals({both, table_hosts({{"w3", 2}})}), "4 on 2, ambiguous host");
  const List serials = table_hosts({{"w3", 1, "", "Q1"}, {"w3", 1, "", "Q2"}});
  EXPECT_EQ(machine_totals({both, serials}), "4 on 2, ambiguous host");
  // The serials show which machine the short name means.
  const List full = table_hosts({{"w3.osl.example", 1, "", "Q1"}, {"w3.osl.example", 1, "", "Q2"}});
  EXPECT_EQ(machine_totals({both, serials, full}), "4 on 2");
}

TEST(Machines, TellsEqualNamesInTwoSitesApart) {
  EXPECT_EQ(machine_totals({table_hosts({{"w3", 4, "Oslo"}, {"w3", 4, "Bergen"}})}), "8 on 2");
  EXPECT_EQ(machine_totals(
                {table_hosts({{"w3", 1, "Oslo", "Q1"}}), table_hosts({{"w3", 1, "Bergen", "Q2"}})}),
            "2 on 2");
  // Two lists may have different names for one site.
  EXPECT_EQ(machine_totals({table_hosts({{"w3", 4, "Oslo"}}), table_hosts({{"w3", 4, "OSL1"}})}),
            "4 on 1, site");
}

TEST(Machines, CountsSitesByTheirWords) {
  const std::vector<List> lists{table_hosts({{"w1", 0, "Oslo"},
                                             {"w2", 0, "oslo."},
                                             {"w3", 0, "Ｏｓｌｏ。"},
                                             {"w4", 0, "Hall 1-12"},
                                             {"w5", 0, "Hall 11-2"}})};
  EXPECT_EQ(join(lists).sites, 3U);
}

TEST(Machines, IgnoresUnicodeNormalisation) {
  const std::vector<List> lists{table_hosts({{"k\u00F6ln1", 4, "Z\u00FCrich"}}),
                                table_hosts({{"ko\u0308ln1", 4, "Zu\u0308rich"}})};
  EXPECT_EQ(machine_totals(lists), "4 on 1");
  EXPECT_EQ(join(lists).sites, 1U);
}

TEST(Machines, AddsUpTheRowsOfATable) {
  EXPECT_EQ(machine_totals({table_hosts({{"", 8}, {"", 8}, {"", 1}})}), "17 on 0");
  EXPECT_EQ(machine_totals({table_hosts({{"w3", 4, "", "", "L20"}, {"w3", 1, "", "", "T4"}})}),
            "5 on 1");
  EXPECT_EQ(machine_totals({table_hosts({{"w3", 4}, {"w3", 4}})}), "8 on 1, listed twice");
  EXPECT_EQ(machine_totals({scheduler_hosts({{"w3", 4}, {"w3", 4}})}), "4 on 1");
}

TEST(Machines, DoesNotMergeGpusSilentlyByTheirSerials) {
  EXPECT_EQ(machine_totals({table_hosts({{"w3", 1, "", "0"}, {"w3", 1, "", "0000"}})}), "2 on 1");
  const std::vector<List> lists{table_hosts({{"w3", 1, "", "Q1-12"}, {"w3", 1, "", "Q11-2"}})};
  EXPECT_EQ(join(lists).contradictions.at(0).other.value, "Q11-2");
}

}  // namespace
}  // namespace daymark::census
