#include <openssl/pem.h>
#include <openssl/sha.h>

#include "daymark/device/fake/dcmi_quote_internal.h"
#include "daymark/evidence/pki/openssl_internal.h"

namespace daymark::fake {

namespace {

void append_tpm2b(std::vector<Byte>& out, ByteView bytes) {
  out.insert(out.end(), {static_cast<Byte>(bytes.size() >> 8U), static_cast<Byte>(bytes.size())});
  out.insert(out.end(), bytes.begin(), bytes.end());
}

std::vector<Byte> quote_of_pcr0(ByteView challenge, const Digest& pcr) {
  constexpr std::size_t clock_and_firmware_size = 25;
  std::vector<Byte> out{0xFF, 'T', 'C', 'G', 0x80, 0x18};  // TPM_GENERATED, TPM_ST_ATTEST_QUOTE
  append_tpm2b(out, {});                                   // qualifiedSigner
  append_tpm2b(out, challenge);
  out.resize(out.size() + clock_and_firmware_size);
  out.insert(out.end(), {0, 0, 0, 1, 0, 0x0B, 3, 1, 0, 0});  // one bank, SHA-256, PCR 0
  Digest digest{};
  ::SHA256(pcr.data(), pcr.size(), digest.data());
  append_tpm2b(out, digest);
  return out;
}

evidence::EcdsaOwner sign_with_key_file(const std::string& key_file, ByteView message) {
  const evidence::BioOwner file(::BIO_new_file(key_file.c_str(), "r"));
  if (!file) return nullptr;
  const evidence::KeyOwner key(::PEM_read_bio_PrivateKey(file.get(), nullptr, nullptr, nullptr));
  const evidence::DigestContextOwner context(::EVP_MD_CTX_new());
  ByteArray<72> der{};
  std::size_t size = der.size();
  const bool is_signed =
      key &&
      ::EVP_DigestSignInit(context.get(), nullptr, ::EVP_sha256(), nullptr, key.get()) == 1 &&
      ::EVP_DigestSign(context.get(), der.data(), &size, message.data(), message.size()) == 1;
  if (!is_signed) return nullptr;
  const Byte* at = der.data();
  return evidence::EcdsaOwner(::d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size)));
}

}  // namespace

std::vector<Byte> sign_dcmi_quote(const std::string& key_file, ByteView challenge) {
  constexpr Digest pcr{1};
  const std::vector<Byte> attest = quote_of_pcr0(challenge, pcr);
  const evidence::EcdsaOwner pair = sign_with_key_file(key_file, attest);
  if (!pair) return {};
  std::vector<Byte> out;
  append_tpm2b(out, attest);
  out.insert(out.end(), {0, 0x18, 0, 0x0B});  // TPM_ALG_ECDSA, TPM_ALG_SHA256
  for (const BIGNUM* number : {::ECDSA_SIG_get0_r(pair.get()), ::ECDSA_SIG_get0_s(pair.get())}) {
    ByteArray<32> bytes{};
    ::BN_bn2binpad(number, bytes.data(), sizeof(bytes));
    append_tpm2b(out, bytes);
  }
  append_tpm2b(out, pcr);
  return out;
}

}  // namespace daymark::fake
