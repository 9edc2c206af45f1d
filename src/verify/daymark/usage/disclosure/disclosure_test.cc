#include "daymark/usage/disclosure/disclosure.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/base/time.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure_choice.h"

namespace daymark::usage {
namespace {

const crypto::SecretKey chip_secret{{1, 2, 3}};

std::vector<Byte> attestation_of(const ledger::Head& head) {
  governor::Attestation claims;
  const ByteArray<8> nonce{};
  claims.nonce = nonce;
  claims.chip = crypto::ed25519_public(chip_secret);
  claims.ledger = head;
  claims.level = Level::host_signed;
  ByteArray<governor::document_size_max> room{};
  const auto payload = governor::write_attestation(claims, room);
  EXPECT_TRUE(payload);
  return cbor::sign1(*payload, governor::attestation_purpose, chip_secret);
}

/// `count` records of an hour each from the last hours of November on; job 1, then none, in turn.
AttestedRecords chip_of(std::size_t count) {
  AttestedRecords out{{"gpu0", {}, {}}, crypto::ed25519_public(chip_secret), {}};
  ledger::SumTree tree(ledger::Peak{{1000}});
  UnixMillis time = from_rfc3339("2026-11-30T20:00:00Z").value();
  for (std::size_t i = 0; i < count; ++i) {
    ledger::UsageRecord record;
    record.chip = crypto::chip_id(out.key);
    record.start = time;
    record.end = time = time + hours(1);
    record.use = {{i}, {i + 1}, {36'000}, {3'600'000}};
    record.job.bytes[0] = i % 2 == 0 ? 1 : 0;
    record.salt[0] = static_cast<Byte>(i);
    EXPECT_TRUE(tree.append(record));
    out.chip.records.push_back(record);
  }
  out.chip.ledger = tree.head();
  out.attestation = attestation_of(out.chip.ledger);
  return out;
}

std::vector<Byte> print(const ShownRecords& shown, const std::string& month = {},
                        const JobLabels& labels = {}) {
  return print_usage_proof(std::span(&shown, 1), month, labels).value();
}

TEST(Disclosure, AnyChoiceOfAnyLedgerIsProven) {
  for (std::size_t size = 0; size <= 9; ++size) {
    const AttestedRecords chip = chip_of(size);
    for (std::size_t chosen = 0; chosen < std::size_t{1} << size; ++chosen) {
      ShownRecords shown{&chip, {}};
      std::vector<ledger::UsageRecord> wanted;
      for (std::size_t i = 0; i < size; ++i) {
        if ((chosen >> i & 1U) == 0) continue;
        shown.places.push_back(i);
        wanted.push_back(chip.chip.records[i]);
      }
      const auto proof = verify_usage_proof(print(shown));
      ASSERT_TRUE(proof) << size << " " << chosen;
      EXPECT_EQ(proof->chips[0].chip.records, wanted);
      EXPECT_EQ(proof->chips[0].is_complete({}), wanted.size() == size);
    }
  }
}

TEST(Disclosure, NoChangedByteIsTaken) {
  const AttestedRecords chip = chip_of(5);
  const std::vector<Byte> file = print({&chip, {1, 2}}, "2026-12");
  const std::string month = "2026-12";
  for (std::size_t at = 0; at < file.size(); ++at) {
    std::vector<Byte> changed = file;
    changed[at] ^= 1;
    const auto proof = verify_usage_proof(changed);
    // Name of the chip and choice of the month are the sender's.
    const bool is_free = proof && (proof->chips[0].chip.name != "gpu0" || proof->month != month);
    EXPECT_TRUE(!proof || is_free) << at;
  }
  for (std::size_t size = 0; size < file.size(); ++size)
    EXPECT_FALSE(verify_usage_proof(ByteView(file).first(size))) << size;
}

TEST(Disclosure, AHiddenRecordTellsItsSumsAlone) {
  const AttestedRecords chip = chip_of(6);
  const std::vector<Byte> file = print({&chip, {5}});
  for (std::size_t i = 0; i < 5; ++i) {
    ByteArray<ledger::record_size_max> room{};
    const ByteView hidden = ledger::encode(chip.chip.records[i], room).value();
    EXPECT_TRUE(std::ranges::search(file, hidden).empty()) << i;
  }
}

TEST(Disclosure, AWholeMonthIsKnownToBeWhole) {
  const AttestedRecords chip = chip_of(24 * 33);
  const auto december = month_named("2026-12");
  const auto whole = verify_usage_proof(print(choose_whole_month(chip, december), "2026-12"));
  ASSERT_TRUE(whole);
  EXPECT_TRUE(whole->chips[0].is_complete(december));
  EXPECT_FALSE(whole->chips[0].is_complete(month_named("2026-11")));
  const Statement lines = state_proof(*whole, {.month = "2026-12"}).value();
  EXPECT_TRUE(lines.is_proven());
  EXPECT_EQ(lines.lines[0].records, 24U * 31);
  EXPECT_EQ(lines.total, state_usage({{chip.chip}}, {.month = "2026-12"}).value().total);

  ShownRecords lacking = choose_whole_month(chip, december);
  lacking.places.erase(lacking.places.begin() + 100);
  const auto less = verify_usage_proof(print(lacking, "2026-12"));
  EXPECT_FALSE(less->chips[0].is_complete(december));
  EXPECT_FALSE(state_proof(*less, {.month = "2026-12"}).value().is_proven());
}

TEST(Disclosure, RecordsThatWereNotCountedAreNotPrinted) {
  AttestedRecords chip = chip_of(4);
  chip.chip.records[2].use.joules.value += 1;
  const ShownRecords shown{&chip, {2}};
  EXPECT_EQ(print_usage_proof(std::span(&shown, 1), "", {}).error().code, errc::ledger_not_counted);
}

TEST(Disclosure, ChoosesByJobMonthAndNumber) {
  const AttestedRecords chip = chip_of(8);
  const JobLabels labels{{JobId{{1}}, {{}, "slurm:7+container:5c", "ada", "", ""}}};
  const auto places = [&](const RecordChoice& choice) {
    return choose_records(chip, choice, labels).places;
  };
  using Places = std::vector<std::size_t>;
  const auto december = month_named("2026-12");
  EXPECT_EQ(places({"", "slurm:7", {}, {}}), (Places{0, 2, 4, 6}));
  EXPECT_EQ(places({"", "slurm:7", december, {}}), (Places{4, 6}));
  EXPECT_EQ(places({"", "", {}, {3, 6, 99}}), (Places{3, 6}));
  EXPECT_EQ(places({"", "01000000000000000000000000000000", {}, {}}).size(), 4U);
  EXPECT_TRUE(places({"", "slurm:", {}, {}}).empty());
  EXPECT_TRUE(places({"gpu1", "", {}, {}}).empty());
}

TEST(Disclosure, ALabelTellsWhatWasAskedForAndFitsItsJob) {
  AttestedRecords chip = chip_of(0);
  const JobLabel label{{9}, "slurm:7", "ada", "physics", "gpu"};
  ledger::UsageRecord record = chip_of(1).chip.records[0];
  record.job = job_id(label);
  ledger::SumTree tree(ledger::Peak{{1000}});
  ASSERT_TRUE(tree.append(record));
  chip.chip = {"gpu0", {record}, tree.head()};
  chip.attestation = attestation_of(tree.head());
  const ShownRecords shown{&chip, {0}};
  const JobLabels all{{record.job, label}};

  const JobLabels users = labels_shown(std::span(&shown, 1), {.month = {}, .by_user = true}, all);
  EXPECT_EQ(users.at(record.job).user, "ada");
  EXPECT_EQ(users.at(record.job).name, "");
  EXPECT_TRUE(labels_shown(std::span(&shown, 1), {.month = "2025-01"}, all).empty());
  EXPECT_EQ(verify_usage_proof(print(shown, "", users))->labels.size(), 1U);

  const JobLabels named = labels_shown(std::span(&shown, 1), {.by_job = true, .month = {}}, all);
  EXPECT_EQ(verify_usage_proof(print(shown, "", named))->labels.at(record.job).name, "slurm:7");
  JobLabels wrong = named;
  wrong.at(record.job).name = "slurm:8";
  EXPECT_EQ(verify_usage_proof(print(shown, "", wrong)).error().code, errc::usage_proof_form);
}

}  // namespace
}  // namespace daymark::usage
