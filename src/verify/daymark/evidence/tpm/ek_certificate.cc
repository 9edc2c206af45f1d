#include "daymark/evidence/tpm/ek_certificate.h"

#include <algorithm>
#include <array>

#include <openssl/core_names.h>
#include <openssl/x509v3.h>

#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/pki/openssl_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/ek_authorities.h"
#include "daymark/evidence/tpm/tpm_key.h"

namespace daymark::evidence {

namespace {

using AltNamesOwner = std::unique_ptr<GENERAL_NAMES, Freed<GENERAL_NAMES_free>>;
using PurposesOwner = std::unique_ptr<EXTENDED_KEY_USAGE, Freed<EXTENDED_KEY_USAGE_free>>;

constexpr const char* oid_manufacturer = "2.23.133.2.1";
constexpr const char* oid_model = "2.23.133.2.2";
constexpr const char* oid_version = "2.23.133.2.3";
constexpr const char* oid_ek_purpose = "2.23.133.8.1";
constexpr std::size_t attribute_size_max = 64;

/// Infineon labels its RSA keys RSAES-OAEP (RFC 4055 §4), which OpenSSL cannot load. This reloads
/// the key as plain RSA, and leaves the signed bytes unchanged.
void read_oaep_key(X509* certificate) {
  ASN1_OBJECT* algorithm = nullptr;
  const unsigned char* bits = nullptr;
  int size = 0;
  X509_PUBKEY* area = X509_get_X509_PUBKEY(certificate);
  const bool oaep = X509_PUBKEY_get0_param(&algorithm, &bits, &size, nullptr, area) == 1 &&
                    OBJ_obj2nid(algorithm) == NID_rsaesOaep;
  const KeyOwner key(oaep ? d2i_PublicKey(EVP_PKEY_RSA, nullptr, &bits, size) : nullptr);
  unsigned char* raw = nullptr;
  const int written = key ? i2d_PUBKEY(key.get(), &raw) : 0;
  const BytesOwner owner(raw);
  const unsigned char* at = raw;
  if (written > 0) (void)d2i_X509_PUBKEY(&area, &at, written);
}

struct FoundCertificate {
  X509Owner x509;        ///< null if there is none
  std::size_t size = 0;  ///< of its DER; what follows is padding
};

/// The certificate at the front of `file`, with nothing but 00 or FF after it.
FoundCertificate find_certificate(ByteView file) {
  if (file.empty() || file.size() > ek_certificate_max) return {};
  const unsigned char* at = file.data();
  X509Owner out(d2i_X509(nullptr, &at, static_cast<long>(file.size())));
  if (!out) return {};
  read_oaep_key(out.get());
  const auto size = static_cast<std::size_t>(at - file.data());
  const ByteView rest = file.subspan(size);
  const bool padding = std::ranges::all_of(
      rest, [&](Byte one) { return one == rest.front() && (one == 0x00 || one == 0xFF); });
  return padding ? FoundCertificate{std::move(out), size} : FoundCertificate{};
}

/// The directory name among the alternative names (RFC 5280 §4.2.1.6), exactly one.
const X509_NAME* directory_name(const GENERAL_NAMES* names) {
  const X509_NAME* found = nullptr;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    const GENERAL_NAME* const name = sk_GENERAL_NAME_value(names, i);
    if (name->type != GEN_DIRNAME) continue;
    if (found != nullptr) return nullptr;
    found = name->d.directoryName;
  }
  return found;
}

/// Returns an empty string unless the attribute occurs once and is printable.
std::string attribute_of(const X509_NAME* name, const char* oid) {
  const ObjectOwner object(OBJ_txt2obj(oid, 1));
  const int at = object ? X509_NAME_get_index_by_OBJ(name, object.get(), -1) : -1;
  if (at < 0 || X509_NAME_get_index_by_OBJ(name, object.get(), at) >= 0) return {};
  unsigned char* raw = nullptr;
  const int size =
      ASN1_STRING_to_UTF8(&raw, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at)));
  const BytesOwner owner(raw);
  if (size <= 0 || static_cast<std::size_t>(size) > attribute_size_max) return {};
  const std::string out(raw, raw + size);
  return is_printable_ascii(out) ? out : std::string();
}

bool serves_endorsement(const X509* certificate) {
  const PurposesOwner purposes(static_cast<EXTENDED_KEY_USAGE*>(
      X509_get_ext_d2i(certificate, NID_ext_key_usage, nullptr, nullptr)));
  const ObjectOwner wanted(OBJ_txt2obj(oid_ek_purpose, 1));
  for (int i = 0; purposes && i < sk_ASN1_OBJECT_num(purposes.get()); ++i) {
    if (OBJ_cmp(sk_ASN1_OBJECT_value(purposes.get(), i), wanted.get()) == 0) return true;
  }
  return false;
}

/// Whether the key is of a kind that TPMs have and that is read here.
bool is_tpm_kind(EVP_PKEY* key) {
  unsigned char* raw = nullptr;
  const int size = i2d_PUBKEY(key, &raw);
  const BytesOwner owner(raw);
  return size > 0 && TpmKey::parse({raw, static_cast<std::size_t>(size)}).has_value();
}

/// Empty for ECC.
std::vector<Byte> modulus_of(EVP_PKEY* key) {
  BIGNUM* n = nullptr;
  (void)EVP_PKEY_get_bn_param(key, OSSL_PKEY_PARAM_RSA_N, &n);
  const BigNumberOwner modulus(n);
  if (!modulus) return {};
  std::vector<Byte> out(static_cast<std::size_t>(BN_num_bytes(n)));
  BN_bn2bin(n, out.data());
  return out;
}

