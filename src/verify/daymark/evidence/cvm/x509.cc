#include "daymark/evidence/cvm/x509.h"

#include <algorithm>

#include <fmt/format.h>
#include <openssl/rsa.h>

#include "daymark/base/time.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/pki/der_internal.h"
#include "daymark/evidence/pki/ecdsa_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/pki/public_key_internal.h"

namespace daymark::evidence::cvm {

namespace {

constexpr Byte uncompressed_point = 0x04;
constexpr Byte utc_time_tag = 0x17;
constexpr std::string_view common_name_oid = "\x55\x04\x03";
constexpr std::string_view key_usage_oid = "\x55\x1d\x0f";
constexpr std::string_view basic_constraints_oid = "\x55\x1d\x13";

Result<ByteView> take(der::Reader& in, Byte tag) {
  DAYMARK_TRY(const der::Element element, in.next(tag));
  return element.content;
}

Result<der::Reader> enter(der::Reader& in, Byte tag = der::sequence) {
  DAYMARK_TRY(const der::Element element, in.next(tag));
  return in.inside(element);
}

Result<ByteView> take_bits(der::Reader& in) {
  DAYMARK_TRY(const ByteView bits, take(in, der::bit_string));
  if (bits.size() < 2 || bits.front() != 0) return in.fail_here();
  return bits.subspan(1);
}

Result<UnixMillis> take_time(der::Reader& in) {
  const bool is_short = in.sees(utc_time_tag);
  DAYMARK_TRY(const ByteView content, take(in, is_short ? utc_time_tag : der::generalized_time));
  std::string text(text_of(content));
  if (is_short) text.insert(0, text < "50" ? "20" : "19");
  if (text.size() != 15) return in.fail_here();
  const auto time = from_rfc3339(
      fmt::format("{}-{}-{}T{}:{}:{}", text.substr(0, 4), text.substr(4, 2), text.substr(6, 2),
                  text.substr(8, 2), text.substr(10, 2), text.substr(12)));
  if (!time) return in.fail_here();
  return time;
}

Result<void> take_validity(der::Reader& in, SignedObject& out) {
  DAYMARK_TRY(out.valid_from, take_time(in));
  DAYMARK_TRY(const UnixMillis last_second, take_time(in));
  out.valid_until = last_second + Millis{999};
  return ok();
}

/// Reads up to the issuer, and returns the rest of the signed part. `integer` becomes a
/// certificate's serial number, or a list's version.
Result<der::Reader> open_signed(ByteView encoded, SignedObject& out, ByteView& integer) {
  out.der = std::make_shared<const std::vector<Byte>>(encoded.begin(), encoded.end());
  der::Reader whole(*out.der);
  DAYMARK_TRY(der::Reader outer, enter(whole));
  DAYMARK_CHECK(whole.expect_end());
  DAYMARK_TRY(const der::Element body, outer.next(der::sequence));
  DAYMARK_TRY(const ByteView algorithm, take(outer, der::sequence));
  DAYMARK_TRY(out.signature, take_bits(outer));
  DAYMARK_CHECK(outer.expect_end());
  out.signed_part = body.whole;
  der::Reader in = outer.inside(body);
  if (in.sees(der::context(0))) DAYMARK_CHECK(in.next());
  DAYMARK_TRY(integer, take(in, der::integer));
  DAYMARK_TRY(const ByteView signed_algorithm, take(in, der::sequence));
  if (!equal(algorithm, signed_algorithm)) return in.fail_here();
  DAYMARK_TRY(out.issuer, take(in, der::sequence));
  return in;
}

Result<std::string_view> common_name_in(ByteView name) {
  constexpr Byte set_tag = 0x31;
  for (der::Reader in(name); !in.at_end();) {
    DAYMARK_TRY(der::Reader set, enter(in, set_tag));
    DAYMARK_TRY(der::Reader attribute, enter(set));
    DAYMARK_TRY(const ByteView type, take(attribute, der::object_identifier));
    DAYMARK_TRY(const der::Element value, attribute.next());
    if (text_of(type) == common_name_oid) return text_of(value.content);
  }
  return "";
}

Result<std::vector<std::pair<ByteView, ByteView>>> take_extensions(der::Reader& in, unsigned tag) {
  std::vector<std::pair<ByteView, ByteView>> out;
  if (in.at_end()) return out;
  DAYMARK_TRY(der::Reader wrapper, enter(in, der::context(tag)));
  DAYMARK_TRY(der::Reader list, enter(wrapper));
  while (!list.at_end()) {
    DAYMARK_TRY(der::Reader extension, enter(list));
    DAYMARK_TRY(const ByteView type, take(extension, der::object_identifier));
    if (extension.sees(der::boolean)) {
      DAYMARK_CHECK(extension.next());
      if (text_of(type) != key_usage_oid && text_of(type) != basic_constraints_oid)
        return fail(errc::chain_critical);
    }
    DAYMARK_TRY(const ByteView value, take(extension, der::octet_string));
    out.emplace_back(type, value);
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

Result<bool> may_sign_certificates(const VendorCertificate& certificate) {
  constexpr Byte key_cert_sign = 0x04;
  der::Reader constraints(certificate.extension(basic_constraints_oid));
  DAYMARK_TRY(der::Reader fields, enter(constraints));
  DAYMARK_TRY(const ByteView is_ca, take(fields, der::boolean));
  der::Reader usage(certificate.extension(key_usage_oid));
  DAYMARK_TRY(const ByteView bits, take(usage, der::bit_string));
  return text_of(is_ca) == "\xff" && bits.size() > 1 && (bits[1] & key_cert_sign) != 0;
}

KeyOwner curve_parameters(const char* curve) {
  const KeyContextOwner context(EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr));
  EVP_PKEY* out = nullptr;
  if (context && EVP_PKEY_paramgen_init(context.get()) == 1 &&
      EVP_PKEY_CTX_set_group_name(context.get(), curve) == 1) {
    EVP_PKEY_paramgen(context.get(), &out);
  }
  return KeyOwner(out);
}

/// Copying the curve is several times as fast as setting it up for each key.
KeyOwner p256_key(ByteView point) {
  static const KeyOwner curve = curve_parameters("P-256");
  ByteArray<65> encoded{uncompressed_point};
  std::ranges::copy(point, encoded.begin() + 1);
  KeyOwner out(curve ? EVP_PKEY_dup(curve.get()) : nullptr);
  if (out && EVP_PKEY_set1_encoded_public_key(out.get(), encoded.data(), encoded.size()) != 1)
    out.reset();
  return out;
}

}  // namespace

SigningKey SigningKey::prepare(Kind kind, EVP_PKEY* key) {
  if (key == nullptr) return {};
  KeyContextOwner context(EVP_PKEY_CTX_new_from_pkey(nullptr, key, nullptr));
  if (!context || EVP_PKEY_verify_init(context.get()) != 1) return {};
  if (kind == Kind::rsa &&
      (EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_PKCS1_PSS_PADDING) != 1 ||
       EVP_PKEY_CTX_set_signature_md(context.get(), EVP_sha384()) != 1))
    return {};
  SigningKey out;
  out.kind_ = kind;
  out.context_ = std::move(context);
  return out;
}

SigningKey SigningKey::from_point(ByteView point) {
  const ErrorQueueGuard errors;
  if (point.size() == 64) return prepare(Kind::p256, p256_key(point).get());
  if (point.size() != 96) return {};
  return prepare(Kind::p384, ec_public_key("P-384", point.first(48), point.last(48)).get());
}

SigningKey SigningKey::from_spki(ByteView spki) {
  der::Reader in(spki);
  const Result<ByteView> bits = in.next(der::sequence) ? take_bits(in) : in.fail_here();
  if (!bits) return {};
  if (bits->front() == uncompressed_point) return from_point(bits->subspan(1));
  const ErrorQueueGuard errors;
  const Byte* at = bits->data();
  const KeyOwner key(d2i_PublicKey(EVP_PKEY_RSA, nullptr, &at, static_cast<long>(bits->size())));
  return prepare(Kind::rsa, key.get());
}

bool SigningKey::verifies(ByteView message, ByteView signature) const {
  const ErrorQueueGuard errors;
  const KeyContextOwner context(context_ ? EVP_PKEY_CTX_dup(context_.get()) : nullptr);
  const EVP_MD* const hash = kind_ == Kind::p256 ? EVP_sha256() : EVP_sha384();
  ByteArray<EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  return context &&
         EVP_Digest(message.data(), message.size(), digest.data(), &size, hash, nullptr) == 1 &&
         EVP_PKEY_verify(context.get(), signature.data(), signature.size(), digest.data(), size) ==
             1;
}

bool SigningKey::verifies_pair(ByteView message, ByteView signature) const {
  const std::size_t size = kind_ == Kind::p256 ? 32 : 48;
  return signature.size() == 2 * size && verifies(message, der_signature(signature, size));
}

ByteView VendorCertificate::extension(std::string_view identifier) const {
  for (const auto& [type, value] : extensions)
    if (text_of(type) == identifier) return value;
  return {};
}

Result<VendorCertificate> parse_certificate(ByteView encoded) {
  VendorCertificate out;
  DAYMARK_TRY(der::Reader in, open_signed(encoded, out, out.serial));
  DAYMARK_TRY(der::Reader validity, enter(in));
  DAYMARK_CHECK(take_validity(validity, out));
  DAYMARK_TRY(out.subject, take(in, der::sequence));
  DAYMARK_TRY(out.common_name, common_name_in(out.subject));
  DAYMARK_TRY(out.spki, take(in, der::sequence));
  DAYMARK_TRY(out.extensions, take_extensions(in, 3));
  out.is_authority = may_sign_certificates(out).value_or(false);
  return out;
}

Result<RevocationList> parse_revocation_list(ByteView encoded) {
  RevocationList out;
  ByteView version;
  DAYMARK_TRY(der::Reader in, open_signed(encoded, out, version));
  DAYMARK_CHECK(take_validity(in, out));
  if (in.sees(der::sequence)) {
    DAYMARK_TRY(der::Reader entries, enter(in));
    while (!entries.at_end()) {
      DAYMARK_TRY(der::Reader entry, enter(entries));
      DAYMARK_TRY(out.serials.emplace_back(), take(entry, der::integer));
    }
  }
  DAYMARK_CHECK(take_extensions(in, 0));
  return out;
}

Result<std::vector<VendorCertificate>> parse_certificates(ByteView content) {
  std::vector<VendorCertificate> out;
  if (!text_of(content).contains("-----BEGIN")) {
    DAYMARK_TRY(out.emplace_back(), parse_certificate(content));
    return out;
  }
  DAYMARK_TRY(const auto encoded, parse_pem_certificates(text_of(content)));
  for (const std::vector<Byte>& one : encoded) {
    DAYMARK_TRY(out.emplace_back(), parse_certificate(one));
  }
  return out;
}

bool Signer::issued(const SignedObject& object) const {
  return certificate.is_authority && equal(object.issuer, certificate.subject) &&
         key.verifies(object.signed_part, object.signature);
}

std::optional<unsigned> small_integer(ByteView content) {
  if (content.empty() || content.size() > 3 || content.front() >= 0x80) return std::nullopt;
  unsigned out = 0;
  for (const Byte one : content)
    out = out << 8U | one;
  return out <= 0xFFFF ? std::optional(out) : std::nullopt;
}

}  // namespace daymark::evidence::cvm
