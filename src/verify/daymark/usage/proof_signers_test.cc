#include "daymark/usage/proof_signers.h"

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

}  // namespace
}  // namespace daymark::usage
