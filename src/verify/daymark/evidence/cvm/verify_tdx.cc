// Intel's root certifies a platform's PCK key, which signs the quoting enclave's report, which
// names the key that signs the quote. Only the collateral shows that this enclave is Intel's.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/quote_verdict.h"

namespace daymark::evidence::cvm {

namespace {

constexpr std::string_view tcb_signer_name = "Intel SGX TCB Signing";

/// A status that is not known is worse than all others except Revoked.
std::ptrdiff_t rank_of(std::string_view status) {
  if (status == "Revoked") return std::ssize(tcb_statuses) + 1;
  return std::ranges::find(tcb_statuses, status) - tcb_statuses.begin();
}

std::string worst_status(const std::map<std::string, std::string>& parts) {
  std::string out(tcb_statuses.front());
  bool needs_configuration = false;
  for (const auto& [part, status] : parts) {
    if (rank_of(status) > rank_of(out)) out = status;
    needs_configuration = needs_configuration || status.contains("Configuration");
  }
  return out == "OutOfDate" && needs_configuration ? "OutOfDateConfigurationNeeded" : out;
}

const TcbLevel* highest_level(std::span<const TcbLevel> levels,
                              const std::vector<unsigned>& versions) {
  const TcbLevel* out = nullptr;
  for (const TcbLevel& level : levels) {
    const bool is_met = std::ranges::equal(versions, level.versions, std::greater_equal());
    if (is_met && (out == nullptr || level.versions > out->versions)) out = &level;
  }
  return out;
}

bool has_identity(const CodeIdentity& identity, ByteView signer, ByteView attributes) {
  if (!equal(identity.signer, signer) || attributes.size() != identity.attributes.size())
    return false;
  for (std::size_t i = 0; i < attributes.size(); ++i)
    if (((attributes[i] ^ identity.attributes[i]) & identity.attributes_mask[i]) != 0) return false;
  return true;
}

Result<void> check_guest_attributes(const TdxQuote& quote) {
  constexpr std::uint64_t debugging_and_profiling = 0xFF;
  constexpr std::uint64_t sept_ve_disable = 1U << 28U;
  constexpr std::uint64_t migratable = 1U << 29U;
  if ((quote.attributes & debugging_and_profiling) != 0) return fail(errc::cvm_debug);
  if ((quote.attributes & migratable) != 0) return fail(errc::cvm_migration);
  if ((quote.attributes & sept_ve_disable) == 0) return fail(errc::tdx_sept_ve);
  return is_zero(quote.service_td) ? ok() : fail(errc::tdx_service_td);
}

class TdxChecks {
 public:
  TdxChecks(const TdxQuote& quote, const QuoteContext& context, QuoteVerdict& out)
      : quote_(quote), context_(context), out_(out) {}

  void run(std::span<const Result<Rtmrs>> logs) {
    if (!out_.check("chain", check_chain()) || !out_.check("signature", check_signatures()) ||
        !out_.check("form", quote_.is_supported, errc::cvm_unsupported)) {
      return;
    }
    out_.claims = GuestClaims{"Intel TDX",
                              to_hex(platform_.ppid),
                              {quote_.report_data.begin(), quote_.report_data.end()},
                              hexadecimal(quote_.measurements),
                              to_hex(platform_.fmspc)};
    out_.check("validity",
               check_validity({&pck_, &pck_issuer_->certificate, &context_.roots.intel.certificate},
                              context_.as_of));
    out_.check("guest attributes", check_guest_attributes(quote_));
    const bool has_collateral = out_.check("collateral", choose_collateral());
    out_.check("revocation", check_both_lists());
    if (has_collateral) {
      if (out_.check("quoting enclave", is_intel_enclave(), errc::tdx_enclave))
        out_.item.level = Level::tpm_bound;
      out_.check("TCB", check_tcb());
    } else {
      out_.skip("quoting enclave");
      out_.skip("TCB");
    }
    if (logs.empty()) {
      out_.skip("event log");
    } else {
      out_.check("event log", check_logs(logs));
    }
  }

 private:
  Result<void> check_chain() {
    DAYMARK_TRY(const auto chain, parse_certificates(quote_.chain));
    const Signer& root = context_.roots.intel;
    if (chain.size() != 3 || *chain[2].der != *root.certificate.der) return fail(errc::cvm_chain);
    pck_ = chain[0];
    pck_issuer_.emplace(chain[1]);
    if (pck_.is_authority || !root.issued(chain[1]) || !pck_issuer_->issued(pck_))
      return fail(errc::cvm_chain);
    DAYMARK_TRY(platform_, parse_pck_platform(pck_));
    return ok();
  }

