#include "daymark/inventory/census/read_custody.h"

#include <map>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"

namespace daymark::census {
namespace {

class ReadCustody : public ::testing::Test {
 protected:
  ReadCustody() {
    api.refused = errc::usage_wrong;
    api.sleep = [this](Millis span) { slept_ms += span.value; };
    api.get = [this](const std::string& path) -> Outcome<std::string> {
      ++requests;
      if (!responses.contains(path)) return refuse(error, path);
      return responses.at(path);
    };
  }

  std::map<std::string, std::string> responses{
      {"/orders", R"({"items": [], "next": null})"},
      {"/chips", R"({"items": [{"chip": "aa"}], "next": "aa"})"},
      {"/chips?after=aa", R"({"items": [{"chip": "bb"}], "next": null})"}};
  Errc error = errc::usage_wrong;
  AuthorityApi api;
  std::size_t requests = 0;
  std::int64_t slept_ms = 0;
};

TEST_F(ReadCustody, FollowsCursorsAndAcceptsAnAuthorityWithoutFindings) {
  const Custody custody = read_custody(api).value();
  ASSERT_EQ(custody.chips.size(), 2U);
  EXPECT_EQ(custody.chips[1].id, "bb");
  EXPECT_EQ(slept_ms, 0);
}

TEST_F(ReadCustody, ReportsAnyOtherFailureToReadFindings) {
  error = errc::internal;
  const auto custody = read_custody(api);
  ASSERT_FALSE(custody);
  EXPECT_EQ(custody.error().subject, "/findings");
}

TEST_F(ReadCustody, ChecksOnlyAttestedGpusAndSlowsDownAfterABurst) {
  EnrolledChip chip;
  chip.id.assign(32, 'a');
  chip.attests = true;
  responses["/chips/" + chip.id + "/ranging"] = "\x80";  // an empty CBOR array
  Custody custody;
  custody.chips.assign(303, chip);
  custody.chips[0].attests = false;
  ASSERT_TRUE(check_locations(api, {}, custody));
  EXPECT_EQ(requests, 302U);
  EXPECT_EQ(slept_ms, 24);
}

}  // namespace
}  // namespace daymark::census
