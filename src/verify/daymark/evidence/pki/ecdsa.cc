#include "daymark/evidence/pki/der_internal.h"
#include "daymark/evidence/pki/ecdsa_internal.h"

namespace daymark::evidence {

namespace {

/// INTEGER of DER (X.690 §8.3): no more leading zeros than the sign bit needs.
void put_integer(std::vector<Byte>& out, ByteView number) {
  while (number.size() > 1 && number.front() == 0)
    number = number.subspan(1);
  const bool padded = number.front() >= 0x80;
  out.push_back(der::integer);
  out.push_back(static_cast<Byte>(number.size() + (padded ? 1 : 0)));
  if (padded) out.push_back(0);
  out.insert(out.end(), number.begin(), number.end());
}

}  // namespace

std::vector<Byte> der_signature(ByteView signature, std::size_t coordinate_size) {
  if (signature.size() != 2 * coordinate_size) return {};
  std::vector<Byte> out{der::sequence, 0};
  put_integer(out, signature.first(coordinate_size));
  put_integer(out, signature.subspan(coordinate_size));
  out[1] = static_cast<Byte>(out.size() - 2);
  return out;
}

std::vector<Byte> ecdsa_sequence(ByteView r, ByteView s) {
  const EcdsaOwner pair(ECDSA_SIG_new());
  BigNumberOwner first(BN_bin2bn(r.data(), static_cast<int>(r.size()), nullptr));
  BigNumberOwner second(BN_bin2bn(s.data(), static_cast<int>(s.size()), nullptr));
  if (!pair || !first || !second || ECDSA_SIG_set0(pair.get(), first.get(), second.get()) != 1) {
    return {};
  }
  (void)first.release();
  (void)second.release();
  unsigned char* raw = nullptr;
  const int size = i2d_ECDSA_SIG(pair.get(), &raw);
  const BytesOwner owner(raw);
  return size <= 0 ? std::vector<Byte>() : std::vector<Byte>(raw, raw + size);
}

bool signature_verifies(EVP_PKEY* key, const EVP_MD* digest, ByteView message, ByteView signature) {
  const DigestContextOwner context(EVP_MD_CTX_new());
  return key != nullptr && digest != nullptr && !signature.empty() && context &&
         EVP_DigestVerifyInit(context.get(), nullptr, digest, nullptr, key) == 1 &&
         EVP_DigestVerify(context.get(), signature.data(), signature.size(), message.data(),
                          message.size()) == 1;
}

}  // namespace daymark::evidence
