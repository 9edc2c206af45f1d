#include "daymark/audit/inspection/tpm_quote.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/evidence/errors.h"
#include "daymark/tpm/errors.h"
#include "daymark/tpm/soft_tpm_testing.h"

namespace daymark::inspection {
namespace {

constexpr std::string_view description = R"({"format": "daymark host v1", "host": "node-1",
  "driver": "570.86", "nonce": "", "devices": [{"product": "NVIDIA H20", "uuid": "GPU-a",
  "serial": "165", "pci": "00000000:3B:00.0", "vbios": "96.00"}]})";

/// Returns the verifier's result when it trusts `key`.
evidence::EvidenceVerdict judged(const stocktake::TpmStatement& given, const std::vector<Byte>& key,
                                 std::string_view about) {
  evidence::HostEvidence evidence;
  evidence.description.assign(about.begin(), about.end());
  evidence.quote.emplace();
  evidence.quote->attest = given.attest;
  evidence.quote->signature = given.signature;
  evidence.quote->key = given.key;
  evidence::TpmQuoteOptions options;
  options.key = key;
  return verify_host(evidence, options);
}

TEST(TpmQuote, ATpmVouchesForOneDescription) {
  const std::string missing = tpm::testing::SoftTpm::missing();
  if (!missing.empty()) GTEST_SKIP() << missing;
  const tpm::testing::SoftTpm soft;
  auto tpm = open_tpm(soft.tcti());
  ASSERT_TRUE(tpm);
  const auto given = vouch(*tpm, bytes_of(description));
  ASSERT_TRUE(given);
  EXPECT_FALSE(given->endorsement.empty());
  const evidence::EvidenceVerdict good = judged(*given, given->key, description);
  EXPECT_EQ(good.verdict, evidence::Verdict::genuine);
  EXPECT_EQ(good.level, Level::tpm_bound);
  std::string other(description);
  other.replace(other.find("165"), 3, "166");
  EXPECT_EQ(judged(*given, given->key, other).reason.code, errc::host_nonce);
}

TEST(TpmQuote, SaysWhyThereIsNoTpm) {
  EXPECT_EQ(open_tpm("none").error().error.code, errc::inspection_unasked);
  EXPECT_EQ(open_tpm("libother.so").error().error.code, errc::tpm_tcti);
  EXPECT_EQ(open_tpm("swtpm:path=/nonexistent/socket").error().error.code, errc::tpm_unreachable);
}

}  // namespace
}  // namespace daymark::inspection