  [[nodiscard]] Result<void> check_signatures() const {
    const EnclaveReport& enclave = quote_.enclave;
    const std::array<ByteView, 2> key{quote_.attestation_key, quote_.authentication_data};
    if (!SigningKey::from_spki(pck_.spki).verifies_pair(enclave.whole, quote_.enclave_signature) ||
        !equal(enclave.data.first(32), crypto::sha256(key)) || !is_zero(enclave.data.last(32))) {
      return fail(errc::tdx_attestation_key);
    }
    const bool is_signed = SigningKey::from_point(quote_.attestation_key)
                               .verifies_pair(quote_.signed_part, quote_.signature);
    return is_signed ? ok() : fail(errc::cvm_signature);
  }

  /// Intel has renewed the certificate, so the collateral can have several. Valid ones come first.
  void find_tcb_signers() {
    std::set<std::string_view> seen;
    for (const auto& [certificate, source] : context_.collateral.certificates) {
      if (certificate.common_name != tcb_signer_name || certificate.is_authority ||
          !seen.insert(text_of(*certificate.der)).second)
        continue;
      if (context_.roots.intel.issued(certificate)) tcb_signers_.emplace_back(certificate);
    }
    std::ranges::partition(tcb_signers_, [&](const Signer& one) {
      return one.certificate.is_valid_at(context_.as_of);
    });
  }

  Result<void> check_document(const IntelDocument& document) {
    const auto name = [](const auto& one) { return one.first.common_name; };
    if (std::ranges::count(context_.collateral.certificates, tcb_signer_name, name) == 0)
      return fail(errc::collateral_missing);
    for (const Signer& signer : tcb_signers_) {
      if (!signer.key.verifies_pair(bytes_of(document.text), document.signature)) continue;
      issued_by_root_.push_back(signer.certificate);
      return check_validity({&signer.certificate}, context_.as_of);
    }
    return fail(errc::collateral_signature);
  }

  /// The newest of the current documents decides, so an older one cannot hide a worse status.
  template <class Document, class Predicate>
  Result<const Document*> choose(const std::vector<Document>& documents, Predicate applies) {
    const auto order = [&](const Document& one) {
      return std::tuple(one.valid_from <= context_.as_of && context_.as_of <= one.valid_until,
                        one.evaluation_number, one.valid_from);
    };
    const Document* best = nullptr;
    for (const Document& one : documents)
      if (applies(one) && (best == nullptr || order(one) > order(*best))) best = &one;
    if (best == nullptr) return fail(errc::collateral_missing);
    if (!std::get<0>(order(*best))) {
      describe_validity(best->valid_from, best->valid_until);
      return fail(errc::collateral_not_current);
    }
    DAYMARK_CHECK(check_document(*best));
    return best;
  }

  void describe_validity(UnixMillis from, UnixMillis until) {
    out_.item.facts.push_back(
        {"collateral", fmt::format("valid from {} to {}", to_rfc3339(from), to_rfc3339(until))});
  }

  Result<void> choose_collateral() {
    find_tcb_signers();
    const auto is_for_platform = [&](const PlatformTcb& one) {
      return equal(one.fmspc, platform_.fmspc) && equal(one.pce_id, platform_.pce_id);
    };
    DAYMARK_TRY(tcb_, choose(context_.collateral.platforms, is_for_platform));
    DAYMARK_TRY(identity_, choose(context_.collateral.enclaves, [](const auto&) { return true; }));
    describe_validity(std::max(tcb_->valid_from, identity_->valid_from),
                      std::min(tcb_->valid_until, identity_->valid_until));
    out_.claims->evaluation_number = tcb_->evaluation_number;
    return ok();
  }

  Result<void> check_both_lists() {
    issued_by_root_.push_back(pck_issuer_->certificate);
    const Result<void> by_root = check_revocation(context_.roots.intel, issued_by_root_, context_);
    const Result<void> by_issuer = check_revocation(*pck_issuer_, {&pck_, 1}, context_);
    return by_issuer || (!by_root && verdict_for(by_root.error().code) == Verdict::refused)
               ? by_root
               : by_issuer;
  }

  [[nodiscard]] bool is_intel_enclave() const {
    const EnclaveReport& enclave = quote_.enclave;
    return has_identity(identity_->code, enclave.signer, enclave.attributes) &&
           enclave.product == identity_->product &&
           ((enclave.miscselect ^ identity_->miscselect) & identity_->miscselect_mask) == 0;
  }

