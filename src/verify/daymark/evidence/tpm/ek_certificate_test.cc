// Endorsement certificates as makers issue them and TPMs keep them.
#include "daymark/evidence/tpm/ek_certificate.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tpm/ek_testing.h"
#include "daymark/evidence/tpm/tpm_verdict.h"

namespace daymark::evidence {
namespace {

constexpr UnixMillis valid_day{1'800'000'000'000};

template <class T>
std::string_view ek_fate(const Result<T>& result) {
  return result ? "ok" : entry_of(result.error().code).name;
}

class EkCertificateTest : public ::testing::Test {
 protected:
  /// What both readers and the check of the issuer say.
  [[nodiscard]] std::string read(const TestEndorsement& plan) const {
    const TestBytes der = maker.issue(plan);
    return std::string(ek_fate(read_ek_certificate(der))) + " " +
           std::string(ek_fate(parse_ek_certificate(der))) + " " +
           std::string(ek_fate(check_ek_issuer(der, maker.pem(), valid_day)));
  }

  TestMaker maker;
};

TEST_F(EkCertificateTest, KeysOfTpms) {
  EXPECT_EQ(read({}), "ok ok ok");
  EXPECT_EQ(read({.bits = 3072}), "ok ek_key_kind ok");
  EXPECT_EQ(read({.kind = "P-256"}), "ok ek_key_kind ok");
  EXPECT_EQ(read({.kind = "P-384"}), "ok ek_key_kind ok");
  EXPECT_EQ(read({.oaep = true}), "ok ok ok");
  EXPECT_EQ(read({.kind = "P-521"}), "ek_key_kind ek_key_kind ok");
  EXPECT_EQ(read({.bits = 1024}), "ek_key_kind ek_key_kind ok");
  EXPECT_EQ(read({.purpose = "2.23.133.8.3"}), "ek_purpose ek_certificate ok");
}

TEST_F(EkCertificateTest, ACertificateMayNameNoMaker) {
  const auto certificate = read_ek_certificate(maker.issue({.named = false}));
  ASSERT_TRUE(certificate);
  EXPECT_TRUE(certificate->manufacturer.empty());
  EXPECT_EQ(name_of_tpm(*certificate),
            "TPM whose certificate names no maker, issued by CN=Maker of TPMs");
  EkCertificate google = *certificate;
  google.issuer = "CN=EK/AK CA Intermediate,OU=Google Cloud,O=Google LLC,C=US";
  EXPECT_TRUE(is_software_tpm(google));
  EXPECT_FALSE(is_software_tpm(*certificate));
}

TEST_F(EkCertificateTest, PlacesInNvAreFilledUp) {
  const TestBytes der = maker.issue();
  for (const Byte filler : {Byte{0x00}, Byte{0xFF}}) {
    TestBytes padded = der;
    padded.resize(der.size() + 300, filler);
    EXPECT_EQ(ek_fate(read_ek_certificate(padded)), "ok");
    EXPECT_EQ(ek_fate(check_ek_issuer(padded, maker.pem(), valid_day)), "ok");
    EXPECT_EQ(ek_fate(parse_ek_certificate(padded)), "ek_certificate");
    padded[der.size() + 200] ^= 1;
    EXPECT_EQ(ek_fate(read_ek_certificate(padded)), "ek_certificate");
  }
  EXPECT_EQ(ek_fate(read_ek_certificate(ByteView(der).first(der.size() - 1))), "ek_certificate");
  EXPECT_EQ(ek_fate(read_ek_certificate({})), "tpm_part_empty");
}

TEST_F(EkCertificateTest, AnIssuerIsOneOfThoseGiven) {
  const TestMaker other;
  EXPECT_EQ(ek_fate(check_ek_issuer(maker.issue(), other.pem(), valid_day)), "ek_chain");
  EXPECT_EQ(ek_fate(check_ek_issuer(maker.issue(), maker.pem(), UnixMillis{})), "ek_chain");
}

/// A quote that holds, with a certificate beside it.
class QuotedEndorsementTest : public EkCertificateTest {
 protected:
  QuotedEndorsementTest() {
    const TestBytes nonce(20, 1);
    evidence.pcrs[tpm_alg::sha256][7] = TestBytes(32, 7);
    const std::array<TestBank, 1> banks{{{tpm_alg::sha256, 0x80}}};
    evidence.attest = quote_over(banks, evidence.pcrs, tpm_alg::sha256, nonce);
    evidence.signature = tpm.sign(evidence.attest);
    options.key = tpm.area();
    options.as_of = valid_day;
  }

  [[nodiscard]] std::string verdict(const TestBytes& certificate) {
    options.endorsement = certificate;
    const EvidenceVerdict out = verify_tpm_quote(evidence, options);
    EXPECT_EQ(out.level, Level::tpm_bound);
    return std::string(name_of(out.verdict)) + " " + std::string(entry_of(out.reason.code).name);
  }

  TestTpm tpm{"P-256"};
  TpmQuoteEvidence evidence;
  TpmQuoteOptions options;
};

TEST_F(QuotedEndorsementTest, WhatCantBeReadLeavesTheQuote) {
  const TestBytes unread = maker.issue({.kind = "P-521"});
  EXPECT_EQ(verdict(maker.issue({.kind = "P-256"})), "genuine quote_genuine");
  EXPECT_EQ(verdict(unread), "genuine quote_genuine");
  // An issuer who was asked for and can't be shown is no yes.
  options.authorities = maker.pem();
  EXPECT_EQ(verdict(maker.issue({.kind = "P-256"})), "genuine quote_genuine");
  EXPECT_EQ(verdict(unread), "undecided ek_key_kind");
  EXPECT_EQ(verdict({1, 2, 3}), "undecided ek_certificate");
  EXPECT_EQ(verdict({}), "undecided tpm_part_empty");
}

}  // namespace
}  // namespace daymark::evidence