/// In RFC 2253's form; empty if the library refuses.
std::string issuer_text(const X509* certificate) {
  const BioOwner out(BIO_new(BIO_s_mem()));
  const bool written = out && X509_NAME_print_ex(out.get(), X509_get_issuer_name(certificate), 0,
                                                 XN_FLAG_RFC2253) >= 0;
  char* text = nullptr;
  const long size = written ? BIO_get_mem_data(out.get(), &text) : 0;
  return size > 0 ? std::string(text, static_cast<std::size_t>(size)) : std::string();
}

X509Owner parsed_authority(ByteView der) {
  const unsigned char* at = der.data();
  return X509Owner(d2i_X509(nullptr, &at, static_cast<long>(der.size())));
}

Result<StoreOwner> store_of(std::string_view pem) {
  DAYMARK_TRY(const auto authorities, parse_pem_authorities(pem));
  StoreOwner store(X509_STORE_new());
  for (const std::vector<Byte>& der : authorities) {
    const X509Owner authority = parsed_authority(der);
    const bool added = store && authority && X509_STORE_add_cert(store.get(), authority.get()) == 1;
    if (!added) return fail(errc::ek_chain);
  }
  return store;
}

}  // namespace

Result<EkCertificate> read_ek_certificate(ByteView file) {
  const ErrorQueueGuard queue;
  if (file.empty()) return fail(errc::tpm_part_empty, field::certificate);
  const FoundCertificate found = find_certificate(file);
  if (!found.x509) return fail(errc::ek_certificate, field::certificate);
  X509* const certificate = found.x509.get();
  const bool authority = (X509_get_extension_flags(certificate) & EXFLAG_CA) != 0;
  if (authority || !serves_endorsement(certificate)) {
    return fail(errc::ek_purpose, field::certificate);
  }
  EVP_PKEY* const key = X509_get0_pubkey(certificate);
  if (key == nullptr || !is_tpm_kind(key)) return fail(errc::ek_key_kind, field::certificate);
  EkCertificate out;
  out.modulus = modulus_of(key);
  out.issuer = issuer_text(certificate);
  const AltNamesOwner names(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  const X509_NAME* const name = names ? directory_name(names.get()) : nullptr;
  if (name == nullptr) return out;
  out.manufacturer = attribute_of(name, oid_manufacturer);
  out.model = attribute_of(name, oid_model);
  out.version = attribute_of(name, oid_version);
  return out;
}

Result<EkCertificate> parse_ek_certificate(ByteView der) {
  constexpr std::size_t modulus_size = 256;
  const ErrorQueueGuard queue;
  auto out = read_ek_certificate(der);
  if (!out && out.error().code == errc::ek_key_kind) return out;
  if (!out || find_certificate(der).size != der.size()) return fail(errc::ek_certificate);
  return out->modulus.size() == modulus_size ? std::move(out) : fail(errc::ek_key_kind);
}

Result<void> check_ek_issuer(ByteView der, std::string_view pem, UnixMillis time) {
  const ErrorQueueGuard queue;
  if (!find_certificate(der).x509) return fail(errc::ek_certificate);
  DAYMARK_TRY(const EkAuthorities authorities, EkAuthorities::create(pem));
  return authorities.check(der, time);
}

Result<EkAuthorities> EkAuthorities::create(std::string_view pem) {
  const ErrorQueueGuard queue;
  DAYMARK_TRY(StoreOwner store, store_of(pem));
  return EkAuthorities(std::move(store));
}

Result<void> EkAuthorities::check(ByteView der, UnixMillis time) const {
  const ErrorQueueGuard queue;
  const FoundCertificate found = find_certificate(der);
  if (!found.x509) return fail(errc::ek_certificate);
  const StoreContextOwner context(X509_STORE_CTX_new());
  const bool ready =
      context && X509_STORE_CTX_init(context.get(), store_.get(), found.x509.get(), nullptr) == 1;
  if (!ready) return fail(errc::ek_chain);
  // Every given certificate is trusted, even if it is not self-signed.
  X509_VERIFY_PARAM* const rules = X509_STORE_CTX_get0_param(context.get());
  X509_VERIFY_PARAM_set_time(rules, static_cast<time_t>(time.value / 1000));
  X509_VERIFY_PARAM_set_flags(rules, X509_V_FLAG_PARTIAL_CHAIN);
  return X509_verify_cert(context.get()) == 1 ? ok() : fail(errc::ek_chain);
}

bool is_software_tpm(const EkCertificate& certificate) {
  // TCG vendor ids: "IBM" as libtpms states it, GOOG, MSFT, VMW, AMZN.
  constexpr std::array<std::string_view, 4> clouds{"id:474F4F47", "id:4D534654", "id:564D5700",
                                                   "id:414D5A4E"};
  const std::string model = ascii_lower(certificate.model);
  // Google's virtual TPMs have certificates that name no maker.
  const bool google = certificate.issuer.find("OU=Google Cloud,") != std::string::npos;
  return google || certificate.manufacturer == "id:00001014" ||
         model.find("swtpm") != std::string::npos ||
         std::ranges::find(clouds, certificate.manufacturer) != clouds.end();
}

}  // namespace daymark::evidence
