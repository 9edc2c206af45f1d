// Usage proofs in a dossier.
#include <gtest/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/errors.h"
#include "daymark/governor/documents.h"
#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::dossier {
namespace {

using testing::dossier_of;
using testing::FolderInMemory;
using testing::line_in;

const crypto::SecretKey chip_secret{{4, 5, 6}};

std::vector<Byte> attestation_of(const ledger::Head& head) {
  governor::Attestation claims;
  const ByteArray<8> nonce{};
  claims.nonce = nonce;
  claims.chip = crypto::ed25519_public(chip_secret);
  claims.ledger = head;
  claims.level = Level::host_signed;
  ByteArray<governor::document_size_max> room{};
  return cbor::sign1(*governor::write_attestation(claims, room), governor::attestation_purpose,
                     chip_secret);
}

/// One hour in each of two months. The records at `places` are disclosed.
std::vector<Byte> proof_of(std::vector<std::size_t> places) {
  usage::AttestedRecords chip{{"gpu0", {}, {}}, crypto::ed25519_public(chip_secret), {}};
  ledger::SumTree tree(ledger::Peak{{1000}});
  for (const char* start : {"2026-11-30T20:00:00Z", "2026-12-02T20:00:00Z"}) {
    ledger::UsageRecord record;
    record.chip = crypto::chip_id(chip.key);
    record.start = *from_rfc3339(start);
    record.end = record.start + hours(1);
    record.use = {{1}, {2}, {36'000}, {3'600'000}};
    EXPECT_TRUE(tree.append(record));
    chip.chip.records.push_back(record);
  }
  chip.chip.ledger = tree.head();
  chip.attestation = attestation_of(chip.chip.ledger);
  const usage::ShownRecords shown{&chip, std::move(places)};
  return usage::print_usage_proof(std::span(&shown, 1), "", {}).value();
}

Line use_in(const std::vector<Byte>& proof, const ExamineOptions& options) {
  FolderInMemory files;
  files.put("december", text_of(proof));
  return line_in(dossier_of(files, options), Proof::usage);
}

TEST(UsageInDossier, HoursAreReportedAtMost) {
  ExamineOptions options = testing::recorded_options();
  const Line strange = use_in(proof_of({0, 1}), options);
  EXPECT_EQ(strange.state, State::declared);
  const ChipId chip = crypto::chip_id(crypto::ed25519_public(chip_secret));
  EXPECT_EQ(strange.grounds[0].finding.by, to_hex(chip.view()));
  options.trust.chips = {chip};
  const Line known = use_in(proof_of({0, 1}), options);
  EXPECT_EQ(known.state, State::declared);
  EXPECT_EQ(known.level, Level::host_signed);
  EXPECT_EQ(known.grounds[0].finding.reason, errc::dossier_hours);
  EXPECT_EQ(known.grounds[0].finding.words[0], "2026-11: 1.0 h, 2026-12: 1.0 h");
  EXPECT_EQ(use_in(proof_of({1}), options).state, State::missing);
  EXPECT_EQ(use_in(proof_of({1}), options).grounds[0].finding.reason, errc::dossier_hours_partly);
}

TEST(UsageInDossier, AChangedRecordIsInvalid) {
  std::vector<Byte> proof = proof_of({0, 1});
  proof.back() ^= 1;
  proof[proof.size() / 2] ^= 1;
  EXPECT_EQ(use_in(proof, testing::recorded_options()).grounds.at(0).finding.bearing,
            Bearing::denies);
}

}  // namespace
}  // namespace daymark::dossier
