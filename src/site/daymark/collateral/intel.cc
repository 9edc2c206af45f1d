// Version 4 of Intel's Provisioning Certification Service (PCS), and its caching service (PCCS).
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/collateral/downloads_internal.h"
#include "daymark/evidence/cvm/errors.h"

namespace daymark::collateral {

namespace {

struct IntelClient {
  const cvm::Signer& root;
  Downloads& downloads;
  const Service& service = downloads.context().services.intel;

  /// The signer's certificate comes in a header. It is saved with the document, so that neither can
  /// be in the directory without the other.
  [[nodiscard]] Outcome<Document> with_signer(const Download& response, std::string_view member,
                                              const cvm::IntelDocument& document,
                                              std::string_view header) const {
    const std::string encoded(net::header_of(response.headers, header));
    const std::string pem = net::query_value("chain=" + encoded, "chain").value_or("");
    const auto chain = cvm::parse_certificates(bytes_of(pem));
    if (!chain) return response.reject(fmt::format("no certificates in the header {}", header));
    const cvm::VendorCertificate& signer = chain->front();
    if (signer.common_name != "Intel SGX TCB Signing" || !root.issued(signer) ||
        !cvm::Signer(signer).key.verifies_pair(bytes_of(document.text), document.signature))
      return response.reject();
    return Document{fmt::format(R"({{"{}":{},"signature":"{}","issuer_chain":"{}"}})", member,
                                document.text, to_hex(document.signature), to_hex(*signer.der)),
                    "json", document.valid_until};
  }

  [[nodiscard]] Outcome<Document> tcb_info(ByteView fmspc) const {
    DAYMARK_TRY(const Download response,
                downloads.request(service, "/tdx/certification/v4/tcb?fmspc=" + to_hex(fmspc)));
    const cvm::Collateral found = response.parse();
    if (found.platforms.empty() || !equal(found.platforms[0].fmspc, fmspc))
      return response.reject();
    // Some caches keep the header's name from version 3.
    constexpr std::string_view old_header = "SGX-TCB-Info-Issuer-Chain";
    const bool is_old = !net::header_of(response.headers, old_header).empty();
    return with_signer(response, "tcbInfo", found.platforms[0],
                       is_old ? old_header : "TCB-Info-Issuer-Chain");
  }

  [[nodiscard]] Outcome<Document> enclave_identity() const {
    DAYMARK_TRY(const Download response,
                downloads.request(service, "/tdx/certification/v4/qe/identity"));
    const cvm::Collateral found = response.parse();
    if (found.enclaves.empty()) return response.reject();
    return with_signer(response, "enclaveIdentity", found.enclaves[0],
                       "SGX-Enclave-Identity-Issuer-Chain");
  }

  /// Intel publishes this list on another host. A user who names a mirror never contacts that host.
  [[nodiscard]] Outcome<Document> root_crl() const {
    const std::string file = "/IntelSGXRootCA.der";
    if (trim_right(service.url, "/") == intel_pcs_url)
      return downloads.request_crl(downloads.context().services.intel_certificates, file, root);
    auto from_pccs = downloads.request_crl(service, "/sgx/certification/v4/rootcacrl", root);
    if (from_pccs) return from_pccs;
    const auto from_copy = downloads.request_crl(service, file, root);
    return from_copy ? from_copy : from_pccs;
  }
};

}  // namespace

Result<void> fetch_intel(ByteView content, const cvm::Signer& root, Downloads& downloads) {
  DAYMARK_TRY(const cvm::TdxQuote quote, cvm::parse_tdx_quote(content));
  DAYMARK_TRY(const auto chain, cvm::parse_certificates(quote.chain));
  if (chain.size() < 2) return fail(errc::cvm_chain);
  const cvm::Signer issuer(chain[1]);
  if (!root.issued(chain[1]) || !issuer.issued(chain[0])) return fail(errc::cvm_chain);
  DAYMARK_TRY(const cvm::PckPlatform platform, cvm::parse_pck_platform(chain[0]));
  const std::string ca = chain[1].common_name.contains("Processor") ? "processor" : "platform";
  const std::string crl_path = "/sgx/certification/v4/pckcrl?ca=" + ca + "&encoding=der";
  const IntelClient client{root, downloads};
  downloads.save("intel-tcb-" + to_hex(platform.fmspc), client.tcb_info(platform.fmspc));
  downloads.save("intel-qe-identity", client.enclave_identity());
  downloads.save("intel-" + ca + "-crl", downloads.request_crl(client.service, crl_path, issuer));
  downloads.save("intel-root-crl", client.root_crl());
  return ok();
}

}  // namespace daymark::collateral
