#include "daymark/agent/attestation.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/evidence/pki/maker_certificate.h"
#include "daymark/governor/governor_testing.h"

namespace daymark::agent {

namespace {

TEST(Attestation, NamesItsSubmodulesAndNeedsARealTpmForATpmSubmodule) {
  order::testing::World world;
  governor::testing::Device device(world);
  const governor::Transport transport = [&](ByteView request) { return device.exchange(request); };
  evidence::SubmoduleSet submodules;
  const auto report = read_file(DAYMARK_SOURCE_DIR "/tests/vectors/evidence/tpm/chip.attested");
  ASSERT_TRUE(submodules.add("other-host", report.value()));
  const std::vector<Byte> bundle =
      attest_with_submodules(transport, Digest{1}, submodules, "").value();
  EXPECT_EQ(bundle,
            submodules.bundle(device.client().attest(Digest{1}, submodules.claim())->bytes));
  EXPECT_FALSE(attest_with_submodules(transport, Digest{1}, submodules, "tpm"));
  EXPECT_FALSE(verify_tpm_binding(transport, {}, world.random()));
}

TEST(Attestation, ACertificateMustNameTheIdentityAndTheFirstStage) {
  order::testing::World world;
  const evidence::Maker maker{"maker", world.party("maker").key.sign};
  const evidence::Maker other{"maker", world.party("owner").key.sign};
  const std::string root = evidence::make_maker_root(maker, world.now, world.random()).value();
  governor::ImageClaim claim;
  claim.identity = order::testing::World::chip(1).key;
  claim.first_stage = Digest{7};
  const std::string certificate =
      evidence::certify_identity(maker, root, {claim.identity, claim.first_stage}, world.now,
                                 world.random())
          .value();
  EXPECT_TRUE(is_certified(claim, certificate, root, world.now));
  const std::string other_root =
      evidence::make_maker_root(other, world.now, world.random()).value();
  EXPECT_FALSE(is_certified(claim, certificate, other_root, world.now));
  claim.first_stage = Digest{8};
  EXPECT_FALSE(is_certified(claim, certificate, root, world.now));
}

}  // namespace

}  // namespace daymark::agent
