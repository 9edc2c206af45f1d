#include "daymark/node/installation/settings.h"

#include <gtest/gtest.h>

#include "daymark/base/errors.h"

namespace daymark::installation {
namespace {

Settings example_settings() {
  Settings out;
  out.port = 7200;
  out.latitude = 1.35;
  out.chips = {{"gpu0", "H100 \"SXM\"", "17", "", 0}, {"gpu1", "H100", "18", "/t.csv", 5}};
  return out;
}

TEST(Settings, ReadBackWhatWasPrinted) {
  const std::string printed = print_settings(example_settings());
  const auto read = parse_settings(printed);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->chips.at(0).model, "H100 \"SXM\"");
  EXPECT_EQ(read->chips.at(1).gpu, 5U);
  EXPECT_EQ(print_settings(*read), printed);
}

TEST(Settings, RefuseAMissingFieldAndAWrongType) {
  std::string text = print_settings(example_settings());
  for (const auto& [from, to] : {std::pair{"\"port\": 7200", "\"port\": 70000"},
                                 {"\"serial\": \"17\"", "\"serial\": 17"},
                                 {"\"latitude\"", "\"latitud\""}}) {
    std::string changed = text;
    changed.replace(changed.find(from), std::string(from).size(), to);
    const auto read = parse_settings(changed);
    ASSERT_FALSE(read) << to;
    EXPECT_EQ(read.error().code, errc::json_malformed);
  }
}

TEST(Settings, NameTheirPartsByUrl) {
  Settings settings = example_settings();
  EXPECT_EQ(settings.url(), "http://127.0.0.1:7200");
  settings.address = "::1";
  EXPECT_EQ(settings.endpoint(4), "[::1]:7204");
}

}  // namespace
}  // namespace daymark::installation
