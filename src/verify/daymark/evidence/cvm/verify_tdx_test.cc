#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

TEST(TdxVerifier, ChecksVersionTypesAndVendor) {
  expect_outcomes(
      IntelHost(),
      {
          {"genuine", [](auto&) {}},
          {"genuine", [](auto& h) { h.use_version_5(2, 584); }},
          {"genuine", [](auto& h) { h.use_version_5(3, 648); }},
          {"genuine", [](auto& h) { h.use_version_5(4, 885); }},
          {"undecided cvm_unsupported", [](auto& h) { h.use_version_5(2, 648); }},
          {"undecided cvm_unsupported", [](auto& h) { h.use_version_5(5, 1000); }},
          {"undecided cvm_unsupported",
           [](auto& h) {
             h.use_version_5(3, 648);
             ++h.header[50];
           }},
          {"undecided cvm_unsupported", [](auto& h) { h.header[0] = 3; }},
          {"undecided cvm_unsupported", [](auto& h) { h.header[0] = 6; }},
          {"undecided cvm_unsupported", [](auto& h) { h.header[2] = 3; }},   // P-384
          {"undecided cvm_unsupported", [](auto& h) { h.header[4] = 0; }},   // SGX
          {"undecided cvm_unsupported", [](auto& h) { h.header[27] = 0; }},  // The vendor
      });
}

TEST(TdxVerifier, ChecksLengthsAndIgnoresPadding) {
  const std::string quote = tdx_quote("");
  EXPECT_EQ(Request{{padded(quote, 8000)}}.outcome(), "genuine");
  for (const std::size_t length : {632U, 766U, 1218U, 1254U}) {
    EXPECT_EQ(Request{{flipped(padded(quote, 8000), length)}}.outcome(), "refused cvm_malformed")
        << length;
  }
  for (const std::size_t type : {764U, 1252U})
    EXPECT_EQ(Request{{flipped(quote, type)}}.outcome(), "undecided cvm_unsupported") << type;
  for (const std::size_t size : {48UL, 632UL, 1000UL, quote.size() - 1})
    EXPECT_EQ(Request{{quote.substr(0, size)}}.outcome(), "undecided cvm_truncated") << size;
}

TEST(TdxVerifier, ChecksTheChain) {
  expect_outcomes(
      IntelHost(),
      {
          {"refused cvm_chain",
           [](auto& h) { h.root.key = h.root.issuer_key = h.ca.issuer_key = "x"; }},
          {"refused cvm_chain", [](auto& h) { h.root.key = "x"; }},
          {"refused cvm_chain", [](auto& h) { h.ca.issuer_key = "x"; }},
          {"refused cvm_chain", [](auto& h) { h.pck.issuer_key = "x"; }},
          {"refused cvm_chain", [](auto& h) { h.ca.issuer = "x"; }},
          {"refused cvm_chain", [](auto& h) { h.pck.issuer = "x"; }},
          {"refused cvm_chain", [](auto& h) { h.ca.is_authority = false; }},
          {"refused cvm_chain", [](auto& h) { h.ca.signs_certificates = false; }},
          {"refused cvm_chain",
           [](auto& h) { h.pck.is_authority = h.pck.signs_certificates = true; }},
          {"refused chain_critical", [](auto& h) { h.pck.extensions = {{"1.2.3", true, {5, 0}}}; }},
          {"refused chain_certificate", [](auto& h) { h.versions.pop_back(); }},
      });
  const std::string quote = tdx_quote("");
  const std::string rootless = padded(quote.substr(0, quote.rfind("-----BEGIN")), quote.size());
  EXPECT_EQ(Request{{rootless}}.outcome(), "refused cvm_chain");
}

TEST(TdxVerifier, ChecksTheValidityOfEachCertificate) {
  for (const auto member :
       {&IntelHost::pck, &IntelHost::ca, &IntelHost::root, &IntelHost::signer}) {
    const auto valid_only_at = [&](std::time_t time) {
      IntelHost host;
      (host.*member).from = (host.*member).until = time;
      Request request = request_for(host);
      request.intel_root = host.root;
      return request.outcome();
    };
    EXPECT_EQ(valid_only_at(now_seconds - 1), "refused chain_expired");
    EXPECT_EQ(valid_only_at(now_seconds), "genuine");
    EXPECT_EQ(valid_only_at(now_seconds + 1), "refused chain_not_yet_valid");
  }
}

