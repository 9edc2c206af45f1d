#include "daymark/node/installation/enforcement.h"

#include <gtest/gtest.h>

#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/setup.h"
#include "daymark/order/signing_rules.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::installation {
namespace {

struct Enforcement : ::testing::Test {
  tlog::testing::TemporaryFolder temporary;
  Directory directory{temporary.path()};
};

TEST_F(Enforcement, WritesTermsThatItsOwnSignerSigns) {
  EXPECT_FALSE(is_enforcing(directory));
  ASSERT_TRUE(enforce(directory, 8));
  EXPECT_TRUE(is_enforcing(directory));
  crypto::SystemRandom random;
  const UnixMillis now = SystemClock().now();
  ASSERT_TRUE(found(directory, {}, now, random));
  const std::vector<Byte> encoded = read_file(directory.charter()).value();
  const order::Charter charter = order::parse_charter(encoded).value();
  const auto terms = authority::parse_terms(read_text(directory.terms()).value(), charter);
  ASSERT_TRUE(terms);
  EXPECT_TRUE(authority::check_terms(terms->common, charter, now));
  order::Leaf leaf;
  authority::grant(terms->common, now, leaf);
  const auto rules = order::parse_signing_rules(read_text(directory.rules()).value());
  ASSERT_TRUE(rules);
  EXPECT_TRUE(order::keeps_rules(leaf, *rules));
}

TEST_F(Enforcement, KeepsExistingTerms) {
  ASSERT_TRUE(write_text(directory.terms(), "mine"));
  ASSERT_TRUE(enforce(directory, 8));
  EXPECT_EQ(read_text(directory.terms()).value(), "mine");
}

TEST_F(Enforcement, HasNoDateIfAGovernorIsUnreachable) {
  const Context context{"", "", "", "", false, {{"gpu0", "", directory.socket("gpu0")}}};
  EXPECT_EQ(limited_from(context), UnixMillis{});
}

}  // namespace
}  // namespace daymark::installation
