// Endorsement certificates of a maker of our own, for the tests: with every kind of key, name and
// purpose that certificates in the field have.
#pragma once

#include <string>

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "daymark/evidence/pki/openssl_internal.h"
#include "daymark/evidence/tpm/tpm_testing.h"

namespace daymark::evidence {

struct TestEndorsement {
  std::string kind = "RSA";  ///< or a curve
  unsigned bits = 2048;      ///< of RSA
  bool named = true;         ///< has the alternative name with the maker
  bool oaep = false;         ///< states the RSA key as one of RSAES-OAEP
  const char* purpose = "2.23.133.8.1";
  const char* model = "ST33";
};

class TestMaker {
 public:
  TestMaker() : key_(EVP_EC_gen("P-384")) {
    authority_ = begin(key_.get());
    X509_set_subject_name(authority_.get(), X509_get_issuer_name(authority_.get()));
    const std::unique_ptr<BASIC_CONSTRAINTS, Freed<BASIC_CONSTRAINTS_free>> rules(
        BASIC_CONSTRAINTS_new());
    rules->ca = 1;
    X509_add1_ext_i2d(authority_.get(), NID_basic_constraints, rules.get(), 1, 0);
    X509_sign(authority_.get(), key_.get(), EVP_sha384());
  }

  /// The authority's certificate.
  [[nodiscard]] std::string pem() const {
    const BioOwner out(BIO_new(BIO_s_mem()));
    PEM_write_bio_X509(out.get(), authority_.get());
    char* text = nullptr;
    const long size = BIO_get_mem_data(out.get(), &text);
    return {text, static_cast<std::size_t>(size)};
  }

  /// DER.
  [[nodiscard]] TestBytes issue(const TestEndorsement& plan = {}) const {
    const KeyOwner key(plan.kind == "RSA" ? EVP_RSA_gen(plan.bits) : EVP_EC_gen(plan.kind.c_str()));
    const X509Owner made = begin(key.get());
    if (plan.oaep) restate(made.get(), key.get());
    add_purpose(made.get(), plan.purpose);
    if (plan.named) add_names(made.get(), plan.model);
    X509_sign(made.get(), key_.get(), EVP_sha384());
    unsigned char* raw = nullptr;
    const int size = i2d_X509(made.get(), &raw);
    const BytesOwner owner(raw);
    return {raw, raw + size};
  }

 private:
  static X509Owner begin(EVP_PKEY* key) {
    X509Owner out(X509_new());
    X509_set_version(out.get(), X509_VERSION_3);
    ASN1_INTEGER_set(X509_get_serialNumber(out.get()), 7);
    ASN1_TIME_set(X509_getm_notBefore(out.get()), 1'700'000'000);
    ASN1_TIME_set(X509_getm_notAfter(out.get()), 2'000'000'000);
    X509_NAME_add_entry_by_txt(X509_get_issuer_name(out.get()), "CN", MBSTRING_ASC,
                               bytes_of("Maker of TPMs").data(), -1, -1, 0);
    X509_set_pubkey(out.get(), key);
    return out;
  }

  /// Infineon's certificates name the algorithm so (RFC 4055 §4).
  static void restate(X509* certificate, EVP_PKEY* key) {
    unsigned char* raw = nullptr;
    const int size = i2d_PublicKey(key, &raw);
    X509_PUBKEY_set0_param(X509_get_X509_PUBKEY(certificate), OBJ_nid2obj(NID_rsaesOaep),
                           V_ASN1_NULL, nullptr, raw, size);
  }

  static void add_purpose(X509* certificate, const char* oid) {
    const std::unique_ptr<EXTENDED_KEY_USAGE, Freed<EXTENDED_KEY_USAGE_free>> purposes(
        EXTENDED_KEY_USAGE_new());
    sk_ASN1_OBJECT_push(purposes.get(), OBJ_txt2obj(oid, 1));
    X509_add1_ext_i2d(certificate, NID_ext_key_usage, purposes.get(), 0, 0);
  }

  static void add_names(X509* certificate, std::string_view model) {
    const std::unique_ptr<GENERAL_NAMES, Freed<GENERAL_NAMES_free>> names(GENERAL_NAMES_new());
    X509_NAME* const name = X509_NAME_new();
    const auto add = [&](const char* oid, std::string_view value) {
      const ObjectOwner object(OBJ_txt2obj(oid, 1));
      X509_NAME_add_entry_by_OBJ(name, object.get(), MBSTRING_ASC, bytes_of(value).data(),
                                 static_cast<int>(value.size()), -1, 0);
    };
    add("2.23.133.2.1", "id:53544D20");
    add("2.23.133.2.2", model);
    add("2.23.133.2.3", "id:00010100");
    GENERAL_NAME* const entry = GENERAL_NAME_new();
    GENERAL_NAME_set0_value(entry, GEN_DIRNAME, name);
    sk_GENERAL_NAME_push(names.get(), entry);
    X509_add1_ext_i2d(certificate, NID_subject_alt_name, names.get(), 1, 0);
  }

  KeyOwner key_;
  X509Owner authority_;
};

}  // namespace daymark::evidence
