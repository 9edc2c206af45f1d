#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

TEST(SnpVerifier, ChecksVersionAndAlgorithm) {
  expect_outcomes(AmdHost(), {
                                 {"genuine", [](auto& h) { h.body[0] = 2; }},
                                 {"genuine", [](auto& h) { h.body[0] = 5; }},
                                 {"undecided cvm_unsupported", [](auto& h) { h.body[0] = 1; }},
                                 {"undecided cvm_unsupported", [](auto& h) { h.body[0] = 99; }},
                                 {"undecided cvm_unsupported", [](auto& h) { h.body[0x34] = 2; }},
                                 {"undecided cvm_unsupported",
                                  [](auto& h) { h.body[0x48] = 8; }},  // A reserved kind of key
                                 // The host, and not the guest, requested this report.
                                 {"undecided cvm_unsupported",
                                  [](auto& h) { h.body.replace(0x30, 4, 4, '\xff'); }},
                             });
  EXPECT_EQ(Request{{snp_report("").substr(0, 1183)}}.outcome(), "undecided cvm_truncated");
  EXPECT_EQ(request_for(AmdHost("Venice")).outcome(), "undecided snp_issuer_unknown");
}

TEST(SnpVerifier, ChecksTheChainAndSignature) {
  expect_outcomes(
      AmdHost(),
      {
          {"refused cvm_signature", [](auto& h) { h.report_key = "p384 other"; }},
          {"refused cvm_chain", [](auto& h) { h.leaf.issuer_key = h.root.key; }},
          {"refused cvm_chain", [](auto& h) { h.intermediate.is_authority = false; }},
          {"refused cvm_chain", [](auto& h) { h.intermediate.issuer = "ARK-Milan"; }},
          {"refused cvm_chain",
           [](auto& h) { h.leaf.issuer = h.intermediate.name = "SEV-VLEK-Genoa"; }},
          {"refused cvm_chain",
           [](auto& h) { h.root.key = h.root.issuer_key = h.intermediate.issuer_key = "rsa 2"; }},
          // Milan's keys cannot vouch for a Genoa.
          {"refused cvm_chain",
           [](auto& h) {
             h.intermediate = AmdHost("Milan").intermediate;
             h.leaf.issuer = h.intermediate.name;
           }},
      });
}

TEST(SnpVerifier, ChecksTheValidityOfEachCertificate) {
  for (const auto member : {&AmdHost::leaf, &AmdHost::intermediate, &AmdHost::root}) {
    const auto valid_only_at = [&](std::time_t time) {
      AmdHost host;
      (host.*member).from = (host.*member).until = time;
      Request request = request_for(host);
      request.amd_root = host.root;
      return request.outcome();
    };
    EXPECT_EQ(valid_only_at(now_seconds - 1), "refused chain_expired");
    EXPECT_EQ(valid_only_at(now_seconds), "genuine");
    EXPECT_EQ(valid_only_at(now_seconds + 1), "refused chain_not_yet_valid");
  }
}

TEST(SnpVerifier, ComparesTheCertificateWithTheReport) {
  for (const std::string product : {"Milan", "Genoa", "Turin"}) {
    SCOPED_TRACE(product);
    expect_outcomes(AmdHost(product),
                    {
                        {"genuine", [](auto&) {}},
                        {"refused snp_other_chip", [](auto& h) { h.body[0x48] = 4; }},  // VLEK
                        {"refused snp_other_chip", [](auto& h) { h.body[0x1A0] = 1; }},
                        {"refused snp_other_chip", [](auto& h) { h.body[0x1DF] = 1; }},
                        {"refused snp_other_chip", [](auto& h) { h.leaf.extensions.pop_back(); }},
                    });
    for (std::size_t at = 0x180; at < 0x188; ++at) {
      AmdHost host(product);
      if (host.body[at] == 0) continue;  // It is reserved.
      ++host.body[at];
      EXPECT_EQ(request_for(host).outcome(), "refused snp_other_tcb") << at;
    }
    EXPECT_EQ(request_for(AmdHost(product)).verify().notes.contains(errc::note_milan),
              product == "Milan");
  }
}

