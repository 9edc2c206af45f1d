#include "daymark/inventory/stocktake/answer.h"

#include <algorithm>
#include <functional>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/cbor/errors.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/ranging/receipt.h"

namespace daymark::stocktake {
namespace {

const crypto::SecretKey answer_key{{7}};

std::vector<Byte> drawn_evidence(std::size_t least, std::size_t most) {
  const auto size = *rc::gen::inRange(least, most + 1);
  return *rc::gen::container<std::vector<Byte>>(size, rc::gen::arbitrary<Byte>());
}

HostStatement drawn_statement() {
  HostStatement out;
  out.challenge = *rc::gen::arbitrary<Digest>();
  out.key = crypto::ed25519_public(answer_key);
  out.hall = *rc::gen::element<std::string>("", "north", "机房三");
  out.description = drawn_evidence(1, 500);
  for (int i = *rc::gen::inRange(0, 4); i > 0; --i)
    out.reports.push_back(
        {"GPU-" + std::to_string(i), "nvidia-spdm", drawn_evidence(1, 99), "a\n"});
  if (*rc::gen::arbitrary<bool>()) {
    out.tpm = {drawn_evidence(1, 99), drawn_evidence(1, 99), drawn_evidence(1, 99),
               drawn_evidence(0, 99)};
  }
  return out;
}

bool same_tpm(const std::optional<TpmStatement>& a, const std::optional<TpmStatement>& b) {
  if (!a || !b) return a.has_value() == b.has_value();
  return a->attest == b->attest && a->signature == b->signature && a->key == b->key &&
         a->endorsement == b->endorsement;
}

bool same_report(const SignedReport& a, const SignedReport& b) {
  return a.uuid == b.uuid && a.kind == b.kind && a.report == b.report && a.chain == b.chain;
}

RC_GTEST_PROP(StocktakeAnswer, ReadsWhatItWrote, ()) {
  const HostStatement given = drawn_statement();
  const std::vector<Byte> signed_statement = sign_statement(given, answer_key);
  const std::vector<BeaconReceipt> receipts{
      {{*rc::gen::arbitrary<Digest>()}, drawn_evidence(1, 99)}, {{}, drawn_evidence(1, 99)}};
  const std::vector<Byte> file = print_answer(signed_statement, receipts);
  const auto read = parse_answer(file);
  RC_ASSERT(read.has_value());
  const HostStatement& statement = read->statement;
  RC_ASSERT(statement.challenge == given.challenge && statement.key == given.key);
  RC_ASSERT(statement.hall == given.hall && statement.description == given.description);
  RC_ASSERT(std::ranges::equal(statement.reports, given.reports, same_report));
  RC_ASSERT(same_tpm(statement.tpm, given.tpm));
  RC_ASSERT(read->digest == crypto::sha256(signed_statement));
  RC_ASSERT(std::ranges::equal(read->receipts, receipts,
                               [](const BeaconReceipt& a, const BeaconReceipt& b) {
                                 return a.beacon == b.beacon && a.receipt == b.receipt;
                               }));
  RC_ASSERT(is_answer_file(file));
}

/// A small answer that uses every field.
HostStatement whole_statement() {
  HostStatement out;
  out.challenge = {9};
  out.key = crypto::ed25519_public(answer_key);
  out.hall = "north";
  out.description = {1};
  out.reports = {{"GPU-1", "nvidia-spdm", {2}, "chain"}};
  out.tpm = {{3}, {4}, {5}, {}};
  return out;
}

std::vector<Byte> file_of(const HostStatement& statement,
                          const crypto::SecretKey& key = answer_key) {
  return print_answer(sign_statement(statement, key), {{{}, {6}}});
}

TEST(StocktakeAnswer, TruncatedFileIsRejected) {
  const std::vector<Byte> file = file_of(whole_statement());
  ASSERT_TRUE(parse_answer(file));
  for (std::size_t size = 0; size < file.size(); ++size)
    EXPECT_FALSE(parse_answer(ByteView(file).first(size))) << size;
  std::vector<Byte> longer = file;
  longer.push_back(0);
  EXPECT_FALSE(parse_answer(longer));
  EXPECT_FALSE(parse_answer(std::vector<Byte>(answer_size_max + 1)));
}

TEST(StocktakeAnswer, AnyFlippedBitIsDetected) {
  const std::vector<Byte> signed_statement = sign_statement(whole_statement(), answer_key);
  for (std::size_t bit = 0; bit < signed_statement.size() * 8; ++bit) {
    std::vector<Byte> changed = signed_statement;
    changed[bit / 8] ^= static_cast<Byte>(1U << (bit % 8));
    EXPECT_FALSE(parse_answer(print_answer(changed, {}))) << bit;
  }
}

TEST(StocktakeAnswer, IsSignedByTheKeyThatItNames) {
  const crypto::SecretKey other{{8}};
  const auto foreign = parse_answer(file_of(whole_statement(), other));
  ASSERT_FALSE(foreign);
  EXPECT_EQ(foreign.error().code, errc::cose_signature);
  HostStatement renamed = whole_statement();
  renamed.key = crypto::ed25519_public(other);
  EXPECT_FALSE(parse_answer(file_of(renamed)));
  EXPECT_TRUE(parse_answer(file_of(renamed, other)));
}

TEST(StocktakeAnswer, SignatureForAnotherPurposeIsRejected) {
  const std::vector<Byte> good = sign_statement(whole_statement(), answer_key);
  const auto payload = cbor::parse_sign1(good)->payload;
  EXPECT_EQ(cbor::sign1(payload, "daymark stocktake answer v1", answer_key), good);
  const auto other = cbor::sign1(payload, "daymark stocktake answer v2", answer_key);
  EXPECT_FALSE(parse_answer(print_answer(other, {})));
}

TEST(StocktakeAnswer, EachFieldHasItsBounds) {
  using Change = std::function<void(HostStatement&)>;
  const std::pair<const char*, Change> wrong[] = {
      {"long hall", [](HostStatement& s) { s.hall.assign(65, 'a'); }},
      {"escape in the hall", [](HostStatement& s) { s.hall = "\x1B[2J"; }},
      {"no description", [](HostStatement& s) { s.description.clear(); }},
      {"long description",
       [](HostStatement& s) { s.description.resize(evidence::host_description_max + 1); }},
      {"65 reports", [](HostStatement& s) { s.reports.assign(65, s.reports[0]); }},
      {"empty report", [](HostStatement& s) { s.reports[0].report.clear(); }},
      {"long report", [](HostStatement& s) { s.reports[0].report.resize(evidence_size_max + 1); }},
      {"escape in a UUID", [](HostStatement& s) { s.reports[0].uuid = "\x1B"; }},
      {"line break in a kind", [](HostStatement& s) { s.reports[0].kind = "a\nb"; }},
      {"unsigned TPM", [](HostStatement& s) { s.tpm->signature.clear(); }}};
  for (const auto& [name, change] : wrong) {
    HostStatement one = whole_statement();
    change(one);
    EXPECT_FALSE(parse_answer(file_of(one))) << name;
  }
}

TEST(StocktakeAnswer, ReceiptsHaveTheirBounds) {
  const std::vector<Byte> statement = sign_statement(whole_statement(), answer_key);
  const auto takes = [&](std::size_t count, std::size_t size) {
    const BeaconReceipt one{{}, std::vector<Byte>(size)};
    return parse_answer(print_answer(statement, std::vector(count, one))).has_value();
  };
  EXPECT_TRUE(takes(0, 0));
  EXPECT_TRUE(takes(receipts_max, ranging::receipt_size_max));
  EXPECT_FALSE(takes(receipts_max + 1, 1));
  EXPECT_FALSE(takes(1, 0));
  EXPECT_FALSE(takes(1, ranging::receipt_size_max + 1));
}

TEST(StocktakeAnswer, NonceDependsOnChallengeAndKey) {
  const crypto::PublicKey key = crypto::ed25519_public(answer_key);
  const Digest number = number_for({1}, key);
  EXPECT_EQ(number, number_for({1}, key));
  EXPECT_NE(number, number_for({2}, key));
  EXPECT_NE(number, number_for({1}, crypto::ed25519_public({{8}})));
}

}  // namespace
}  // namespace daymark::stocktake