TEST(TdxVerifier, ChecksBothRevocationLists) {
  expect_outcomes(
      IntelHost(),
      {
          {"refused cvm_revoked", [](auto& h) { h.pck_crl.serials.push_back(h.pck.serial); }},
          {"refused cvm_revoked", [](auto& h) { h.root_crl.serials.push_back(h.ca.serial); }},
          {"refused cvm_revoked", [](auto& h) { h.root_crl.serials.push_back(h.signer.serial); }},
          {"genuine", [](auto& h) { h.root_crl.serials = {h.pck.serial}; }},
          {"genuine", [](auto& h) { h.pck_crl.serials.clear(); }},
          {"undecided collateral_missing", [](auto& h) { h.pck_crl.issuer = "Processor CA"; }},
      });
  IntelHost host;
  Request request = request_for(host);
  host.pck_crl.serials = {host.pck.serial};
  request.collateral->push_back(host.pck_crl.der());
  EXPECT_EQ(request.outcome(), "refused cvm_revoked") << "An earlier list hides the revocation.";
  host.pck_crl.from = now_seconds + 1;
  request.collateral->back() = host.pck_crl.der();
  EXPECT_EQ(request.outcome(), "genuine") << "The list is later than the time of the verdict.";
}

TEST(TdxVerifier, ChecksEachSignature) {
  expect_outcomes(IntelHost(),
                  {
                      {"refused tdx_attestation_key", [](auto& h) { h.enclave_key = "x"; }},
                      {"refused tdx_attestation_key", [](auto& h) { h.certified_key = "x"; }},
                      {"refused tdx_attestation_key", [](auto& h) { h.enclave[383] = 1; }},
                      {"refused cvm_signature", [](auto& h) { h.quote_key = "x"; }},
                  });
}

TEST(TdxVerifier, AcceptsCollateralOnlyFromItsSigner) {
  const char* const forged = "refused collateral_signature";
  expect_outcomes(
      IntelHost(),
      {
          {forged, [](auto& h) { h.tcb_key = h.pck.key; }},
          {forged, [](auto& h) { h.tcb_key = h.ca.key; }},
          {forged, [](auto& h) { h.tcb_key = h.root.key; }},
          {forged, [](auto& h) { h.identity_key = h.ca.key; }},
          {forged, [](auto& h) { h.root_crl.issuer_key = h.ca.key; }},
          {forged, [](auto& h) { h.pck_crl.issuer_key = h.pck.key; }},
          {forged, [](auto& h) { h.signer.issuer_key = "x"; }},
          {forged,
           [](auto& h) {
             h.signer.issuer = h.ca.name;
             h.signer.issuer_key = h.ca.key;
           }},
          {"undecided collateral_missing",
           [](auto& h) { h.signer.name = "Intel SGX Other Signing"; }},
          {forged, [](auto& h) { h.signer.is_authority = h.signer.signs_certificates = true; }},
      });
  IntelHost host;
  host.signer.name = "Intel SGX Other Signing";
  host.signer.key = host.tcb_key = host.identity_key = "x";
  Request request = request_for(host);
  request.collateral->push_back(IntelHost().signer.der());
  EXPECT_EQ(request.outcome(), forged);
}

TEST(TdxVerifier, NeedsCurrentCollateralForThisPlatform) {
  const char* const stale = "undecided collateral_not_current";
  const char* const missing = "undecided collateral_missing";
  expect_outcomes(IntelHost(),
                  {
                      {stale, [](auto& h) { h.tcb["nextUpdate"] = "2026-02-25T06:13:19Z"; }},
                      {stale, [](auto& h) { h.tcb["issueDate"] = "2026-02-25T06:13:21Z"; }},
                      {stale, [](auto& h) { h.identity["nextUpdate"] = "2026-02-25T06:13:19Z"; }},
                      {stale, [](auto& h) { h.identity["issueDate"] = "2026-02-25T06:13:21Z"; }},
                      {stale, [](auto& h) { h.root_crl.until = now_seconds - 1; }},
                      {stale, [](auto& h) { h.root_crl.from = now_seconds + 1; }},
                      {stale, [](auto& h) { h.pck_crl.until = now_seconds - 1; }},
                      {stale, [](auto& h) { h.pck_crl.from = now_seconds + 1; }},
                      {missing, [](auto& h) { h.tcb["id"] = "SGX"; }},
                      {missing, [](auto& h) { h.identity["id"] = "QE"; }},
                      {missing, [](auto& h) { h.tcb["fmspc"] = "B0C06F000001"; }},
                      {missing, [](auto& h) { h.tcb["pceId"] = "0001"; }},
                      {"genuine", [](auto& h) { h.tcb["fmspc"] = "b0c06f000000"; }},
                  });
  for (const char* const part :
       {"root_ca_crl", "pck_crl", "tcb_info", "qe_identity", "tcb_info_issuer_chain"}) {
    Json collateral = IntelHost().collateral();
    collateral.erase(part);
    const Request request{.files = {tdx_quote("")}, .collateral = std::vector{collateral.dump()}};
    EXPECT_EQ(request.outcome(), missing) << part;
  }
}

