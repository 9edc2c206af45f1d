#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

template <class Host>
std::string under_policy(const Host& host, const std::string& policy) {
  Request request = request_for(host);
  request.policy = policy;
  return request.outcome();
}

std::string approving(const std::vector<Json>& images) {
  return Json{{"vm_images", images}}.dump();
}

Json tdx_image() {
  const std::string body = IntelHost().body;
  const auto at = [&](std::size_t offset) { return hex(body.substr(offset, 48)); };
  return {{"mrtd", at(136)}, {"rtmr0", at(328)}, {"rtmr1", at(376)}, {"rtmr2", at(424)}};
}

Json snp_image() {
  return {{"name", "web"}, {"measurement", hex(std::string(48, 'M'))}};
}

TEST(VmPolicyRules, ComparesEachTdxMeasurement) {
  const std::map<std::string, std::size_t> offsets{
      {"mrtd", 136},  {"mrconfigid", 184}, {"mrowner", 232}, {"mrownerconfig", 280},
      {"rtmr0", 328}, {"rtmr1", 376},      {"rtmr2", 424},   {"rtmr3", 472}};
  for (const auto& [name, offset] : offsets) {
    SCOPED_TRACE(name);
    IntelHost host;
    host.body = flipped(host.body, offset + 47);
    Json image = tdx_image();
    EXPECT_EQ(under_policy(host, approving({image})),
              name == "rtmr3" ? "genuine" : "refused cvm_image_unknown");
    image[name] = hex(host.body.substr(offset, 48));
    EXPECT_EQ(under_policy(host, approving({snp_image(), image})), "genuine");
    EXPECT_EQ(under_policy(IntelHost(), approving({image})), "refused cvm_image_unknown");
  }
}

TEST(VmPolicyRules, ComparesEachSnpMeasurement) {
  for (const std::size_t offset : {0x90U, 0xDFU}) {
    AmdHost host;
    host.body[offset] = 1;
    EXPECT_EQ(under_policy(host, approving({snp_image()})), "refused cvm_image_unknown");
    const Json image{{"measurement", hex(host.body.substr(0x90, 48))},
                     {"host_data", hex(host.body.substr(0xC0, 32))}};
    EXPECT_EQ(under_policy(host, approving({image})), "genuine");
  }
}

TEST(VmPolicyRules, NeedsOneWholeImageAndKeepsTheQuestionsApart) {
  std::vector<Json> images{tdx_image(), tdx_image(), snp_image()};
  images[0]["rtmr0"] = images[1]["rtmr1"] = std::string(96, '1');
  Request request{.files = {tdx_quote("")}, .policy = approving(images)};
  EXPECT_EQ(request.verify().items.at(0).known.finding, Finding::failed);
  EXPECT_EQ(request.verify().items.at(0).genuine.finding, Finding::held);
  request.files = {snp_report("")};
  EXPECT_EQ(request.verify().vms.at(0).quote.claims->image, "web");
  EXPECT_FALSE(request.verify().notes.contains(errc::note_image));
  request.files = {gpu_reports({0}, "").dump()};
  EXPECT_EQ(request.outcome(), "refused answer_no_vm");
}

TEST(VmPolicyRules, SetsTheLowestEvaluationNumberOfBothDocuments) {
  for (const auto document : {&IntelHost::tcb, &IntelHost::identity}) {
    IntelHost host;
    (host.*document)["tcbEvaluationDataNumber"] = 17;
    EXPECT_EQ(under_policy(host, R"({"min_tcb_evaluation": 17})"), "genuine");
    EXPECT_EQ(under_policy(host, R"({"min_tcb_evaluation": 18})"),
              "undecided collateral_evaluation");
  }
}

TEST(VmPolicyRules, SetsVersionsVmplAndAliasCheckForSnp) {
  AmdHost host("Turin");
  const std::map<std::string, std::size_t> versions{
      {"fmc", 1}, {"boot_loader", 4}, {"tee", 2}, {"snp", 24}, {"microcode", 219}};
  for (const auto& [name, version] : versions) {
    Json policy;
    policy["snp_min_tcb"][name] = version;
    EXPECT_EQ(under_policy(host, policy.dump()), "genuine") << name;
    policy["snp_min_tcb"][name] = version + 1;
    EXPECT_EQ(under_policy(host, policy.dump()), "refused snp_policy") << name;
  }
  host.body[0x30] = 1;
  EXPECT_EQ(under_policy(host, R"({"snp_vmpl": 0})"), "refused snp_policy");
  EXPECT_EQ(under_policy(host, R"({"snp_vmpl": 1, "snp_alias_check": false})"), "genuine");
  host.body[0x40] = 0x5F;
  EXPECT_EQ(under_policy(host, R"({"snp_alias_check": true})"), "refused snp_policy");
  host.body[0x40] = 0x20;
  EXPECT_EQ(under_policy(host, R"({"snp_alias_check": true})"), "genuine");
}

TEST(VmPolicyRules, DemandsChecksThatAreOtherwiseOptional) {
  Json policy = Json::parse(approving({tdx_image()}));
  for (const std::string demand : {"freshness", "revocation", "known", "event log"}) {
    EXPECT_EQ(under_policy(AmdHost(), R"({"demand": [")" + demand + "\"]}"),
              "refused policy_demand")
        << demand;
    policy["demand"].push_back(demand);
  }
  const Request request{{tdx_quote("my nonce")}, "my nonce", policy.dump(), MeasuredBoot().ccel};
  EXPECT_EQ(request.outcome(), "genuine");
}

TEST(VmPolicyRules, RejectsMembersThatItDoesNotUnderstand) {
  std::vector<std::string> policies{R"({"tcb_accepted": ["Revoked"]})",
                                    R"({"tcb_accepted": "OutOfDate"})",
                                    R"({"min_tcb_evaluation": -1})",
                                    R"({"min_tcb_evaluation": 4294967296})",
                                    R"({"snp_vmpl": 4})",
                                    R"({"snp_alias_check": "true"})",
                                    R"({"snp_min_tcb": {"ucode": 1}})",
                                    R"({"snp_min_tcb": {"snp": 256}})",
                                    R"({"snp_min_tcb": 3})",
                                    R"({"vm_images": [{"measurement": "00"}]})"};
  for (const char* const name : {"mrtd", "rtmr0", "rtmr1", "rtmr2", "rtmr4", "measurement"}) {
    Json image = tdx_image();
    if (image.erase(name) == 0) image[name] = std::string(96, '0');
    policies.push_back(approving({image}));
  }
  for (const std::string& policy : policies) {
    const auto parsed = parse_policy(policy);
    EXPECT_TRUE(!parsed && parsed.error().code == errc::policy_form) << policy;
  }
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
