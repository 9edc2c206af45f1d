#include "daymark/gate/permits/settings.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/permits/errors.h"

namespace daymark::permits {
namespace {

std::string error_for(const std::string& json) {
  const auto read = parse_gate_settings(json, "gate.json");
  return read ? "" : describe(read.error());
}

TEST(PermitSettings, EveryFieldIsOptional) {
  const PermitSettings usual = parse_gate_settings("{}", "gate.json").value();
  EXPECT_EQ(usual.permit, hours(1));
  EXPECT_TRUE(usual.ending.ask && usual.ending.freeze);
  EXPECT_EQ(usual.ending.drain, minutes(5));
  EXPECT_FALSE(usual.ending.kill_after);
  const PermitSettings own =
      parse_gate_settings(R"({"permit":"10m","ask":false,"drain":"0s","freeze":false,
                              "kill_after":"2h","services":{"a.service":8,"b*.scope":1},
                              "always":["x.service"]})",
                          "gate.json")
          .value();
  EXPECT_EQ(own.permit, minutes(10));
  EXPECT_FALSE(own.ending.ask || own.ending.freeze);
  EXPECT_EQ(own.ending.drain, Millis{0});
  EXPECT_EQ(own.ending.kill_after, hours(2));
  ASSERT_EQ(own.services.size(), 2U);
  EXPECT_EQ(own.services[0].chips, 8U);
  EXPECT_EQ(own.always, std::vector<std::string>{"x.service"});
  EXPECT_TRUE(read_gate_settings("/nowhere/gate.json")) << "none is the usual ones";
}

TEST(PermitSettings, TheVendorsServicesAreAllowedByDefault) {
  const std::vector<std::string> allowed = system_service_patterns({});
  for (const char* name :
       {"nvidia-imex.service", "gpuagent.service", "amd-metrics-exporter.service", "kube-amd-gpu/*",
        "mindx-dl/*", "npu-exporter/*", "nvidia-gpu-operator/*"})
    EXPECT_EQ(std::ranges::count(allowed, name), 1) << name;
}

TEST(PermitSettings, AMistakeIsNamedWithWhatItShouldBe) {
  EXPECT_TRUE(
      error_for(R"({"frezee":true})")
          .contains(R"("frezee" is not a known field; the fields are: always, ask, drain)"));
  EXPECT_TRUE(
      error_for(R"({"freeze":"no"})").contains(R"("freeze" must be true or false, not "no")"));
  EXPECT_TRUE(error_for(R"({"drain":5})").contains(R"("drain" must be a duration such as)"));
  EXPECT_TRUE(error_for(R"({"permit":"1s"})").contains(R"("permit" must be 2s or longer)"));
  EXPECT_TRUE(error_for(R"({"services":{"a":0}})")
                  .contains(R"("services.a" must be a whole number from 1 to 1024)"));
  EXPECT_TRUE(error_for(R"({"services":["a"]})").contains(R"("services" must be an object)"));
  EXPECT_TRUE(error_for(R"({"always":[1]})").contains(R"("always" must be a list)"));
  EXPECT_TRUE(error_for(R"({"services":{"":1}})").contains(R"("services" must be an object)"));
  EXPECT_TRUE(error_for(R"({"programs":[""]})").contains(R"("programs" must be a list)"));
  EXPECT_TRUE(error_for("[]").contains("must be an object"));
  EXPECT_TRUE(error_for("{").starts_with("gate.json: "));
}

}  // namespace
}  // namespace daymark::permits
