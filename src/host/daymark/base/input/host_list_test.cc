#include "daymark/base/input/host_list.h"

#include <gtest/gtest.h>

namespace daymark {
namespace {

TEST(HostLists, ExpandRanges) {
  const HostList list = HostList::parse("gpu-[08-10,3],old1,r[1-2]n[5-6]").value();
  EXPECT_EQ(list.names(), (std::vector<std::string>{"gpu-08", "gpu-09", "gpu-10", "gpu-3", "old1",
                                                    "r1n5", "r1n6", "r2n5", "r2n6"}));
  EXPECT_EQ(list.size(), 9U);
}

TEST(HostLists, ContainExactlyTheirNames) {
  const HostList list = HostList::parse("a[8-11],b[008-011]x,c[1-2][01-03]").value();
  for (const std::string& name : list.names())
    EXPECT_TRUE(list.contains(name)) << name;
  for (const char* name : {"a7", "a12", "a08", "a", "a80", "b8x", "b008", "b0008x", "c104", ""})
    EXPECT_FALSE(list.contains(name)) << name;
}

TEST(HostLists, AShortNameMatchesAnyDomain) {
  EXPECT_TRUE(HostList::parse("n[1-4]")->contains("N2.east.example"));
  EXPECT_TRUE(HostList::parse("n[1-4].east.example")->contains("n2"));
  EXPECT_TRUE(HostList::parse("n[1-4].east.example")->contains("n2.east.example"));
  EXPECT_FALSE(HostList::parse("n[1-4].east.example")->contains("n2.west.example"));
  EXPECT_FALSE(HostList::parse("n1")->contains("n12"));
}

TEST(HostLists, RefuseMalformedText) {
  for (const char* text : {"n[1-", "n[4-2]", "n[]", "n1]", "n[a]", "n[1-400]r[1-400]"})
    EXPECT_FALSE(HostList::parse(text)) << text;
}

}  // namespace
}  // namespace daymark
