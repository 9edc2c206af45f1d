#include "daymark/cluster/log_verifier.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/cbor/encode.h"
#include "daymark/cluster/errors.h"
#include "daymark/crypto/random.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/tree.h"

namespace daymark::cluster {
namespace {

constexpr UnixMillis noon{1'796'083'200'000};

/// A mock quota service that can write entries that a real one never would.
class LogVerifierTest : public ::testing::Test {
 protected:
  struct Step {
    Byte job = 0;
    std::uint32_t chips = 0;
    std::uint32_t sum = 0;
    ClusterLimit bound{384};  // NOLINT(readability-redundant-member-init)
  };

  void add(const Step& step) {
    Entry entry;
    entry.job.bytes.front() = step.job;
    entry.name = hide_name(Digest{step.job}, "job " + std::to_string(step.job));
    entry.chips = step.chips;
    entry.sum = step.sum;
    entry.bound = step.bound;
    entry.time = noon + seconds(static_cast<std::int64_t>(record.entries.size()));
    record.entries.push_back(write_entry(entry));
  }

  AllocationDetails& open(Byte job) {
    AllocationDetails opening;
    opening.job.bytes.front() = job;
    opening.salt = Digest{job};
    opening.name = "job " + std::to_string(job);
    return record.openings.emplace_back(std::move(opening));
  }

  /// The signature of GPU `number` for a job and a total.
  static ChipSignature signature(Byte number, Byte job, std::uint32_t sum,
                                 governor::Standing standing = governor::Standing::licensed) {
    const crypto::SecretKey key{{number}};
    governor::Permit permit;
    permit.chip = crypto::chip_id(crypto::ed25519_public(key));
    permit.job.bytes.front() = job;
    permit.world_size = sum;
    permit.standing = standing;
    std::array<Byte, governor::document_size_max> space{};
    const ByteView payload = governor::write_permit(permit, space).value();
    return {crypto::ed25519_public(key), cbor::sign1(payload, governor::permit_purpose, key)};
  }

  void sign_head() {
    tlog::Tree tree;
    for (const std::vector<Byte>& entry : record.entries)
      tree.append(entry);
    const std::string body = tlog::checkpoint_body(signer.name, tree.head());
    record.vkey = tlog::format_vkey(signer, tlog::type_ed25519);
    record.head = tlog::make_note(body, tlog::sign_body(signer, body));
  }

  [[nodiscard]] std::vector<std::string_view> found(const VerifyOptions& options = {}) {
    sign_head();
    const auto out = judge(record, options);
    if (!out) return {entry_of(out.error().code).name};
    std::vector<std::string_view> names;
    for (const Finding& finding : out->findings)
      names.push_back(entry_of(finding.code).name);
    return names;
  }

  using Names = std::vector<std::string_view>;

