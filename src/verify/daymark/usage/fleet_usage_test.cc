#include "daymark/usage/fleet_usage.h"

#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/base/time.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure_choice.h"

namespace daymark::usage {
namespace {

const JobLabel training_label = bind_label({{}, "run-1", "user1", "physics", "", "train.py"}, {7});
const StatementOptions every_label{false, false, true, {}, true, true, true, true};
const StatementOptions program_and_user{false, false, false, {}, true, false, false, true};

/// GPU `number`, which worked for training_label for `count` hours in December.
AttestedRecords fleet_gpu_records(Byte number, std::size_t count) {
  const crypto::SecretKey secret{{number}};
  AttestedRecords out{{"gpu0", {}, {}}, crypto::ed25519_public(secret), {}};
  ledger::SumTree tree(ledger::Peak{{1000}});
  UnixMillis time = from_rfc3339("2026-12-01T00:00:00Z").value();
  while (out.chip.records.size() < count) {
    ledger::UsageRecord& record = out.chip.records.emplace_back();
    record.chip = crypto::chip_id(out.key);
    record.start = time;
    record.end = time = time + hours(1);
    record.use = {{1}, {2}, {100}, {3'600'000}};
    record.job = job_id(training_label);
    EXPECT_TRUE(tree.append(record));
  }
  governor::Attestation claims;
  const ByteArray<8> nonce{};
  claims.nonce = nonce;
  claims.chip = out.key;
  claims.ledger = out.chip.ledger = tree.head();
  ByteArray<governor::document_size_max> room{};
  out.attestation = cbor::sign1(governor::write_attestation(claims, room).value(),
                                governor::attestation_purpose, secret);
  return out;
}

std::vector<Byte> host_proof(Byte number, std::size_t count, const JobLabel& label = training_label,
                             const std::string& month = {}) {
  const AttestedRecords records = fleet_gpu_records(number, count);
  const std::array shown{choose_whole_month(records, month_named(month))};
  return print_usage_proof(shown, month, {{job_id(training_label), label}}).value();
}

ChipId fleet_gpu_id(Byte number) {
  return crypto::chip_id(fleet_gpu_records(number, 0).key);
}

FleetUsage two_hosts(const std::string& month = {}) {
  return {{{fleet_gpu_id(1), "a", "a/gpu0"}, {fleet_gpu_id(2), "b", "b/gpu0", true}}, month};
}

TEST(FleetUsage, AddsUpHostsAndListsThoseWithoutAProof) {
  FleetUsage fleet = two_hosts();
  ASSERT_TRUE(fleet.add("a.proof", host_proof(1, 2)));
  EXPECT_FALSE(fleet.is_complete());
  EXPECT_FALSE(fleet.is_simulated());
  const auto json = nlohmann::json::parse(to_json(fleet, fleet.statement({}).value()));
  EXPECT_EQ(json["missing"][0]["chip"], "b/gpu0");
  EXPECT_EQ(json["chips"][0]["proof"], "a.proof");
  EXPECT_EQ(json["proven"], false);

  ASSERT_TRUE(fleet.add("b.proof", host_proof(2, 3)));
  EXPECT_TRUE(fleet.is_complete());
  EXPECT_TRUE(fleet.is_simulated());
  const Statement statement = fleet.statement(program_and_user).value();
  ASSERT_EQ(statement.lines.size(), 1U);
  EXPECT_EQ(statement.lines[0].program, "train.py");
  EXPECT_EQ(statement.lines[0].user, "user1");
  EXPECT_EQ(statement.lines[0].use.joules.value, 500U);
  EXPECT_EQ(fleet.labels(), (SignedLabels{{job_id(training_label), true}}));
  EXPECT_TRUE(to_csv(statement, std::vector<std::string>{"x"})
                  .ends_with(",user1,,,train.py,\r\n,,,,,,,,,,,,x\r\n"));
}

TEST(FleetUsage, CountsAGpuOnceFromItsLatestProofAndNeverAnotherFleetsGpu) {
  FleetUsage fleet = two_hosts();
  for (const std::size_t count : {2U, 4U, 4U, 3U})
    ASSERT_TRUE(fleet.add("a.proof", host_proof(1, count)));
  ASSERT_TRUE(fleet.add("other.proof", host_proof(9, 5)));
  EXPECT_EQ(fleet.statement({})->total.joules.value, 400U);
  EXPECT_EQ(fleet.usage_of(fleet_gpu_id(1))->proof, 1U);
  EXPECT_TRUE(fleet.counted_from(2).empty());
  EXPECT_EQ(fleet.proofs()[4].others, std::vector{fleet_gpu_id(9)});
}

TEST(FleetUsage, AProofThatHidesRecordsIsNotComplete) {
  FleetUsage fleet({{fleet_gpu_id(1), "a", "a/gpu0"}, {fleet_gpu_id(2), "b", "old", false, true}},
                   "");
  const AttestedRecords records = fleet_gpu_records(1, 4);
  const std::array shown{ShownRecords{&records, {0, 1, 2}}};
  ASSERT_TRUE(fleet.add("part", print_usage_proof(shown, "", {}).value()));
  EXPECT_FALSE(fleet.is_complete());
  ASSERT_TRUE(fleet.add("whole", host_proof(1, 4)));
  EXPECT_FALSE(fleet.is_complete()) << "retiring a GPU hides nothing";
  ASSERT_TRUE(fleet.add("retired", host_proof(2, 1)));
  EXPECT_TRUE(fleet.is_complete());
}

TEST(FleetUsage, ProofsOfDifferentPeriodsNeedAMonth) {
  const std::vector<Byte> december = host_proof(2, 1, training_label, "2026-12");
  FleetUsage fleet = two_hosts();
  ASSERT_TRUE(fleet.add("a", host_proof(1, 1)));
  EXPECT_EQ(fleet.add("b", december).error().error.code, errc::usage_wrong);
  FleetUsage chosen = two_hosts("2026-12");
  ASSERT_TRUE(chosen.add("a", host_proof(1, 1)) && chosen.add("b", december));
  EXPECT_EQ(chosen.statement({})->total.joules.value, 200U);
}

TEST(FleetUsage, AChangedLabelIsRefusedOrReportedAsUnsigned) {
  for (const std::string text : {"user1", "physics", "train.py"}) {
    std::vector<Byte> file = host_proof(1, 1);
    *std::ranges::search(file, bytes_of(text)).begin() = 'X';
    FleetUsage fleet = two_hosts();
    ASSERT_TRUE(fleet.add("changed", file));
    EXPECT_TRUE(fleet.has_refused_proof()) << text;
    EXPECT_EQ(fleet.statement({})->total.joules.value, 0U);
  }
  JobLabel changed = training_label;
  changed.user = "user2";
  FleetUsage fleet = two_hosts();
  ASSERT_TRUE(fleet.add("a", host_proof(1, 1, changed)) && fleet.add("b", host_proof(2, 1)));
  EXPECT_EQ(count_unsigned(fleet.labels()), 1U);
  EXPECT_EQ(fleet.statement(program_and_user)->lines.size(), 2U) << "b's label is its own";
}

TEST(FleetUsage, TheSeedIsDisclosedOnlyWithEveryField) {
  const AttestedRecords records = fleet_gpu_records(1, 1);
  const std::array shown{choose_whole_month(records, {})};
  const JobLabels labels{{job_id(training_label), training_label}};
  EXPECT_TRUE(labels_shown(shown, every_label, labels).begin()->second.seed);
  StatementOptions without_user = every_label;
  without_user.by_user = false;
  EXPECT_FALSE(labels_shown(shown, without_user, labels).begin()->second.seed);
}

TEST(FleetUsage, ParsesTheAuthoritysListAndSurvivesAnyChangeToIt) {
  const std::string list = R"({"items":[{"chip":"000102030405060708090a0b0c0d0e0f","host":"a\u001b",
      "name":"gpu0","model":"simulated H100","released":true},
      {"chip":"ff0102030405060708090a0b0c0d0e0f","host":null,"model":"NVIDIA H20"}]})";
  const std::vector<FleetGpu> gpus = parse_fleet_gpus(list).value();
  EXPECT_EQ(gpus.at(0).name, "a?/gpu0");
  EXPECT_TRUE(gpus[0].is_simulated && gpus[0].is_retired);
  EXPECT_EQ(gpus.at(1).name, "ff0102030405060708090a0b0c0d0e0f");
  EXPECT_FALSE(gpus[1].is_simulated || gpus[1].is_retired);
  for (const char* const wrong :
       {"[]", "7", R"({"items":3})", R"({"items":[3]})", R"({"items":[{}]})"})
    EXPECT_FALSE(parse_fleet_gpus(wrong)) << wrong;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const auto parsed = parse_fleet_gpus(std::string(list).erase(i, 1));
    EXPECT_TRUE(!parsed || parsed->size() == 2) << i;
  }
}

}  // namespace
}  // namespace daymark::usage