TEST(TdxVerifier, UsesTheNewestCollateralInAnyOrder) {
  IntelHost host;
  Request request = request_for(host);
  host.tcb["tcbEvaluationDataNumber"] = 19;
  host.tcb["tcbLevels"][0]["tcb"]["pcesvn"] = 6;
  // This is the form in which Intel's service responds. Indenting it does no harm.
  const Json response{{"tcbInfo", host.tcb},
                      {"signature", host.collateral()["tcb_info_signature"]}};
  request.collateral->push_back(response.dump(2));
  EXPECT_EQ(request.outcome(), "undecided tdx_tcb_status");
  request.collateral->front().swap(request.collateral->back());
  EXPECT_EQ(request.outcome(), "undecided tdx_tcb_status");
}

TEST(TdxVerifier, ChecksTheQuotingEnclave) {
  expect_outcomes(
      IntelHost(),
      {
          {"refused tdx_enclave", [](auto& h) { h.enclave[159] = 0; }},        // The signer
          {"refused tdx_enclave", [](auto& h) { h.enclave[256] = 1; }},        // The product
          {"refused tdx_enclave", [](auto& h) { h.enclave[16] = 1; }},         // MISCSELECT
          {"refused tdx_enclave", [](auto& h) { h.enclave[48] = 0x13; }},      // Debugging
          {"genuine", [](auto& h) { h.enclave[48] = h.enclave[56] = 0x15; }},  // Masked bits
          {"refused tdx_enclave",
           [](auto& h) { h.identity["attributes"] = h.identity["attributesMask"] = "11"; }},
          {"genuine",
           [](auto& h) {
             h.enclave[16] = 1;
             h.identity["miscselectMask"] = "00000000";
           }},
          {"undecided tdx_tcb_status", [](auto& h) { h.enclave[258] = 4; }},
          {"refused tdx_no_tcb_level", [](auto& h) { h.enclave[258] = 2; }},
      });
}

TEST(TdxVerifier, ComparesEveryComponentOfTheTcb) {
  for (std::size_t i = 0; i < 17 + 14; ++i) {
    IntelHost host;
    host.versions[0] = '\xc8';  // A higher component does not make up for a lower one.
    char& version = i < 17 ? host.versions[i] : host.body[i - 15];
    version = 4;
    EXPECT_EQ(Request{{host.quote()}}.outcome(), "undecided tdx_tcb_status") << i;
    version = 2;
    EXPECT_EQ(Request{{host.quote()}}.outcome(), "refused tdx_no_tcb_level") << i;
  }
}

TEST(TdxVerifier, ChecksTheModuleWithAndWithoutAMajorVersion) {
  for (const char major : {'\0', '\1'}) {
    IntelHost host;
    host.body[1] = major;
    expect_outcomes(host,
                    {
                        {"genuine", [](auto& h) { h.body[0] = 6; }},
                        {"undecided tdx_tcb_status", [](auto& h) { h.body[0] = 4; }},
                        {"refused tdx_no_tcb_level", [](auto& h) { h.body[0] = 2; }},
                        {"refused tdx_module", [](auto& h) { h.body[1] = 2; }},
                        {"refused tdx_module", [](auto& h) { h.body[111] = 1; }},  // MRSIGNERSEAM
                        {"refused tdx_module", [](auto& h) { h.body[119] = 1; }},  // SEAMATTRIBUTES
                    });
    host.tcb["tcbLevels"][0]["tcb"]["tdxtcbcomponents"][0]["svn"] = 9;
    host.tcb["tcbLevels"][0]["tcb"]["tdxtcbcomponents"][1]["svn"] = 9;
    EXPECT_EQ(request_for(host).outcome(), major == 0 ? "undecided tdx_tcb_status" : "genuine");
  }
}