  Result<void> rate(const char* part, std::span<const TcbLevel> levels,
                    const std::vector<unsigned>& versions) {
    const TcbLevel* const level = highest_level(levels, versions);
    if (level == nullptr) return fail(errc::tdx_no_tcb_level);
    out_.claims->tcb_parts[part] = level->status;
    out_.claims->advisories.insert(level->advisories.begin(), level->advisories.end());
    return ok();
  }

  Result<void> rate_platform_and_module() {
    const ByteView svn = quote_.tee_tcb_svn;
    const bool has_module_levels = svn[1] != 0;
    std::vector<unsigned> versions = platform_.versions;
    // A module's own levels replace the platform's for the first two bytes.
    for (std::size_t i = 0; i < svn.size(); ++i)
      versions.push_back(has_module_levels && i < 2 ? ~0U : svn[i]);
    DAYMARK_CHECK(rate("platform", tcb_->levels, versions));
    const std::string id = has_module_levels ? fmt::format("TDX_{:02X}", svn[1]) : "";
    const auto found = std::ranges::find_if(
        tcb_->modules, [&](const CodeIdentity& one) { return equals_ignore_case(one.id, id); });
    if (found == tcb_->modules.end() ||
        !has_identity(*found, quote_.module_signer, quote_.module_attributes))
      return fail(errc::tdx_module);
    return has_module_levels ? rate("module", found->levels, {svn[0]}) : ok();
  }

  Result<void> check_tcb() {
    DAYMARK_CHECK(rate_platform_and_module());
    DAYMARK_CHECK(rate("quoting_enclave", identity_->code.levels, {quote_.enclave.version}));
    const std::string& status = out_.claims->tcb_status = worst_status(out_.claims->tcb_parts);
    if (status == "Revoked") return fail(errc::tdx_tcb_revoked);
    const VmPolicy none;
    const VmPolicy& policy = context_.policy != nullptr ? context_.policy->vm : none;
    if (std::min(tcb_->evaluation_number, identity_->evaluation_number) < policy.min_tcb_evaluation)
      return fail(errc::collateral_evaluation);
    const bool is_accepted =
        status == tcb_statuses.front() || std::ranges::count(policy.tcb_accepted, status) != 0;
    return is_accepted ? ok() : fail(errc::tdx_tcb_status);
  }

  /// Each register that is not zero needs a log, and no log may give it another value.
  Result<void> check_logs(std::span<const Result<Rtmrs>> logs) {
    Result<void> result = ok();
    for (std::size_t i = 0; i < quote_.rtmrs.size(); ++i) {
      const auto has_events = [&](const Result<Rtmrs>& log) { return log && !log->at(i).empty(); };
      const auto differs = [&](const Result<Rtmrs>& log) {
        return has_events(log) && !equal(log->at(i), quote_.rtmrs.at(i));
      };
      if (std::ranges::any_of(logs, differs)) {
        out_.item.facts.push_back({"event log", fmt::format("it gives another RTMR{}", i)});
        return fail(errc::cvm_log_mismatch);
      }
      if (!is_zero(quote_.rtmrs.at(i)) && std::ranges::none_of(logs, has_events))
        result = fail(errc::cvm_log_incomplete);
    }
    for (const Result<Rtmrs>& log : logs)
      if (!log) return fail(log.error());
    return result;
  }

  const TdxQuote& quote_;
  const QuoteContext& context_;
  QuoteVerdict& out_;
  VendorCertificate pck_;
  std::optional<Signer> pck_issuer_;
  PckPlatform platform_;
  std::vector<Signer> tcb_signers_;
  std::vector<VendorCertificate> issued_by_root_;  ///< Those on which the verdict rests.
  const PlatformTcb* tcb_ = nullptr;
  const EnclaveIdentity* identity_ = nullptr;
};

}  // namespace

QuoteVerdict verify_tdx_quote(ByteView content, std::span<const Result<Rtmrs>> logs,
                              const QuoteContext& context) {
  QuoteVerdict out = begin_verdict("tdx-quote", context.as_of);
  if (const Result<TdxQuote> quote = parse_tdx_quote(content)) {
    TdxChecks(*quote, context, out).run(logs);
  } else {
    out.check("form", fail(quote.error()));
  }
  return out;
}

}  // namespace daymark::evidence::cvm
