#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/platform_testing.h"

namespace daymark::evidence::cvm::simulated {
namespace {

/// Intel's collateral as separate files, each of which is needed.
std::vector<std::string> intel_files() {
  const IntelHost host;
  const Json all = host.collateral();
  return {
      host.signer.der(), host.root_crl.der(), host.pck_crl.der(),
      Json{{"tcbInfo", host.tcb}, {"signature", all["tcb_info_signature"]}}.dump(),
      Json{{"enclaveIdentity", host.identity}, {"signature", all["qe_identity_signature"]}}.dump()};
}

/// Changes each byte of one file in turn.
void expect_each_byte_matters(Request request, std::size_t index) {
  const std::string file = std::exchange(request.collateral->at(index), "");
  const Collateral others = collateral_of(request);
  const VendorRoots roots = roots_of(request);
  const ByteView quote = bytes_of(request.files[0]);
  const auto passes = [&](const std::string& content) {
    Collateral collateral = others;
    if (!collateral.add("file", bytes_of(content))) return false;
    const QuoteContext context{roots, collateral, test_time};
    QuoteVerdict verdict = quote.size() == 1184 ? verify_snp_report(quote, {}, context)
                                                : verify_tdx_quote(quote, {}, context);
    // AMD's list is optional otherwise.
    EvidencePolicy policy;
    policy.demand = {"revocation"};
    apply_vm_policy(&policy, verdict);
    return verdict.item.verdict == Verdict::genuine;
  };
  ASSERT_TRUE(passes(file));
  const std::size_t signature = file.find("\"signature\"");
  for (std::size_t at = 0; at < file.size(); ++at) {
    if (at > signature && at % 8 == 5) continue;  // That bit is the case of a hexadecimal digit.
    EXPECT_FALSE(passes(flipped(file, at))) << "file " << index << ", byte " << at;
  }
}

TEST(VendorCollateral, IsNeverGenuineWithAChangedByteOfIntels) {
  const Request request{.files = {tdx_quote("")}, .collateral = intel_files()};
  for (std::size_t file = 0; file < request.collateral->size(); ++file)
    expect_each_byte_matters(request, file);
}

TEST(VendorCollateral, IsNeverGenuineWithAChangedByteOfAmds) {
  AmdHost host;
  host.crl = CrlSpec{host.root.name, host.root.key};
  for (const std::size_t file : {0U, 1U, 3U})  // The copy of the root is not used.
    expect_each_byte_matters(request_for(host), file);
}

TEST(VendorCollateral, AddsNothingFromADamagedFile) {
  Json damaged = IntelHost().collateral();
  damaged["qe_identity_signature"] = "00";
  const std::string pem = IntelHost().signer.pem();
  for (const std::string& file : {damaged.dump(), pem + pem.substr(0, 200), std::string("{}"),
                                  padded(pem, collateral_file_max + 1)}) {
    Collateral collateral;
    const Result<void> added = collateral.add("file", bytes_of(file));
    EXPECT_TRUE(!added && added.error().code == errc::collateral_form);
    EXPECT_TRUE(collateral.certificates.empty() && collateral.platforms.empty());
  }
}

TEST(VendorCollateral, ListsOtherFilesOfADirectoryButRejectsThemByName) {
  const auto directory = TemporaryDirectory::make().value();
  const std::string& path = directory.path();
  const std::vector<std::string> notes{path + "/notes.txt"};
  ASSERT_TRUE(make_folder(path + "/amd"));
  ASSERT_TRUE(write_text(path + "/amd/vcek", AmdHost().leaf.der()));
  ASSERT_TRUE(write_text(notes[0], "Fetched on Monday."));
  const Collateral collateral = read_collateral({&path, 1}).value();
  EXPECT_EQ(collateral.certificates.at(0).second, CollateralSource::collection);
  EXPECT_EQ(collateral.skipped_files, notes);
  EXPECT_FALSE(read_collateral(notes));
}

}  // namespace
}  // namespace daymark::evidence::cvm::simulated