  Record record;
  tlog::NoteSigner signer{"pods.example", crypto::SecretKey{{9}}};
};

TEST_F(LogVerifierTest, TwoJobsWithinTheLimitAreValid) {
  add({1, 192, 192});
  add({2, 192, 384});
  add({1, 0, 192});
  open(1).signatures = {signature(11, 1, 192), signature(12, 1, 192)};
  open(2).signatures = {signature(13, 2, 384)};
  sign_head();
  const auto out = judge(parse_record(write_record(record)).value(), {.cluster = 384});
  ASSERT_TRUE(out) << entry_of(out.error().code).name;
  EXPECT_TRUE(out->findings.empty());
  EXPECT_EQ(out->most, 384U);
  EXPECT_EQ(out->most_at, noon + seconds(1));
  EXPECT_EQ(out->open_chips, 192U);
  ASSERT_EQ(out->pods.size(), 2U);
  EXPECT_EQ(out->pods[0].signers, 2U);
  EXPECT_EQ(out->pods[0].closed, noon + seconds(2));
  EXPECT_EQ(out->pods[1].name, "job 2");
  const auto json = nlohmann::json::parse(to_json(*out, Language::english));
  EXPECT_EQ(json["most_chips"], 384);
  EXPECT_EQ(json["pods"][1]["closed"], nullptr);
  EXPECT_NE(to_text(*out, Language::english).find("at most 384"), std::string::npos);
}

TEST_F(LogVerifierTest, OneChipTooManyIsFound) {
  add({1, 384, 384});
  EXPECT_EQ(found(), Names{});
  add({2, 1, 385});
  EXPECT_EQ(found(), Names{"pod_exceeded"});
}

TEST_F(LogVerifierTest, KnownLimitOverridesTheHostsReport) {
  add({1, 500, 500, {1000}});
  EXPECT_EQ(found(), Names{});
  EXPECT_EQ(found({.cluster = 384}), Names{"pod_exceeded"});
}

TEST_F(LogVerifierTest, ObservingChipsAreNoted) {
  add({1, 500, 500, {384, true}});
  EXPECT_EQ(found(), Names{});
  EXPECT_EQ(judge(record)->noted, 1U);
  EXPECT_EQ(found({.cluster = 384}), Names{"pod_exceeded"});
}

TEST_F(LogVerifierTest, SumThatDoesNotFollowIsFound) {
  add({1, 300, 300});
  add({2, 300, 300});
  EXPECT_EQ(found(), (Names{"pod_wrong_sum", "pod_exceeded"}));
}

TEST_F(LogVerifierTest, SignaturesAreOfThisJobAndSum) {
  add({1, 2, 2});
  add({2, 2, 4});
  open(1);
  open(2).signatures = {signature(11, 2, 4), signature(12, 2, 4)};
  EXPECT_EQ(found(), Names{});
  record.openings[1].signatures = {signature(11, 1, 4)};
  EXPECT_EQ(found(), Names{"pod_permit"});
  record.openings[1].signatures = {signature(11, 2, 3)};
  EXPECT_EQ(found(), Names{"pod_permit"});
  record.openings[1].signatures = {signature(11, 2, 4), signature(12, 2, 4), signature(13, 2, 4)};
  EXPECT_EQ(found(), Names{"pod_full"});
  record.openings[1].signatures = {signature(11, 2, 4), signature(11, 2, 4), signature(12, 2, 4)};
  EXPECT_EQ(found(), Names{}) << "one chip that is named twice counts once";
  record.openings[0].signatures = {signature(12, 1, 2)};
  EXPECT_EQ(found(), Names{"pod_chip_taken"});
  record.openings[0].signatures = {signature(12, 1, 2, governor::Standing::observing)};
  EXPECT_EQ(found(), Names{});
}

TEST_F(LogVerifierTest, ChipMayServeTheNextJob) {
  add({1, 1, 1});
  add({1, 0, 0});
  add({2, 1, 1});
  open(1).signatures = {signature(11, 1, 1)};
  open(2).signatures = {signature(11, 2, 1)};
  EXPECT_EQ(found(), Names{});
}

TEST_F(LogVerifierTest, AlteredLogIsRefused) {
  add({1, 8, 8});
  add({2, 8, 16});
  sign_head();
  Record altered = record;
  altered.entries.pop_back();
  EXPECT_EQ(judge(altered).error().code, errc::pod_tree);
  altered = record;
  std::swap(altered.entries[0], altered.entries[1]);
  EXPECT_EQ(judge(altered).error().code, errc::pod_tree);
  open(1).name = "another job";
  EXPECT_EQ(judge(record).error().code, errc::pod_name);
  EXPECT_FALSE(parse_record(bytes_of("no record")));
}

TEST_F(LogVerifierTest, LogMustBeSignedByTheExpectedKey) {
  add({1, 8, 8});
  sign_head();
  crypto::PublicKey expected = judge(record).value().signer;
  EXPECT_EQ(found({.signer = &expected}), Names{});
  expected.bytes[0] ^= 1U;
  EXPECT_EQ(found({.signer = &expected}), Names{"pod_signer"});
}

TEST_F(LogVerifierTest, RestartedLogDoesNotExtendTheEarlierOne) {
  add({1, 8, 8});
  sign_head();
  const Record before = record;
  add({2, 8, 16});
  EXPECT_EQ(found({.before = &before}), Names{});
  record.entries.clear();
  add({2, 8, 8});
  EXPECT_EQ(found({.before = &before}), Names{"pod_other_log"});
}

}  // namespace
}  // namespace daymark::cluster
