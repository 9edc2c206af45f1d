#include "daymark/evidence/ascend/verify_quote.h"

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/evidence/ascend/errors.h"
#include "daymark/evidence/ascend/parse_quote.h"
#include "daymark/evidence/errors.h"

namespace daymark::evidence {
namespace {

class AscendQuoteTest : public ::testing::Test {
 protected:
  AscendQuoteTest() { options.nonce.emplace().fill(0x5A); }

  static std::string load(const std::string& name) {
    return read_text(DAYMARK_SOURCE_DIR "/tests/vectors/ascend/" + name).value();
  }

  static std::string flipped(std::string bytes, std::size_t at) {
    bytes.at(at) ^= 1;
    return bytes;
  }

  CheckedAscendQuote check(const std::string& report, const std::string& chain = "") const {
    return check_ascend_quote(bytes_of(report), chain, options);
  }

  void expect(const std::string& report, Verdict verdict, Errc reason) const {
    const CheckedAscendQuote checked = check(report, certificate);
    EXPECT_EQ(checked.verdict.verdict, verdict);
    EXPECT_EQ(checked.verdict.reason.code, reason);
    EXPECT_EQ(checked.basis.strength(),
              verdict == Verdict::genuine ? Strength::proved : Strength::not_shown);
  }

  static constexpr std::size_t signature_size = 72;
  std::string json = load("quote.json");
  std::string buffer = load("quote.bin");
  std::string certificate = load("ak.der");
  AscendRoots roots =
      AscendRoots::parse(bytes_of(load("intermediate.pem") + load("root.pem"))).value();
  AscendOptions options{{}, UnixMillis{1'900'000'000'000}, &roots};
};

TEST_F(AscendQuoteTest, FindsTheSameDeviceInEveryLayout) {
  const std::size_t split = buffer.size() - signature_size;
  const std::string padding(5000, '\0');
  const std::string swapped = buffer.substr(split) + padding + buffer.substr(0, split);
  const std::string padded = "{" + buffer + padding;
  for (const std::string& report : {json, json + '\0', buffer, padded, swapped}) {
    expect(report, Verdict::genuine, errc::ascend_genuine);
    EXPECT_EQ(check(report, certificate).device, check(json).device);
  }
  EXPECT_NE(check(json).device, Digest{});
}

TEST_F(AscendQuoteTest, IsUndecidedWithoutARootButStillChecksTheRest) {
  options.roots = nullptr;
  expect(json, Verdict::undecided, errc::ascend_no_root);
  expect(flipped(buffer, buffer.size() - 1), Verdict::refused, errc::evidence_signature);
  options.nonce->back() ^= 1U;
  expect(json, Verdict::refused, errc::evidence_nonce);
}

TEST_F(AscendQuoteTest, ProvesNothingWithoutANonce) {
  options.nonce.reset();
  EXPECT_EQ(check(json).verdict.verdict, Verdict::genuine);
  EXPECT_EQ(check(json).basis.strength(), Strength::not_shown);
}

TEST_F(AscendQuoteTest, AcceptsNoChangedByte) {
  // The first two bytes are a length that is neither signed nor used.
  for (std::size_t at = 2; at < buffer.size(); ++at)
    EXPECT_NE(check(flipped(buffer, at), certificate).verdict.verdict, Verdict::genuine) << at;
  for (std::size_t at = 0; at < certificate.size(); ++at)
    EXPECT_NE(check(buffer, flipped(certificate, at)).verdict.verdict, Verdict::genuine) << at;
  expect(flipped(json, json.find_last_of("0123456789")), Verdict::refused, errc::ascend_pcrs);
}

TEST_F(AscendQuoteTest, NeedsACompleteChainThatIsValidAtTheTime) {
  EXPECT_EQ(check(buffer, load("intermediate.pem")).verdict.reason.code, errc::chain_leaf);
  roots = AscendRoots::parse(bytes_of(load("root.pem"))).value();
  expect(json, Verdict::refused, errc::ascend_chain);
  const auto reason_at = [&](UnixMillis time) {
    options.as_of = time;
    return check(json, load("intermediate.pem")).verdict.reason.code;
  };
  EXPECT_EQ(reason_at(options.as_of), errc::ascend_genuine);
  EXPECT_EQ(reason_at(UnixMillis{1'700'000'000'000}), errc::chain_not_yet_valid);
  EXPECT_EQ(reason_at(UnixMillis{5'000'000'000'000}), errc::chain_expired);
}

TEST_F(AscendQuoteTest, LeavesUnreadableEvidenceUndecided) {
  for (std::size_t size = 0; size < buffer.size(); ++size)
    expect(buffer.substr(0, size), Verdict::undecided, errc::ascend_format);
  expect(buffer + std::string(ascend_evidence_max, ' '), Verdict::undecided, errc::ascend_format);
  const auto facts = check(flipped(json, json.find("pcr_index"))).verdict.facts;
  EXPECT_TRUE(facts.at(0).value.contains("pcr_index"));
  certificate.clear();
  expect(buffer, Verdict::undecided, errc::ascend_certificate);
}

}  // namespace
}  // namespace daymark::evidence
