#include "daymark/usage/disclosure/proof_signers.h"

#include <gtest/gtest.h>

#include "daymark/base/hex.h"

namespace daymark::usage {
namespace {

TEST(ProofSigners, AProofIsVerifiedOnlyIfEverySignerIsTrusted) {
  std::vector<ChipId> ids(3);
  ids[1].bytes[0] = 1;
  ids[2].bytes[0] = 2;
  UsageProof proof;
  proof.chips.resize(2);
  proof.chips[1].id = ids[1];

  const SignerComparison some = compare_signers(proof, std::vector{ids[0], ids[0]});
  EXPECT_FALSE(some.all_trusted);
  EXPECT_TRUE(verification_text(proof, {}, some).contains("\nconsistent: "));

  const SignerComparison all = compare_signers(proof, ids);
  EXPECT_TRUE(all.all_trusted);
  EXPECT_EQ(all.missing, std::vector{to_hex(ids[2].view())});
  EXPECT_TRUE(
      verification_text(proof, {}, all).ends_with("\nverified for 2 of the 3 GPUs that you named"));
}

TEST(ProofSigners, UsageIsReportedOnlyForGpusThatSignedAfterTheMonthEnded) {
  using evidence::Source;
  using evidence::Strength;
  UsageProof proof;
  proof.chips.resize(3);
  Statement statement;
  statement.chips.resize(3);
  statement.chips[2].up_to = UnixMillis{1000};

  const evidence::Basis trusted = basis_of(proof, statement, {true, {"aa", "bb"}});
  EXPECT_EQ(trusted.count(Strength::proved), 0U);
  EXPECT_EQ(trusted.count(Strength::reported), 2U);
  EXPECT_EQ(trusted.count(Strength::not_shown), 3U) << "one signed early, and two are missing";
  EXPECT_TRUE(trusted.rests_on(Source::host));
  EXPECT_FALSE(trusted.rests_on(Source::unknown_signer));

  EXPECT_TRUE(basis_of(proof, statement, {false, {}}).rests_on(Source::unknown_signer));
}

}  // namespace
}  // namespace daymark::usage
