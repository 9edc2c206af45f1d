#include <gtest/gtest.h>

#include "daymark/store/postgres_hosts_internal.h"

namespace daymark::store::internal {
namespace {

using ParameterSets = std::vector<ConnectionParameters>;

ParameterSets split_url(const std::string& text) {
  return parameters_by_host(PostgresUrl::parse(text).value());
}

TEST(PostgresHosts, EachHostKeepsItsPortAndAllOtherParameters) {
  const auto expected = [](const char* host, const char* port) {
    return ConnectionParameters{{"host", host},          {"port", port},
                                {"user", "me"},          {"password", "a,b"},
                                {"dbname", "x=y fleet"}, {"sslmode", "verify-full"}};
  };
  EXPECT_EQ(split_url("postgres://me:a,b@a:1,b,[::1]:3/x%3Dy%20fleet?sslmode=verify-full"),
            (ParameterSets{expected("a", "1"), expected("b", "5432"), expected("::1", "3")}));
}

TEST(PostgresHosts, AnAddressStaysWithItsHostAndOnePortAppliesToAll) {
  const ConnectionParameters a{{"host", "a"}, {"hostaddr", "192.0.2.1"}, {"port", "7"}};
  const ConnectionParameters b{{"host", "b"}, {"hostaddr", "192.0.2.2"}, {"port", "7"}};
  EXPECT_EQ(split_url("postgres://?host=a,b&hostaddr=192.0.2.1,192.0.2.2&port=7"),
            (ParameterSets{a, b}));
}

TEST(PostgresHosts, AUrlWithoutAListIsLeftToLibpq) {
  const ConnectionParameters no_host{{"dbname", "fleet"}};
  const ConnectionParameters one_host{{"host", "a"}};
  EXPECT_EQ(split_url("postgres:///fleet"), ParameterSets{no_host});
  EXPECT_EQ(split_url("postgres://a"), ParameterSets{one_host});
}

TEST(PostgresHosts, ListsOfDifferentLengthsAreLeftToLibpq) {
  const ConnectionParameters ports{{"host", "a,b"}, {"port", "1,2,3"}};
  const ConnectionParameters addresses{{"host", "a,b"}, {"hostaddr", "192.0.2.1"}};
  EXPECT_EQ(split_url("postgres://?host=a,b&port=1,2,3"), ParameterSets{ports});
  EXPECT_EQ(split_url("postgres://?host=a,b&hostaddr=192.0.2.1"), ParameterSets{addresses});
}

}  // namespace
}  // namespace daymark::store::internal
