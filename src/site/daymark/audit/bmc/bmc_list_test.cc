#include "daymark/audit/bmc/bmc_list.h"

#include <gmock/gmock.h>

#include "daymark/audit/bmc/errors.h"
#include "daymark/base/error_table.h"

namespace daymark::bmc {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

TEST(BmcList, ReadsEverySpellingOfAnAddress) {
  const auto bmcs = parse_bmc_list(
      "\xEF\xBB\xBFRack 4, row B\r\n\r\nRack;BMC IP;HOSTNAME;Site\r\n4;192.0.2.7;;north\r\n"
      "4;HTTPS://Bmc8.example.com:8443/redfish/v1/;../node8;\r\n;;;\r\n4;2001:db8::9;node9;\r\n",
      "bmcs.csv");
  ASSERT_TRUE(bmcs) << describe(bmcs.error());
  std::string rows;
  for (const Bmc& one : *bmcs)
    rows += one.origin + " " + one.host + " " + one.site + "|";
  EXPECT_EQ(rows,
            "https://192.0.2.7:443 192.0.2.7 north|https://bmc8.example.com:8443 ..-node8 "
            "|https://[2001:db8::9]:443 node9 |");
}

TEST(BmcList, NamesTheLineOfAMistakeAndNeverAPassword) {
  for (const char* row : {"http://b,,", "https://root:secret@b,,", ",node2,", "A:443,,", "b,NODE1,",
                          "b,,12ab", "b,节点,", "192.0.2.0/24,,"}) {
    const auto bmcs = parse_bmc_list(std::string("BMC,Host,TLS pin\na,node1,\n") + row, "bmcs.csv");
    ASSERT_FALSE(bmcs) << row;
    EXPECT_THAT(describe(bmcs.error()), AllOf(HasSubstr("line 3"), Not(HasSubstr("secret"))));
  }
}

TEST(BmcList, APortColumnMustAgreeWithTheAddress) {
  const std::string agreeing = "BMC,Port\na,443\nb:8443,8443\nc,\nd,Gi1/0/7\n";
  EXPECT_TRUE(parse_bmc_list(agreeing, "bmcs.csv"));
  const auto bmcs = parse_bmc_list(agreeing + "e,8443\n", "bmcs.csv");
  ASSERT_FALSE(bmcs);
  EXPECT_THAT(describe(bmcs.error()), AllOf(HasSubstr("line 6"), HasSubstr("Port column")));
}

TEST(BmcCredentials, TheMostSpecificRowApplies) {
  auto bmcs = *parse_bmc_list("BMC,Host\na,node1\nb,node2\nc,node3\n", "bmcs.csv");
  const std::string specific = "BMC,Host,User,Password\nhttps://a,,u,\"1,\"\"\"\n,NODE2,u,2\n";
  EXPECT_EQ(assign_credentials(specific, "logins", bmcs).error().subject, "node3");
  ASSERT_TRUE(assign_credentials(specific + ",,u,3\n", "logins", bmcs));
  EXPECT_EQ(bmcs[0].credentials.password, "1,\"");
  EXPECT_EQ(bmcs[1].credentials.password, "2");
  EXPECT_EQ(bmcs[2].credentials.password, "3");
}

TEST(BmcCredentials, ErrorsDoNotQuoteTheFile) {
  auto bmcs = *parse_bmc_list("BMC\na\n", "bmcs.csv");
  for (const char* file : {"root:secret", "IP,User,Password\nb,root,secret",
                           "User,Password\nroot,secret,x", "User,Password\nroot,\"secret",
                           "User,Password\n,secret", "User,Password\nroot,secret\nadmin,secret"}) {
    const auto assigned = assign_credentials(file, "logins", bmcs);
    ASSERT_FALSE(assigned) << file;
    EXPECT_EQ(assigned.error().error.code, errc::bmc_credentials);
    EXPECT_THAT(describe(assigned.error()), Not(HasSubstr("secret")));
  }
}

}  // namespace
}  // namespace daymark::bmc
