// AMD's root for a product certifies an intermediate key, which certifies the key that signs
// reports. That key belongs to one TCB, and to one chip (VCEK) or one cloud (VLEK).
#include <algorithm>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/quote_verdict.h"
#include "daymark/evidence/pki/der_internal.h"

namespace daymark::evidence::cvm {

namespace {

/// `suffix` follows 1.3.6.1.4.1.3704.1.
ByteView amd_extension(const VendorCertificate& certificate, std::initializer_list<char> suffix) {
  return certificate.extension(std::string("\x2b\x06\x01\x04\x01\x9c\x78\x01").append(suffix));
}

ByteView der_content(ByteView encoded) {
  return der::Reader(encoded).next().value_or(der::Element{}).content;
}

/// The certificate's name for it can have a stepping, as in "Milan-B0".
std::string_view product_in(const VendorCertificate& certificate) {
  const std::string_view name = text_of(der_content(amd_extension(certificate, {2})));
  return name.substr(0, name.find('-'));
}

/// Siena and Bergamo have Genoa's keys.
std::string family_of(const VendorCertificate& certificate) {
  const std::string_view product = product_in(certificate);
  return std::string(product == "Siena" || product == "Bergamo" ? "Genoa" : product);
}

bool is_report_key(const VendorCertificate& certificate) {
  return !certificate.is_authority &&
         (certificate.common_name == "SEV-VCEK" || certificate.common_name == "SEV-VLEK");
}

std::optional<unsigned> certified_version(const VendorCertificate& certificate,
                                          const SnpComponent& component) {
  return small_integer(der_content(amd_extension(certificate, {3, component.extension})));
}

Result<void> check_certificate_fits(const VendorCertificate& certificate, const SnpReport& report) {
  if (report.is_signed_by_vlek != (certificate.common_name == "SEV-VLEK"))
    return fail(errc::snp_other_chip);
  // A host can hide the chip ID from its guests. Turin's is padded with zeros.
  if (!report.is_signed_by_vlek && !is_zero(report.chip_id)) {
    const ByteView chip = amd_extension(certificate, {4});
    if (!text_of(report.chip_id).starts_with(text_of(chip)) ||
        !is_zero(report.chip_id.subspan(chip.size())))
      return fail(errc::snp_other_chip);
  }
  for (const SnpComponent& component : snp_components(report, product_in(certificate))) {
    if (certified_version(certificate, component) != component.version)
      return fail(errc::snp_other_tcb);
  }
  return ok();
}

/// Whether the signature is valid once the report names this certificate's key.
bool signed_original(const VendorCertificate& certificate, const SnpReport& report) {
  std::vector<SnpComponent> tcb = snp_components(report, product_in(certificate));
  for (SnpComponent& component : tcb)
    component.version = certified_version(certificate, component).value_or(0);
  const bool is_vlek = certificate.common_name == "SEV-VLEK";
  const SigningKey key = SigningKey::from_spki(certificate.spki);
  for (const ByteView chip :
       {is_vlek ? report.chip_id : amd_extension(certificate, {4}), ByteView()}) {
    for (const unsigned author_key : {0U, 1U}) {
      const auto flags = static_cast<Byte>((is_vlek ? 4U : 0U) | author_key);
      if (key.verifies_pair(with_key_fields(report, flags, chip, tcb), report.signature))
        return true;
    }
  }
  return false;
}

/// A changed chip ID or TCB would otherwise look like a missing certificate. To limit the work,
/// only the certificates with the most similar chip IDs are tried.
bool has_changed_key_fields(const SnpReport& report,
                            std::vector<const VendorCertificate*> candidates) {
  constexpr std::size_t candidates_max = 8;
  std::ranges::stable_sort(candidates, std::greater(), [&](const VendorCertificate* one) {
    const ByteView chip = amd_extension(*one, {4});
    std::size_t same = 0;
    for (std::size_t i = 0; i < report.chip_id.size(); ++i)
      if (report.chip_id[i] == (i < chip.size() ? chip[i] : 0)) ++same;
    return same;
  });
  candidates.resize(std::min(candidates.size(), candidates_max));
  return std::ranges::any_of(
      candidates, [&](const VendorCertificate* one) { return signed_original(*one, report); });
}

Result<void> check_guest_policy(const SnpReport& report) {
  constexpr std::uint64_t migration_agent = 1U << 18U;
  constexpr std::uint64_t debugging = 1U << 19U;
  if ((report.policy & debugging) != 0) return fail(errc::cvm_debug);
  return (report.policy & migration_agent) == 0 ? ok() : fail(errc::cvm_migration);
}

class SnpChecks {
 public:
  SnpChecks(const SnpReport& report, std::span<const VendorCertificate> enclosed,
            const QuoteContext& context, QuoteVerdict& out)
      : report_(report), context_(context), out_(out) {
    for (const VendorCertificate& one : context.roots.amd_intermediates)
      certificates_.emplace_back(&one, CollateralSource::collection);
    for (const VendorCertificate& one : enclosed)
      certificates_.emplace_back(&one, CollateralSource::named);
    for (const auto& [one, source] : context.collateral.certificates)
      certificates_.emplace_back(&one, source);
    // AMD issues a new certificate for the same key on each request.
    std::ranges::stable_partition(
        certificates_, [&](const auto& one) { return one.first->is_valid_at(context.as_of); });
  }