TEST(TdxVerifier, ReportsTheWorstStatusWhichAPolicyMayAccept) {
  // The columns are the platform, the enclave, the module and the result.
  const std::vector<std::array<std::string, 4>> rows{
      {"SWHardeningNeeded", "UpToDate", "UpToDate", "SWHardeningNeeded"},
      {"ConfigurationNeeded", "UpToDate", "UpToDate", "ConfigurationNeeded"},
      {"SWHardeningNeeded", "OutOfDate", "UpToDate", "OutOfDate"},
      {"SWHardeningNeeded", "UpToDate", "OutOfDate", "OutOfDate"},
      {"ConfigurationNeeded", "OutOfDate", "UpToDate", "OutOfDateConfigurationNeeded"},
      {"NewStatus", "OutOfDate", "UpToDate", "NewStatus"},
      {"Revoked", "OutOfDate", "UpToDate", "Revoked"},
      {"NewStatus", "Revoked", "UpToDate", "Revoked"},
      {"OutOfDate", "UpToDate", "Revoked", "Revoked"}};
  for (const auto& [platform, enclave, seam, worst] : rows) {
    IntelHost host;
    host.tcb["tcbLevels"][0]["tcbStatus"] = platform;
    host.identity["tcbLevels"][0]["tcbStatus"] = enclave;
    host.tcb["tdxModuleIdentities"][0]["tcbLevels"][0]["tcbStatus"] = seam;
    Request request = request_for(host);
    const std::string outcome =
        worst == "Revoked" ? "refused tdx_tcb_revoked" : "undecided tdx_tcb_status";
    EXPECT_EQ(request.outcome(), outcome) << worst;
    EXPECT_EQ(request.verify().vms.at(0).quote.claims.value().tcb_status, worst);
    request.policy = R"({"tcb_accepted": ["OutOfDate"]})";
    EXPECT_EQ(request.outcome(), worst == "OutOfDate" ? "genuine" : outcome) << worst;
  }
}

TEST(TdxVerifier, UsesTheHighestLevelThatIsMetAndItsAdvisories) {
  IntelHost host;
  host.tcb["tcbLevels"][0].swap(host.tcb["tcbLevels"][1]);
  EXPECT_EQ(request_for(host).outcome(), "genuine");
  host.versions[3] = host.body[0] = 3;
  EXPECT_EQ(
      Json::parse(to_json(request_for(host).verify()))["answer"]["vms"][0]["tcb"]["advisories"]
          .dump(),
      R"(["INTEL-SA-1","INTEL-SA-2"])");
}

TEST(TdxVerifier, ChecksTheGuestAttributes) {
  IntelHost host;
  host.use_version_5(3, 648);
  expect_outcomes(host, {
                            {"refused cvm_debug", [](auto& h) { h.body[120] = 0x01; }},
                            {"refused cvm_debug", [](auto& h) { h.body[120] = 0x10; }},
                            {"refused cvm_debug", [](auto& h) { h.body[120] = 0x20; }},
                            {"refused cvm_debug", [](auto& h) { h.body[120] = 0x40; }},
                            {"refused cvm_migration", [](auto& h) { h.body[123] = 0x30; }},
                            {"refused tdx_sept_ve", [](auto& h) { h.body[123] = 0; }},
                            {"genuine", [](auto& h) { h.body[123] = 0x50; }},  // Protection keys
                            {"refused tdx_service_td", [](auto& h) { h.body[600] = 1; }},
                            {"refused tdx_service_td", [](auto& h) { h.body[647] = 1; }},
                        });
  host.body[120] = 1;
  host.tcb["id"] = "SGX";
  EXPECT_EQ(request_for(host).outcome(), "refused cvm_debug") << "It needs no collateral.";
}

TEST(TdxVerifier, ReplaysBothLogsForEachRegister) {
  const MeasuredBoot boot;
  for (std::size_t changed = 0; changed <= 4; ++changed) {
    IntelHost host;
    host.body = flipped(host.body, 328 + 48 * changed);  // The report data follows RTMR3.
    const char* const outcome = changed == 4 ? "genuine" : "refused cvm_log_mismatch";
    for (const std::string& log : {boot.ccel, boot.dstack.dump()}) {
      const Json answer{{"quote", hex(host.quote())}, {"log", base64(log)}};
      EXPECT_EQ(Request{{answer.dump()}}.outcome(), outcome) << changed;
      EXPECT_EQ((Request{.files = {host.quote()}, .log = log}.outcome()), outcome) << changed;
    }
  }
  for (const std::string& log : {std::string(), std::string("text"), boot.ccel.substr(0, 200)}) {
    EXPECT_EQ((Request{.files = {tdx_quote("")}, .log = log}.outcome()),
              "undecided cvm_log_unreadable");
  }
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
