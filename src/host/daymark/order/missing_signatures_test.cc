#include "daymark/order/missing_signatures.h"

#include <gtest/gtest.h>

#include "daymark/order/order_testing.h"

namespace daymark::order {
namespace {

std::string missing_under(std::string_view quorum,
                          std::initializer_list<std::string_view> signers) {
  const testing::World world;
  Charter charter = world.charter();
  charter.quorums.at(static_cast<std::size_t>(OrderKind::suspend)) = quorum;
  tlog::MemberSet set = 0;
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    if (std::ranges::count(signers, charter.parties.at(i).name) != 0)
      set |= tlog::MemberSet{1} << i;
  }
  return missing_signatures(charter, OrderKind::suspend, set);
}

constexpr std::string_view two_of_three =
    "group signers 2 owner maker regulator-a\nquorum signers\n";

TEST(MissingSignatures, NamesAThresholdAndWhoHasSigned) {
  EXPECT_EQ(missing_under(two_of_three, {"regulator-a"}),
            "This suspension needs 2 of owner, maker, regulator-a; only regulator-a has signed. "
            "Add a signature with `daymark order sign`.");
  EXPECT_TRUE(missing_under(two_of_three, {}).contains("; nobody has signed."));
  EXPECT_EQ(missing_under(two_of_three, {"owner", "maker"}), "");
}

TEST(MissingSignatures, DoesNotCallAMandatorySignerAThreshold) {
  const std::string text = missing_under(
      "group others any maker regulator-a\ngroup both all owner others\nquorum both\n",
      {"maker", "regulator-a"});
  EXPECT_TRUE(
      text.contains("needs the signatures of owner + maker; or owner + regulator-a; only maker, "
                    "regulator-a have signed."))
      << text;
}

}  // namespace
}  // namespace daymark::order
