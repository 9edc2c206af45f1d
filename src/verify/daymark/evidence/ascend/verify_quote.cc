#include "daymark/evidence/ascend/verify_quote.h"

#include <algorithm>

#include <openssl/x509v3.h>

#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/ascend/errors.h"
#include "daymark/evidence/ascend/parse_quote.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/pki/certificate_store_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_quote.h"

namespace daymark::evidence {

namespace {

using DerCertificates = std::vector<std::vector<Byte>>;

/// Returns nothing unless every certificate can be parsed.
DerCertificates read_pem_or_der(ByteView content) {
  if (content.size() > ascend_roots_max) return {};
  if (certificate_of_der(content)) return {std::vector<Byte>(content.begin(), content.end())};
  auto out = parse_pem_certificates(plain_text(content));
  const auto parses = [](ByteView der) { return certificate_of_der(der) != nullptr; };
  return out && std::ranges::all_of(*out, parses) ? *std::move(out) : DerCertificates();
}

/// OpenSSL escapes every byte that is not printable ASCII.
std::string subject_in_one_line(const X509* certificate) {
  const TextOwner text(X509_NAME_oneline(X509_get_subject_name(certificate), nullptr, 0));
  return text ? text.get() : "";
}

/// The real formats are unconfirmed, so evidence that cannot be read must not accuse its host.
bool leaves_ascend_undecided(Errc code) {
  return code == errc::ascend_format || code == errc::ascend_certificate ||
         code == errc::ascend_no_root || code == errc::ak_algorithm ||
         code == errc::quote_signature_scheme;
}

class AscendChecker {
 public:
  AscendChecker(const AscendOptions& options, EvidenceVerdict& out)
      : options_(options), out_(out) {}

  /// Returns the device's identity.
  Result<Digest> run(ByteView report, std::string_view chain) {
    DAYMARK_CHECK(record("form", parse(report, chain)));
    if (options_.roots != nullptr) DAYMARK_CHECK(record("chain", check_chain()));
    DAYMARK_CHECK(record("signature", check_signature()));
    DAYMARK_TRY(const TpmsAttest attest, parse_tpms_attest(quote_.attest));
    const auto* const quoted = std::get_if<TpmsQuote>(&attest.info);
    if (quoted == nullptr) return fail(errc::ascend_format);
    DAYMARK_CHECK(options_.nonce ? record("freshness", check_nonce(attest)) : skip("freshness"));
    DAYMARK_CHECK(quote_.pcrs ? record("PCR values", check_pcrs(*quoted)) : skip("PCR values"));
    if (options_.roots == nullptr) DAYMARK_CHECK(record("chain", fail(errc::ascend_no_root)));
    for (const char* const question : {"revocation", "known", "allowed"})
      DAYMARK_CHECK(skip(question));
    out_.facts.push_back({"subject", subject_in_one_line(leaf_.get())});
    out_.facts.push_back({"device", to_hex(device_)});
    out_.facts.push_back({"nonce", to_hex(attest.extra)});
    out_.facts.push_back({"PCR digest", to_hex(quoted->digest)});
    return device_;
  }

 private:
  Result<void> record(std::string_view question, Result<void> result) {
    Finding finding = result ? Finding::held : Finding::failed;
    if (!result && leaves_ascend_undecided(result.error().code)) finding = Finding::unknown;
    out_.grounds.push_back({question, finding});
    return result;
  }

  Result<void> skip(std::string_view question) {
    out_.grounds.push_back({question, Finding::not_judged});
    return ok();
  }

  Result<void> parse(ByteView report, std::string_view chain) {
    auto parsed = parse_ascend_quote(report);
    if (!parsed) {
      const std::string& detail = parsed.error().detail;
      if (!detail.empty()) out_.facts.push_back({"problem", sanitise(detail)});
      return std::unexpected(parsed.error().error);
    }
    quote_ = *std::move(parsed);
    chain_ = read_pem_or_der(bytes_of(chain));
    if (!quote_.certificate.empty()) chain_.insert(chain_.begin(), quote_.certificate);
    if (!chain_.empty()) leaf_ = certificate_of_der(chain_.front());
    return leaf_ ? ok() : fail(errc::ascend_certificate);
  }

