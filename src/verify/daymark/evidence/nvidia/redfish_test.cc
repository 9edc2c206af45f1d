// Evidence as BMCs deliver it. The real chains are in the directory that DAYMARK_VECTORS names.
#include <cstdlib>
#include <set>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/encode.h"
#include "daymark/base/file.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/evidence_testing.h"
#include "daymark/evidence/pki/pem.h"

namespace daymark::evidence {
namespace {

using ChainDers = std::vector<std::vector<Byte>>;

std::string shipped_nvidia_file(const std::string& name) {
  return *read_text(std::string(DAYMARK_SOURCE_DIR) + "/data/evidence/nvidia/" + name);
}

std::string pem_of_chain(const ChainDers& ders) {
  std::string out;
  for (const std::vector<Byte>& der : ders) {
    const std::string text = to_base64(der);
    out += "-----BEGIN CERTIFICATE-----\n";
    for (std::size_t at = 0; at < text.size(); at += 64)
      out += text.substr(at, 64) + "\n";
    out += "-----END CERTIFICATE-----\n";
  }
  return out;
}

/// Changes one byte at a time: every 29th of each certificate, starting at `first`.
void expect_chain_changes_rejected(const ChainVerifier& verifier, ChainDers ders,
                                   std::size_t first) {
  ASSERT_TRUE(verifier.verify(pem_of_chain(ders)));
  for (std::vector<Byte>& der : ders) {
    for (std::size_t at = first; at < der.size(); at += 29) {
      der[at] ^= 1U;
      EXPECT_FALSE(verifier.verify(pem_of_chain(ders))) << at;
      der[at] ^= 1U;
    }
  }
}

void expect_redfish_response_verifies(std::vector<Byte> report, const std::string& chain) {
  const auto verifier = NvidiaVerifier::create();
  const std::string certificate = nlohmann::json{{"CertificateString", chain}}.dump();
  const auto verdict = [&] {
    const std::string response = nlohmann::json{{"SignedMeasurements", to_base64(report)},
                                                {"Version", "1.1.0"},
                                                {"Certificate", {{"@odata.id", "/redfish/v1/x"}}}}
                                     .dump();
    return verify_file(*verifier, {"response", bytes_of(response), certificate},
                       {std::nullopt, test_time})
        .at(0)
        .verdict;
  };
  EXPECT_EQ(verdict(), Verdict::genuine);
  for (std::size_t at = 0; at < report.size(); at += 37) {
    report[at] ^= 1U;
    EXPECT_EQ(verdict(), Verdict::refused) << at;
    report[at] ^= 1U;
  }
}

TEST(Redfish, BothCertificatesOfTheRootKeyArePinned) {
  const std::string older = shipped_nvidia_file("device_root_2020.pem");
  const std::string chain = shipped_nvidia_file("h100-550.90.07/chain.pem");
  const auto verifier = ChainVerifier::create();
  ChainDers ders = *parse_pem_certificates(chain);
  ders.back() = parse_pem_certificates(older)->front();
  expect_chain_changes_rejected(*verifier, ders, 0);
  // With both roots in one chain, an issuer would take the place of the device.
  EXPECT_EQ(verifier->verify(chain + "\n" + older).error().code, errc::chain_length);
  const TestChain other(good_plan());
  EXPECT_EQ(ChainVerifier::create(other.root())->verify(other.pem(0, 4) + older).error().code,
            errc::chain_root);
}

TEST(Redfish, ReadsTheResponseOfTheAction) {
  expect_redfish_response_verifies(bytes_of_hex(shipped_nvidia_file("h100-550.90.07/report.hex")),
                                   shipped_nvidia_file("h100-550.90.07/chain.pem"));
  const auto both = parse_evidence_json(R"({"evidence": "AAAA", "SignedMeasurements": "BBBB"})");
  EXPECT_EQ(both.value().size(), 2U) << "Neither report may hide the other.";
}

TEST(Redfish, RealChainsAndARealBlackwellReport) {
  const char* const root = std::getenv("DAYMARK_VECTORS");  // NOLINT(concurrency-mt-unsafe)
  if (root == nullptr) GTEST_SKIP() << "DAYMARK_VECTORS is not set";
  const auto verifier = ChainVerifier::create();
  std::set<Digest> devices;
  for (const char* name : {"dgx-h100.json", "gh200.json", "gb200.json"}) {
    for (const auto& resource :
         nlohmann::json::parse(*read_text(std::string(root) + "/frontier/redfish/" + name))) {
      const std::string pem = resource.value("CertificateString", "");
      if (pem.empty()) continue;
      const auto chain = verifier->verify(pem);
      ASSERT_TRUE(chain && chain->check_valid_at(test_time)) << resource.at("@odata.id");
      expect_chain_changes_rejected(*verifier, *parse_pem_certificates(pem), 2 * devices.size());
      devices.insert(chain->device().device);
    }
  }
  EXPECT_EQ(devices.size(), 14U);
  const std::string blackwell = std::string(root) + "/evidence/nvidia-2026/gb100-fsp/";
  expect_redfish_response_verifies(bytes_of_hex(*read_text(blackwell + "report.hex")),
                                   *read_text(blackwell + "chain.pem"));
}

}  // namespace
}  // namespace daymark::evidence
