// stocktake.cmake redirects three functions of libcrypto to this file.
#include "algorithms.h"

#include <openssl/x509.h>

namespace daymark::console {

namespace {

std::string missing_algorithm;

/// Returns NID_undef if each algorithm is either in the module or unknown to OpenSSL.
int missing_algorithm_of(X509* certificate) {
  constexpr std::array present{NID_undef,
                               NID_rsaEncryption,
                               NID_rsassaPss,
                               NID_rsaesOaep,
                               NID_X9_62_id_ecPublicKey,
                               NID_sha1,
                               NID_sha224,
                               NID_sha256,
                               NID_sha384,
                               NID_sha512,
                               NID_X9_62_prime256v1,
                               NID_secp384r1,
                               NID_secp521r1};
  int digest = NID_undef;
  int signer = NID_undef;
  OBJ_find_sigid_algs(X509_get_signature_nid(certificate), &digest, &signer);
  X509_ALGOR* key = nullptr;
  X509_PUBKEY_get0_param(nullptr, nullptr, nullptr, &key, X509_get_X509_PUBKEY(certificate));
  const bool has_curve = key->parameter != nullptr && key->parameter->type == V_ASN1_OBJECT;
  const int curve = has_curve ? OBJ_obj2nid(key->parameter->value.object) : NID_undef;
  for (const int algorithm : {signer, digest, OBJ_obj2nid(key->algorithm), curve})
    if (!std::ranges::contains(present, algorithm)) return algorithm;
  return NID_undef;
}

}  // namespace

std::string take_missing_algorithm() {
  return std::exchange(missing_algorithm, {});
}

extern "C" {

decltype(d2i_X509) __real_d2i_X509;
decltype(d2i_PUBKEY) __real_d2i_PUBKEY;
decltype(i2d_PUBKEY) __real_i2d_PUBKEY;
int evp_pkey_copy_downgraded(EVP_PKEY** copy, const EVP_PKEY* key);

X509* __wrap_d2i_X509(X509** reused, const unsigned char** in, long size) {
  X509* const out = __real_d2i_X509(reused, in, size);
  if (const int algorithm = out == nullptr ? NID_undef : missing_algorithm_of(out)) {
    std::array<char, 128> subject{};
    X509_NAME_oneline(X509_get_subject_name(out), subject.data(), subject.size());
    missing_algorithm = fmt::format("{}, {}", OBJ_nid2sn(algorithm), subject.data());
  }
  return out;
}

/// Daymark verifies Ed25519 with libsodium, and needs libcrypto only to accept the key. An empty
/// object stands for it, with which every operation of libcrypto fails.
EVP_PKEY* __wrap_d2i_PUBKEY(EVP_PKEY** reused, const unsigned char** in, long size) {
  // RFC 8410, section 4.
  constexpr auto head = std::to_array<unsigned char>(
      {0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00});
  constexpr long ed25519_size = head.size() + 32;
  if (size != ed25519_size || !std::equal(head.begin(), head.end(), *in))
    return __real_d2i_PUBKEY(reused, in, size);
  *in += size;
  return EVP_PKEY_new();
}

/// The providers' encoders are removed, so keys are written by OpenSSL's older, smaller code.
int __wrap_i2d_PUBKEY(const EVP_PKEY* key, unsigned char** out) {
  if (key == nullptr || EVP_PKEY_get0_provider(key) == nullptr) return __real_i2d_PUBKEY(key, out);
  EVP_PKEY* copy = nullptr;
  const int size = evp_pkey_copy_downgraded(&copy, key) == 1 ? __real_i2d_PUBKEY(copy, out) : -1;
  EVP_PKEY_free(copy);
  return size;
}

}  // extern "C"

}  // namespace daymark::console
