#include "daymark/gate/oci/container_check.h"

#include <stdexcept>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/governor/errors.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::oci {
namespace {

/// A container that may open both GPUs of a machine, of which one is governed.
class ContainerCheckTest : public ::testing::Test {
 protected:
  ContainerCheckTest() {
    write_config(R"({"annotations": {"role": "exporter"},
                     "linux": {"resources": {"devices": [{"allow": true}]}}})");
    host.read_state = [this] { return R"({"bundle": ")" + bundle.path() + "\"}"; };
    host.gpu_files = [] {
      return std::vector{AcceleratorFile{{195, 0}}, AcceleratorFile{{195, 1}}};
    };
    host.governed_gpus = [] { return 1U; };
    host.open_check = [this] { return gate::JobCheck(std::ref(check)); };
  }

  void write_config(const std::string& text) const {
    EXPECT_TRUE(write_text(bundle.path() + "/config.json", text));
  }

  /// Expects that the container starts unchecked, and is refused in strict mode.
  void expect_unchecked(Errc reason) {
    for (const bool strict : {false, true}) {
      options.strict = strict;
      const ContainerDecision decision = check_container(options, host);
      EXPECT_EQ(decision.verdict, strict ? ContainerVerdict::refused : ContainerVerdict::unchecked);
      EXPECT_EQ(decision.reason.value().error.code, reason);
    }
  }

  tlog::testing::TemporaryFolder bundle;
  HookOptions options;
  HookHost host;
  std::vector<gate::JobRequest> requests;
  Outcome<void> response;
  gate::JobCheck check = [this](const gate::JobRequest& request) {
    requests.push_back(request);
    return response;
  };
};

TEST_F(ContainerCheckTest, GovernorsDecideAContainerWithGpus) {
  EXPECT_EQ(check_container(options, host).verdict, ContainerVerdict::permitted);
  EXPECT_EQ(requests.at(0).chips, 2U);
  EXPECT_EQ(requests.at(0).chips_here, 1U);
  EXPECT_TRUE(requests.at(0).may_share);
  response = refuse(errc::gov_suspended, "gpu0");
  const ContainerDecision decision = check_container(options, host);
  EXPECT_EQ(decision.verdict, ContainerVerdict::refused);
  EXPECT_EQ(decision.gpus, 2U);
  EXPECT_EQ(decision.reason.value().error.code, errc::gov_suspended);
}

TEST_F(ContainerCheckTest, ExemptContainersAndThoseWithoutGpusAreNotChecked) {
  options.exceptions = {"role=exporter"};
  EXPECT_EQ(check_container(options, host).verdict, ContainerVerdict::no_gpus);
  write_config("{}");
  EXPECT_EQ(check_container(options, host).verdict, ContainerVerdict::no_gpus);
  EXPECT_TRUE(requests.empty());
}

TEST_F(ContainerCheckTest, FailureToCheckOnlyRefusesInStrictMode) {
  response = refuse(errc::admission_chips, "");
  expect_unchecked(errc::admission_ungoverned);
  host.open_check = [] { return refuse(errc::usage_wrong, "gate"); };
  expect_unchecked(errc::admission_ungoverned);
  write_config("{");
  expect_unchecked(errc::json_malformed);
  host.read_state = []() -> std::string { throw std::runtime_error("broken"); };
  expect_unchecked(errc::internal);
}

TEST(CdiHookFor, PassesEveryOptionToTheHook) {
  const CdiHook hook = cdi_hook_for({{"10:229"}, {"a=b"}, true}, "/usr/bin/daymark", "/srv/d");
  EXPECT_EQ(hook.arguments, (std::vector<std::string>{"daymark", "gate", "hook", "--device",
                                                      "10:229", "--except", "a=b", "--strict"}));
  EXPECT_EQ(hook.environment, std::vector<std::string>{"DAYMARK_HOME=/srv/d"});
}

}  // namespace
}  // namespace daymark::oci
