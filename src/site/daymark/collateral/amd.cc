// AMD's Key Distribution Service (KDS). It limits requests, so certificates are fetched only once.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/collateral/downloads_internal.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/quote_verdict.h"

namespace daymark::collateral {

namespace {

constexpr std::size_t turin_chip_id_size = 8;

/// The products that could have made the report. The KDS lists Siena and Bergamo under Genoa.
std::vector<std::string> possible_products(const cvm::SnpReport& report) {
  if (report.version < 3 || cvm::is_zero(report.cpuid)) {
    if (!cvm::is_zero(report.chip_id) && cvm::is_zero(report.chip_id.subspan(turin_chip_id_size)))
      return {"Turin"};
    return std::vector{std::string("Milan"), std::string("Genoa")};
  }
  const unsigned family = report.cpuid[0];
  const unsigned extended_model = report.cpuid[1] / 16U;
  if (family == 0x19 && extended_model == 0) return {"Milan"};
  if (family == 0x19 && (extended_model == 1 || extended_model == 0xA)) return {"Genoa"};
  if (family == 0x1A && extended_model <= 1) return {"Turin"};
  return {};
}

std::string vcek_path(const cvm::SnpReport& report, const std::string& product) {
  const ByteView chip =
      product == "Turin" ? report.chip_id.first(turin_chip_id_size) : report.chip_id;
  std::string out = fmt::format("/vcek/v1/{}/{}", product, to_hex(chip));
  for (const cvm::SnpComponent& component : cvm::snp_components(report, product)) {
    std::string_view name = component.name;
    if (name == "boot_loader") name = "bl";
    if (name == "microcode") name = "ucode";
    out += fmt::format("{}{}SPL={}", out.contains('?') ? '&' : '?', name, component.version);
  }
  return out;
}

struct AmdClient {
  const cvm::EvidenceGroup& group;
  const cvm::SnpReport& report;
  const cvm::VendorRoots& roots;
  Downloads& downloads;
  const FetchContext& context = downloads.context();

  /// Returns the product if the user already has a valid certificate for the report.
  [[nodiscard]] std::optional<std::string> certified_product() const {
    auto certificates = cvm::parse_certificates(bytes_of(context.chain))
                            .value_or(std::vector<cvm::VendorCertificate>());
    certificates.insert(certificates.end(), group.certificates.begin(), group.certificates.end());
    const cvm::QuoteVerdict verdict =
        cvm::verify_snp_report(group.quote, certificates, {roots, context.saved, context.now});
    if (!verdict.claims || verdict.item.reason.code == errc::chain_expired) return std::nullopt;
    for (const char* const product : {"Milan", "Turin"})
      if (verdict.claims->processor.contains(product)) return product;
    return "Genoa";
  }

  [[nodiscard]] Outcome<Document> request_vcek(const std::string& product, bool is_guess) const {
    DAYMARK_TRY(const Download response,
                downloads.request(context.services.amd, vcek_path(report, product)));
    const cvm::Collateral found = response.parse();
    if (found.certificates.empty()) return response.reject();
    const cvm::VendorCertificate& vcek = found.certificates[0].first;
    const cvm::Collateral none;
    const Errc reason = cvm::verify_snp_report(group.quote, {&vcek, 1}, {roots, none, context.now})
                            .item.reason.code;
    // The chip's certificate is also needed to refuse a changed report. If the product is a guess,
    // a signature that fails may only mean that the guess was wrong.
    if (reason == errc::snp_other_chip || reason == errc::snp_other_tcb ||
        (is_guess && reason == errc::cvm_signature))
      return response.reject("the certificate did not sign the report");
    if (!has_issuer(vcek, product)) return response.reject();
    return Document{std::string(text_of(*vcek.der)), "der", vcek.valid_until};
  }

  [[nodiscard]] cvm::Signer root_of(const std::string& product) const {
    return cvm::Signer(
        *std::ranges::find(roots.amd, "ARK-" + product, &cvm::VendorCertificate::common_name));
  }

  /// Fetches the intermediate certificate (ASK) if AMD has replaced the built-in one.
  [[nodiscard]] bool has_issuer(const cvm::VendorCertificate& vcek,
                                const std::string& product) const {
    const cvm::Signer root = root_of(product);
    const auto is_issuer = [&](const cvm::VendorCertificate& ask) {
      return ask.common_name == "SEV-" + product && root.issued(ask) &&
             cvm::Signer(ask).issued(vcek);
    };
    if (std::ranges::any_of(roots.amd_intermediates, is_issuer)) return true;
    const auto response =
        downloads.request(context.services.amd, "/vcek/v1/" + product + "/cert_chain");
    if (!response) downloads.add_missing("amd-ask-" + product, response.error());
    const cvm::Collateral found = response ? response->parse() : cvm::Collateral();
    if (found.certificates.empty() || !is_issuer(found.certificates[0].first)) return false;
    const cvm::VendorCertificate& ask = found.certificates[0].first;
    downloads.save("amd-ask-" + product,
                   Document{std::string(text_of(*ask.der)), "der", ask.valid_until});
    return true;
  }

  /// Returns the product that has the chip. If none has it, every attempt is listed as missing.
  [[nodiscard]] std::optional<std::string> fetch_vcek(std::span<const std::string> products) const {
    std::vector<MissingCollateral> attempts;
    for (const std::string& product : products) {
      const std::string name =
          fmt::format("amd-vcek-{}-{:.16}-{}", product, to_hex(report.chip_id), to_hex(report.tcb));
      const Outcome<Document> vcek = request_vcek(product, products.size() > 1);
      if (vcek) {
        downloads.save(name, vcek);
        return product;
      }
      attempts.push_back({name, vcek.error()});
    }
    for (const MissingCollateral& attempt : attempts)
      downloads.add_missing(attempt.name, attempt.reason);
    return std::nullopt;
  }

  void fetch_crl(const std::string& product) const {
    const std::string_view kind = report.is_signed_by_vlek ? "vlek" : "vcek";
    const std::string path = fmt::format("/{}/v1/{}/crl", kind, product);
    downloads.save(fmt::format("amd-crl-{}-{}", product, kind),
                   downloads.request_crl(context.services.amd, path, root_of(product)));
  }
};

}  // namespace

Result<void> fetch_amd(const cvm::EvidenceGroup& group, const cvm::VendorRoots& roots,
                       Downloads& downloads) {
  DAYMARK_TRY(const cvm::SnpReport report, cvm::parse_snp_report(group.quote));
  const AmdClient client{group, report, roots, downloads};
  if (const auto product = client.certified_product()) {
    client.fetch_crl(*product);
    return ok();
  }
  const std::vector<std::string> products = possible_products(report);
  if (products.empty()) return fail(errc::snp_issuer_unknown);
  const bool names_chip = !report.is_signed_by_vlek && !cvm::is_zero(report.chip_id);
  const auto product = names_chip ? client.fetch_vcek(products) : std::nullopt;
  if (product || products.size() == 1) client.fetch_crl(product.value_or(products[0]));
  if (names_chip) return ok();
  return fail(report.is_signed_by_vlek ? errc::fetch_vlek : errc::fetch_chip_hidden);
}

}  // namespace daymark::collateral
