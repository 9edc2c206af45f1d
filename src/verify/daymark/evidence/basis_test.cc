#include "daymark/evidence/basis.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/evidence/evidence_testing.h"

namespace daymark::evidence {
namespace {

static_assert(!std::is_constructible_v<Basis, Strength, Source, Level, UnixMillis>,
              "only evidence constructs a basis that is proved");

Basis basis_of_report(const std::optional<SpdmNonce>& nonce) {
  static const TestChain chain(good_plan());
  static const NvidiaVerifier verifier(ChainVerifier::create(chain.root()).value());
  static const NvidiaEvidence report{ReportPlan().report(chain), chain.pem(0), {}, {}};
  return check_report(verifier, report, {.nonce = nonce, .as_of = test_time}).basis;
}

SpdmNonce planned_nonce() {
  SpdmNonce out{};
  out.fill(0xAA);
  return out;
}

TEST(Basis, OnlyAnAnswerToTheAskersChallengeIsProved) {
  EXPECT_EQ(basis_of_report(planned_nonce()).strength(), Strength::proved);
  EXPECT_EQ(basis_of_report(SpdmNonce{}).strength(), Strength::not_shown);
  EXPECT_EQ(basis_of_report(std::nullopt).strength(), Strength::not_shown);
  EXPECT_EQ(Basis::reported(Source::host, Level::enforced, {}).level(), Level::tpm_bound);
  EXPECT_EQ(Basis().strength(), Strength::not_shown);
}

Basis any_basis() {
  static const Basis proved = basis_of_report(planned_nonce());
  const UnixMillis time{*rc::gen::element<std::int64_t>(0, 10, 20)};
  return *rc::gen::element(proved.dated(time), Basis::not_shown(),
                           Basis::contradicted(Source::host, time),
                           Basis::reported(Source::host, Level::host_signed, time));
}

RC_GTEST_PROP(Basis, NoOperationStrengthensIt, ()) {
  const Basis one = any_basis();
  const Basis other = any_basis();
  const Strength weaker = std::min(one.strength(), other.strength());
  RC_ASSERT(one.with(other).strength() == weaker);
  RC_ASSERT(one.with(other).asked() == 1U);
  RC_ASSERT(one.or_else(other).strength() <= std::max(one.strength(), other.strength()));
  RC_ASSERT(one.untrusted().strength() == std::min(one.strength(), Strength::reported));
  RC_ASSERT(one.judged_at({30}, {15}).strength() <= one.judged_at({20}, {15}).strength());
  Basis both = one.repeated(7);
  both += other;
  RC_ASSERT(both.strength() == weaker);
  RC_ASSERT(both.asked() == 8U);
}

}  // namespace
}  // namespace daymark::evidence