TEST(SnpVerifier, NamesNoChipForAVlek) {
  AmdHost host("Genoa", true);
  const AnswerVerdict answer = request_for(host).verify();
  ASSERT_EQ(outcome_of(answer), "genuine");
  EXPECT_EQ(answer.vms.at(0).quote.claims->hardware_id, "");
  EXPECT_TRUE(answer.notes.contains(errc::note_vlek));
  host.body[0x48] = 0;
  EXPECT_EQ(request_for(host).outcome(), "refused snp_other_chip");
}

TEST(SnpVerifier, FindsItsCertificateAmongOthersOrInTheAnswer) {
  AmdHost host;
  Request request{.files = {host.report()},
                  .collateral = AmdHost("Turin").collateral(),
                  .source = CollateralSource::collection};
  EXPECT_EQ(request.outcome(), "undecided snp_certificate_missing");
  const std::string chain = host.leaf.pem() + host.intermediate.pem();
  request.files = {Json{{"report", hex(host.report())}, {"chain", chain}}.dump()};
  EXPECT_EQ(request.outcome(), "genuine");
  host.leaf.until = now_seconds - 1;
  request.files = {host.report()};
  request.collateral->push_back(host.leaf.pem() + chain);
  EXPECT_EQ(request.outcome(), "genuine");
}

TEST(SnpVerifier, RefusesAChangedReportWithADirectoryOfCertificates) {
  for (const AmdHost& host : {AmdHost(), AmdHost("Turin"), AmdHost("Genoa", true)}) {
    Request request = request_for(host);
    request.source = CollateralSource::collection;
    ASSERT_EQ(request.outcome(), "genuine");
    for (const std::size_t at : {0x48U, 0x180U, 0x187U, 0x1A0U, 0x1DFU}) {
      Request changed = request;
      changed.files[0][at] = static_cast<char>(changed.files[0][at] ^ 5);
      EXPECT_EQ(changed.outcome(), "refused cvm_signature") << at;
    }
  }
}

TEST(SnpVerifier, AccusesNoReportWhoseCertificateMayBeMissing) {
  for (const bool is_vlek : {false, true}) {
    AmdHost host("Genoa", is_vlek);
    host.report_key = "p384 other";
    if (!is_vlek) ++host.body[0x187];  // A firmware update gives the chip a new key.
    Request request = request_for(host);
    EXPECT_EQ(request.verify().verdict, Verdict::refused);
    request.source = CollateralSource::collection;
    EXPECT_EQ(request.outcome(),
              is_vlek ? "undecided snp_signer_unclear" : "undecided snp_certificate_missing");
  }
}

TEST(SnpVerifier, ChecksTheGuestPolicyAndRevocation) {
  AmdHost host;
  EXPECT_TRUE(request_for(host).verify().notes.contains(errc::note_amd_revocation));
  host.crl = CrlSpec{host.root.name, host.root.key};
  EXPECT_FALSE(request_for(host).verify().notes.contains(errc::note_amd_revocation));
  expect_outcomes(host, {
                            {"refused cvm_migration", [](auto& h) { h.body[10] = 0x07; }},
                            {"refused cvm_debug", [](auto& h) { h.body[10] = 0x0B; }},
                            {"genuine", [](auto& h) { h.crl->serials = {h.leaf.serial}; }},
                            {"genuine", [](auto& h) { h.crl->until = now_seconds - 1; }},
                        });
  host.crl->serials.push_back(host.intermediate.serial);
  expect_outcomes(
      host, {
                {"refused cvm_revoked", [](auto&) {}},
                {"refused cvm_revoked", [](auto& h) { h.crl->until = now_seconds - 1; }},
                {"refused collateral_signature", [](auto& h) { h.crl->issuer_key = "rsa 2"; }},
                {"genuine", [](auto& h) { h.crl->issuer = "ARK-Milan"; }},
            });
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