  void run() {
    if (!out_.check("signature", find_report_key()) || !out_.check("chain", find_chain()) ||
        !out_.check("form", report_.is_supported, errc::cvm_unsupported)) {
      return;
    }
    describe();
    out_.check("validity",
               check_validity({leaf_, intermediate_, &root_->certificate}, context_.as_of));
    out_.check("guest attributes", check_guest_policy(report_));
    const Result<void> revocation = check_revocation(*root_, {intermediate_, 1}, context_);
    if (revocation || verdict_for(revocation.error().code) == Verdict::refused) {
      out_.check("revocation", revocation);
    } else {
      out_.skip("revocation");
      out_.notes.push_back(errc::note_amd_revocation);
    }
  }

 private:
  Result<void> find_report_key() {
    const bool names_chip = !report_.is_signed_by_vlek && !is_zero(report_.chip_id);
    std::optional<Errc> problem;
    std::vector<const VendorCertificate*> candidates;
    for (const auto& [certificate, source] : certificates_) {
      if (!is_report_key(*certificate)) continue;
      const Result<void> fits = root_of(*certificate) == nullptr
                                    ? fail(errc::snp_issuer_unknown)
                                    : check_certificate_fits(*certificate, report_);
      if (fits && SigningKey::from_spki(certificate->spki)
                      .verifies_pair(report_.signed_part, report_.signature)) {
        leaf_ = certificate;
        return ok();
      }
      const bool is_meant = source == CollateralSource::named || (fits && names_chip);
      if (is_meant && problem != errc::cvm_signature)
        problem = fits ? errc::cvm_signature : fits.error().code;
      candidates.push_back(certificate);
    }
    return fail(problem ? *problem : why_none_verifies(std::move(candidates)));
  }

  [[nodiscard]] Errc why_none_verifies(std::vector<const VendorCertificate*> candidates) const {
    std::erase_if(candidates,
                  [&](const VendorCertificate* one) { return root_of(*one) == nullptr; });
    if (has_changed_key_fields(report_, candidates)) return errc::cvm_signature;
    const auto fits = [&](const VendorCertificate* one) {
      return check_certificate_fits(*one, report_).has_value();
    };
    return std::ranges::any_of(candidates, fits) ? errc::snp_signer_unclear
                                                 : errc::snp_certificate_missing;
  }

  [[nodiscard]] const VendorCertificate* root_of(const VendorCertificate& leaf) const {
    const auto root = std::ranges::find(context_.roots.amd, "ARK-" + family_of(leaf),
                                        &VendorCertificate::common_name);
    return root == context_.roots.amd.end() ? nullptr : &*root;
  }

  Result<void> find_chain() {
    const std::string product = family_of(*leaf_);
    root_.emplace(*root_of(*leaf_));
    const std::string name = (report_.is_signed_by_vlek ? "SEV-VLEK-" : "SEV-") + product;
    for (const auto& [certificate, source] : certificates_) {
      intermediate_ = certificate;
      if (certificate->common_name == name && root_->issued(*certificate) &&
          Signer(*certificate).issued(*leaf_))
        return ok();
    }
    return fail(errc::cvm_chain);
  }

  void describe() {
    constexpr std::uint64_t alias_check_complete = 1U << 5U;
    const std::string product(product_in(*leaf_));
    GuestClaims claims{"AMD SEV-SNP (" + product + ")",
                       report_.is_signed_by_vlek ? "" : to_hex(amd_extension(*leaf_, {4})),
                       {report_.report_data.begin(), report_.report_data.end()},
                       hexadecimal(report_.measurements)};
    for (const SnpComponent& component : snp_components(report_, product))
      claims.tcb_versions.emplace(component.name, component.version);
    claims.vmpl = report_.vmpl;
    claims.has_alias_check = (report_.platform_info & alias_check_complete) != 0;
    out_.claims = std::move(claims);
    out_.item.level = Level::tpm_bound;
    if (product == "Milan") out_.notes.push_back(errc::note_milan);
    if (context_.policy == nullptr || context_.policy->vm.snp_min_tcb.empty())
      out_.notes.push_back(errc::note_amd_tcb);
    if (!report_.is_signed_by_vlek) return;
    out_.notes.push_back(errc::note_vlek);
    out_.item.facts.push_back(
        {"cloud", sanitise(text_of(der_content(amd_extension(*leaf_, {5}))))});
  }

  const SnpReport& report_;
  const QuoteContext& context_;
  QuoteVerdict& out_;
  std::vector<std::pair<const VendorCertificate*, CollateralSource>> certificates_;
  const VendorCertificate* leaf_ = nullptr;
  const VendorCertificate* intermediate_ = nullptr;
  std::optional<Signer> root_;
};

}  // namespace

QuoteVerdict verify_snp_report(ByteView content, std::span<const VendorCertificate> certificates,
                               const QuoteContext& context) {
  QuoteVerdict out = begin_verdict("snp-report", context.as_of);
  if (const Result<SnpReport> report = parse_snp_report(content)) {
    SnpChecks(*report, certificates, context, out).run();
  } else {
    out.check("form", fail(report.error()));
  }
  return out;
}

}  // namespace daymark::evidence::cvm