  /// Certificates that come with the evidence are never trusted, even if they are self-signed.
  Result<void> check_chain() {
    constexpr int at_least_112_bits = 2;
    const CertificateStore store = store_of_ders(options_.roots->certificates());
    for (const std::vector<Byte>& der : chain_)
      keep_certificate(store.others, certificate_of_der(der));
    const StoreContextOwner context(X509_STORE_CTX_new());
    const bool is_ready = context && X509_STORE_CTX_init(context.get(), store.roots.get(),
                                                         leaf_.get(), store.others.get()) == 1;
    if (!is_ready) return fail(errc::ascend_chain);
    X509_VERIFY_PARAM* const rules = X509_STORE_CTX_get0_param(context.get());
    X509_VERIFY_PARAM_set_time(rules, static_cast<time_t>(options_.as_of.value / 1000));
    X509_VERIFY_PARAM_set_auth_level(rules, at_least_112_bits);
    if (X509_verify_cert(context.get()) != 1) {
      const int code = X509_STORE_CTX_get_error(context.get());
      if (code == X509_V_ERR_CERT_NOT_YET_VALID) return fail(errc::chain_not_yet_valid);
      return fail(code == X509_V_ERR_CERT_HAS_EXPIRED ? errc::chain_expired : errc::ascend_chain);
    }
    const bool may_sign = (X509_get_key_usage(leaf_.get()) & KU_DIGITAL_SIGNATURE) != 0;
    if (!may_sign || X509_check_ca(leaf_.get()) != 0) return fail(errc::chain_leaf);
    const auto* const path = X509_STORE_CTX_get0_chain(context.get());
    const X509* const root = sk_X509_value(path, sk_X509_num(path) - 1);
    Digest fingerprint{};
    X509_digest(root, EVP_sha256(), fingerprint.data(), nullptr);
    out_.facts.push_back({"supplied root", subject_in_one_line(root)});
    out_.facts.push_back({"root SHA-256", to_hex(fingerprint)});
    return ok();
  }

  Result<void> check_signature() {
    unsigned char* der = nullptr;
    const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(leaf_.get()), &der);
    const BytesOwner owner(der);
    const ByteView public_key(der, static_cast<std::size_t>(std::max(size, 0)));
    DAYMARK_TRY(const TpmKey key, TpmKey::parse(public_key));
    const Result<std::uint16_t> hash = key.verify(quote_.attest, quote_.signature);
    if (!hash && hash.error().code == errc::tpm_signature) return fail(errc::evidence_signature);
    DAYMARK_TRY(hash_, hash);
    device_ = crypto::sha256(public_key);
    return hash_ == tpm_alg::sha1 ? fail(errc::quote_sha1_signature) : ok();
  }

  [[nodiscard]] Result<void> check_nonce(const TpmsAttest& attest) const {
    return std::ranges::equal(attest.extra, *options_.nonce) ? ok() : fail(errc::evidence_nonce);
  }

  [[nodiscard]] Result<void> check_pcrs(const TpmsQuote& quoted) const {
    const auto digest = digest_of_selection(quoted, {{tpm_alg::sha256, *quote_.pcrs}}, hash_);
    return digest && std::ranges::equal(*digest, quoted.digest) ? ok() : fail(errc::ascend_pcrs);
  }

  const AscendOptions& options_;
  EvidenceVerdict& out_;
  AscendQuote quote_;
  DerCertificates chain_;
  X509Owner leaf_;
  Digest device_{};
  std::uint16_t hash_ = 0;  ///< The TPM_ALG_ID of the signature's hash.
};

}  // namespace

Result<AscendRoots> AscendRoots::parse(ByteView content) {
  const ErrorQueueGuard queue;
  AscendRoots out;
  out.certificates_ = read_pem_or_der(content);
  if (out.certificates_.empty()) return fail(errc::ascend_root_form);
  if (store_of_ders(out.certificates_).trusted == 0) return fail(errc::ascend_root_missing);
  return out;
}

CheckedAscendQuote check_ascend_quote(ByteView report, std::string_view chain,
                                      const AscendOptions& options) {
  const ErrorQueueGuard queue;
  CheckedAscendQuote out{{}, {}, Basis::not_shown()};
  EvidenceVerdict& verdict = out.verdict;
  verdict.kind = ascend_quote_kind;
  verdict.as_of = options.as_of;
  const Result<Digest> device = AscendChecker(options, verdict).run(report, chain);
  if (!device) {
    const bool is_undecided = leaves_ascend_undecided(device.error().code);
    verdict.verdict = is_undecided ? Verdict::undecided : Verdict::refused;
    verdict.reason = device.error();
    verdict.genuine = {is_undecided ? Finding::unknown : Finding::failed, verdict.reason};
    return out;
  }
  verdict.verdict = Verdict::genuine;
  verdict.reason.code = errc::ascend_genuine;
  verdict.genuine = {Finding::held, verdict.reason};
  verdict.level = Level::device_attested;
  out.device = *device;
  if (options.nonce) out.basis = Basis(Strength::proved, Source::chip, verdict.level, {});
  return out;
}

}  // namespace daymark::evidence
