#include "daymark/collateral/fetch.h"

#include "daymark/collateral/vendors_internal.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/verify.h"

namespace daymark::collateral {

namespace {

Result<void> fetch_for_quote(const cvm::EvidenceGroup& group, const cvm::VendorRoots& roots,
                             Downloads& downloads) {
  if (group.platform == cvm::Platform::tdx) return fetch_intel(group.quote, roots.intel, downloads);
  if (group.platform == cvm::Platform::snp) return fetch_amd(group, roots, downloads);
  return group.quote_path.empty() ? ok() : fail(errc::cvm_unreadable);
}

Outcome<void> fetch_for_file(const std::string& file, const VendorTrust& trust,
                             Downloads& downloads) {
  DAYMARK_TRY(auto content, downloads.context().read(file));
  DAYMARK_TRY(const cvm::FoundAnswer found,
              cvm::find_answer(file, evidence::unwrapped(std::move(content))));
  if (found.groups.empty()) return refuse(errc::fetch_no_evidence, {});
  for (const cvm::EvidenceGroup& group : found.groups) {
    if (const auto done = fetch_for_quote(group, trust.roots, downloads); !done)
      downloads.add_missing(group.quote_path, done.error());
    for (const cvm::DeviceReport& device : group.devices) {
      if (const auto done = fetch_nvidia(device.item, trust, downloads); !done)
        downloads.add_missing(device.name, done.error());
    }
  }
  return {};
}

}  // namespace

Result<FetchReport> fetch_collateral(std::span<const std::string> files,
                                     const FetchContext& context) {
  DAYMARK_TRY(auto roots, cvm::VendorRoots::built_in());
  DAYMARK_TRY(auto reports, evidence::NvidiaVerifier::create());
  DAYMARK_TRY(auto chains, evidence::ChainVerifier::create());
  DAYMARK_TRY(auto rims, evidence::RimVerifier::create());
  const VendorTrust trust{std::move(roots), std::move(reports), std::move(chains), std::move(rims)};
  Downloads downloads(context);
  for (const std::string& file : files) {
    if (const auto done = fetch_for_file(file, trust, downloads); !done)
      downloads.add_missing(file, {done.error().error, {}, done.error().detail});
  }
  return downloads.report();
}

}  // namespace daymark::collateral
