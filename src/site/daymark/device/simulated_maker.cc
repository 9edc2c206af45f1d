#include "daymark/device/simulated_maker.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "daymark/base/bytes.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"

namespace daymark::device {

namespace {

// The P-384 keys and certificates of the simulated maker. If OpenSSL fails, keys are null and
// strings are empty, which no verifier accepts.

struct SimulatedKeyFree {
  void operator()(EVP_PKEY* key) const { ::EVP_PKEY_free(key); }
};

using SimulatedKey = std::unique_ptr<EVP_PKEY, SimulatedKeyFree>;
using SimulatedSecret = ByteArray<32>;

enum class CertificateRole : unsigned char {
  authority,
  report_key,  ///< Its certificate names the firmware that holds the key.
};

struct CertificateTerms {
  std::string subject;
  std::string issuer;
  std::uint64_t serial = 1;
  CertificateRole role = CertificateRole::authority;
};

struct PartFree {
  void operator()(BIGNUM* number) const { ::BN_clear_free(number); }

  void operator()(BN_CTX* scratch) const { ::BN_CTX_free(scratch); }

  void operator()(EC_GROUP* group) const { ::EC_GROUP_free(group); }

  void operator()(EC_POINT* point) const { ::EC_POINT_free(point); }

  void operator()(OSSL_PARAM_BLD* builder) const { ::OSSL_PARAM_BLD_free(builder); }

  void operator()(OSSL_PARAM* parameters) const { ::OSSL_PARAM_free(parameters); }

  void operator()(EVP_PKEY_CTX* context) const { ::EVP_PKEY_CTX_free(context); }

  void operator()(EVP_MD_CTX* context) const { ::EVP_MD_CTX_free(context); }

  void operator()(ECDSA_SIG* pair) const { ::ECDSA_SIG_free(pair); }

  void operator()(X509* certificate) const { ::X509_free(certificate); }

  void operator()(X509_EXTENSION* extension) const { ::X509_EXTENSION_free(extension); }

  void operator()(BIO* memory) const { ::BIO_free_all(memory); }
};

template <class T>
using OpenSslOwner = std::unique_ptr<T, PartFree>;

constexpr std::time_t valid_from = 1'600'000'000;
constexpr std::time_t valid_until = 4'000'000'000;
constexpr std::size_t coordinate = 48;
constexpr std::size_t point_size = 1 + 2 * coordinate;

/// Returns a number from 1 to the group order minus one. The hash has 128 bits more than the order,
/// so that the bias is negligible.
OpenSslOwner<BIGNUM> scalar_of(const SimulatedSecret& secret, std::string_view name,
                               const EC_GROUP* group) {
  std::array<Byte, 64> hash{};
  const OpenSslOwner<EVP_MD_CTX> context(::EVP_MD_CTX_new());
  ::EVP_DigestInit_ex(context.get(), ::EVP_sha512(), nullptr);
  ::EVP_DigestUpdate(context.get(), secret.data(), secret.size());
  ::EVP_DigestUpdate(context.get(), name.data(), name.size());
  ::EVP_DigestFinal_ex(context.get(), hash.data(), nullptr);
  const OpenSslOwner<BIGNUM> wide(::BN_bin2bn(hash.data(), static_cast<int>(hash.size()), nullptr));
  const OpenSslOwner<BIGNUM> below(::BN_dup(::EC_GROUP_get0_order(group)));
  OpenSslOwner<BIGNUM> out(::BN_new());
  const OpenSslOwner<BN_CTX> scratch(::BN_CTX_new());
  ::BN_sub_word(below.get(), 1);
  ::BN_mod(out.get(), wide.get(), below.get(), scratch.get());
  ::BN_add_word(out.get(), 1);
  return out;
}

SimulatedKey key_of(const BIGNUM* scalar, ByteView point) {
  const OpenSslOwner<OSSL_PARAM_BLD> builder(::OSSL_PARAM_BLD_new());
  ::OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, "P-384", 0);
  ::OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, scalar);
  ::OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(),
                                     point.size());
  const OpenSslOwner<OSSL_PARAM> parameters(::OSSL_PARAM_BLD_to_param(builder.get()));
  const OpenSslOwner<EVP_PKEY_CTX> context(::EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr));
  EVP_PKEY* out = nullptr;
  ::EVP_PKEY_fromdata_init(context.get());
  ::EVP_PKEY_fromdata(context.get(), &out, EVP_PKEY_KEYPAIR, parameters.get());
  return SimulatedKey(out);
}

void set_common_name(X509_NAME* name, const std::string& text) {
  const ByteView bytes = bytes_of(text);
  ::X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8, bytes.data(),
                               static_cast<int>(bytes.size()), -1, 0);
}

void add_extension(X509* certificate, const char* name, const std::string& words) {
  const OpenSslOwner<X509_EXTENSION> extension(
      ::X509V3_EXT_nconf(nullptr, nullptr, name, words.c_str()));
  ::X509_add_ext(certificate, extension.get(), -1);
}

/// The digest of the firmware that every simulated device runs.
ByteArray<48> simulated_firmware() {
  constexpr std::string_view name = "daymark simulated firmware";
  ByteArray<48> out{};
  ::EVP_Digest(name.data(), name.size(), out.data(), nullptr, ::EVP_sha384(), nullptr);
  return out;
}

/// CompositeDeviceID (TCG "Implicit Identity Based Device Attestation" 1.0): version, an empty key,
/// and the digest of the firmware.
std::string firmware_words() {
  return "DER:30440201013000303d06096086480165030402020430" + to_hex(simulated_firmware());
}

std::string pem_of(X509* certificate) {
  const OpenSslOwner<BIO> memory(::BIO_new(::BIO_s_mem()));
  if (::PEM_write_bio_X509(memory.get(), certificate) != 1) return {};
  std::string out(::BIO_ctrl_pending(memory.get()), '\0');
  ::BIO_read(memory.get(), out.data(), static_cast<int>(out.size()));
  return out;
}

/// Derives a key deterministically from the secret and the name.
SimulatedKey derive_key(const SimulatedSecret& secret, std::string_view name) {
  const OpenSslOwner<EC_GROUP> group(::EC_GROUP_new_by_curve_name(NID_secp384r1));
  const OpenSslOwner<BN_CTX> scratch(::BN_CTX_new());
  if (!group || !scratch) return nullptr;
  const OpenSslOwner<BIGNUM> scalar = scalar_of(secret, name, group.get());
  const OpenSslOwner<EC_POINT> point(::EC_POINT_new(group.get()));
  ByteArray<point_size> bytes{};
  const bool made = ::EC_POINT_mul(group.get(), point.get(), scalar.get(), nullptr, nullptr,
                                   scratch.get()) == 1 &&
                    ::EC_POINT_point2oct(group.get(), point.get(), POINT_CONVERSION_UNCOMPRESSED,
                                         bytes.data(), bytes.size(), scratch.get()) == point_size;
  return made ? key_of(scalar.get(), bytes) : nullptr;
}

/// Returns a certificate in PEM, which is valid from September 2020 until October 2096.
std::string certify(const CertificateTerms& terms, EVP_PKEY* key, EVP_PKEY* issuer) {
  const OpenSslOwner<X509> out(::X509_new());
  if (!out || key == nullptr || issuer == nullptr) return {};
  ::X509_set_version(out.get(), X509_VERSION_3);
  ::ASN1_INTEGER_set_uint64(::X509_get_serialNumber(out.get()), terms.serial);
  set_common_name(::X509_get_subject_name(out.get()), terms.subject);
  set_common_name(::X509_get_issuer_name(out.get()), terms.issuer);
  ::ASN1_TIME_set(::X509_getm_notBefore(out.get()), valid_from);
  ::ASN1_TIME_set(::X509_getm_notAfter(out.get()), valid_until);
  ::X509_set_pubkey(out.get(), key);
  if (terms.role == CertificateRole::authority) {
    add_extension(out.get(), "basicConstraints", "critical,CA:TRUE");
    add_extension(out.get(), "keyUsage", "critical,keyCertSign,cRLSign");
  } else {
    add_extension(out.get(), "keyUsage", "critical,digitalSignature");
    add_extension(out.get(), "2.23.133.5.4.1", firmware_words());
  }
  return ::X509_sign(out.get(), issuer, ::EVP_sha384()) > 0 ? pem_of(out.get()) : std::string{};
}

/// Signs with ECDSA and SHA-384, and returns r followed by s, of 48 bytes each.
std::vector<Byte> sign_p384(EVP_PKEY* key, ByteView message) {
  std::array<Byte, 128> der{};
  std::size_t size = der.size();
  const OpenSslOwner<EVP_MD_CTX> context(::EVP_MD_CTX_new());
  const bool made =
      ::EVP_DigestSignInit(context.get(), nullptr, ::EVP_sha384(), nullptr, key) == 1 &&
      ::EVP_DigestSign(context.get(), der.data(), &size, message.data(), message.size()) == 1;
  const Byte* at = der.data();
  const OpenSslOwner<ECDSA_SIG> pair(made ? ::d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size))
                                          : nullptr);
  if (!pair) return {};
  std::vector<Byte> out(2 * coordinate);
  ::BN_bn2binpad(::ECDSA_SIG_get0_r(pair.get()), out.data(), coordinate);
  ::BN_bn2binpad(::ECDSA_SIG_get0_s(pair.get()), out.data() + coordinate, coordinate);
  return out;
}

constexpr Byte measurements = 64;
constexpr Byte digest_size = 48;
constexpr Byte value_head = 3;
constexpr Byte block_head = 4;

/// The type numbers of the report's opaque fields.
constexpr Byte driver_field = 3;
constexpr Byte vbios_field = 6;
constexpr Byte firmware_field = 20;

constexpr std::string_view driver_version{"570.86.15\0", 10};
/// Version 96.00.88.00.11. The first four parts are little-endian.
constexpr ByteArray<8> vbios_version{0x00, 0x88, 0x00, 0x96, 0x11, 0, 0, 0};

void put_bytes(std::vector<Byte>& out, ByteView bytes) {
  out.insert(out.end(), bytes.begin(), bytes.end());
}

void put_little_endian(std::vector<Byte>& out, std::size_t value, int bytes) {
  for (int i = 0; i < bytes; ++i)
    out.push_back(static_cast<Byte>(value >> (8 * i)));
}

/// All devices have the same measurements, because they run the same firmware.
void put_measurement(std::vector<Byte>& out, Byte index) {
  put_bytes(out, ByteArray<7>{index, 1, value_head + digest_size, 0, 1, digest_size, 0});
  out.insert(out.end(), digest_size, static_cast<Byte>(index * 3));
}

void put_field(std::vector<Byte>& out, Byte type, ByteView value) {
  put_little_endian(out, type, 2);
  put_little_endian(out, value.size(), 2);
  put_bytes(out, value);
}

/// Returns a report without its signature: an SPDM 1.1 request with `nonce`, and the response of a
/// Hopper GPU in confidential mode (evidence/nvidia/spdm_report.h). That has 64 measurements and
/// the driver, VBIOS and firmware fields.
std::vector<Byte> simulated_report(const ByteArray<32>& nonce) {
  std::vector<Byte> out{0x11, 0xE0, 0x01, 0xFF};
  put_bytes(out, nonce);
  put_bytes(out, ByteArray<6>{0, 0x11, 0x60, 0, 0, measurements});
  put_little_endian(out, std::size_t{measurements} * (block_head + value_head + digest_size), 3);
  for (Byte i = 1; i <= measurements; ++i)
    put_measurement(out, i);
  crypto::SystemRandom random;
  put_bytes(out, random.draw<32>());
  std::vector<Byte> fields;
  put_field(fields, driver_field, bytes_of(driver_version));
  put_field(fields, vbios_field, vbios_version);
  put_field(fields, firmware_field, simulated_firmware());
  put_little_endian(out, fields.size(), 2);
  put_bytes(out, fields);
  return out;
}

constexpr std::string_view root_name = "Simulated Root";
constexpr std::string_view architecture_name = "Simulated Identity";
constexpr std::string_view provisioner_name = "Simulated Provisioner";
/// Verifiers take a model's architecture from the first letters.
constexpr std::string_view device_model = "GH100 SIMULATED";
constexpr std::string_view report_key_name = "GH100 SIMULATED FMC";

constexpr std::string_view maker_head = "daymark-simulated-maker v1\nsecret ";
constexpr std::string_view certificate_head = "-----BEGIN CERTIFICATE-----\n";
constexpr std::string_view certificate_end = "\n-----END CERTIFICATE-----\n";

struct KeptMaker {
  SimulatedSecret secret{};
  std::string issuers;
};

std::string print_maker(const SimulatedSecret& secret, const std::string& issuers) {
  return std::string(maker_head) + to_hex(secret) + "\n" + issuers;
}

std::optional<KeptMaker> parse_maker(std::string_view text) {
  constexpr std::size_t digits = 2 * sizeof(SimulatedSecret);
  if (!text.starts_with(maker_head) || !text.ends_with(certificate_end)) return std::nullopt;
  text.remove_prefix(maker_head.size());
  const auto secret = from_hex(text.substr(0, digits));
  if (!secret || secret->size() != sizeof(SimulatedSecret)) return std::nullopt;
  text.remove_prefix(digits + 1);
  if (!text.starts_with(certificate_head)) return std::nullopt;
  return KeptMaker{array_of<sizeof(SimulatedSecret)>(*secret), std::string(text)};
}

CertificateTerms authority_terms(std::string_view subject, std::string_view issuer) {
  return {std::string(subject), std::string(issuer), 1, CertificateRole::authority};
}

std::uint64_t serial_of(std::string_view name) {
  const Digest hash = crypto::tagged_hash("daymark simulated device v1", bytes_of(name));
  return get_big_endian<std::uint64_t>(std::span(hash).first<8>());
}

}  // namespace

struct SimulatedDevice::Parts {
  SimulatedKey key;
  std::string chain;
};

std::vector<Byte> SimulatedDevice::sign_report(const ByteArray<32>& nonce) const {
  std::vector<Byte> out = simulated_report(nonce);
  const std::vector<Byte> signature = sign_p384(parts_->key.get(), out);
  out.insert(out.end(), signature.begin(), signature.end());
  return out;
}

const std::string& SimulatedDevice::chain() const {
  return parts_->chain;
}

struct SimulatedMaker::Parts {
  SimulatedSecret secret{};
  SimulatedKey provisioner;
  std::string root;
  std::string issuers;  ///< The certificates of the provisioner, the architecture and the root.

  Parts(const SimulatedSecret& known, std::string certificates)
      : secret(known),
        provisioner(derive_key(known, provisioner_name)),
        root(certificates.substr(
            std::min(certificates.rfind(certificate_head), certificates.size()))),
        issuers(std::move(certificates)) {}

  Parts(const Parts&) = delete;
  Parts& operator=(const Parts&) = delete;
  Parts(Parts&&) = delete;
  Parts& operator=(Parts&&) = delete;

  ~Parts() { crypto::erase(secret); }
};

SimulatedMaker SimulatedMaker::create() {
  crypto::SystemRandom random;
  return create(random.draw<32>());
}

SimulatedMaker SimulatedMaker::create(const ByteArray<32>& secret) {
  const SimulatedKey root = derive_key(secret, root_name);
  const SimulatedKey architecture = derive_key(secret, architecture_name);
  const SimulatedKey provisioner = derive_key(secret, provisioner_name);
  std::string issuers = certify(authority_terms(provisioner_name, architecture_name),
                                provisioner.get(), architecture.get());
  issuers += certify(authority_terms(architecture_name, root_name), architecture.get(), root.get());
  issuers += certify(authority_terms(root_name, root_name), root.get(), root.get());
  return SimulatedMaker(std::make_shared<const Parts>(secret, std::move(issuers)));
}

Outcome<SimulatedMaker> SimulatedMaker::open(const std::string& file) {
  if (!std::filesystem::exists(file)) {
    const SimulatedMaker fresh = create();
    const auto written = write_new_file(
        file, bytes_of(print_maker(fresh.parts_->secret, fresh.parts_->issuers)), FileMode::secret);
    // If another process has just created the file, we use its maker.
    if (!written && written.error().error.code != errc::file_exists) {
      return std::unexpected(written.error());
    }
  }
  DAYMARK_TRY(const std::vector<Byte> bytes, read_secret(file));
  auto kept = parse_maker(text_of(bytes));
  if (!kept) return refuse(errc::device_maker, file);
  SimulatedMaker out(std::make_shared<const Parts>(kept->secret, std::move(kept->issuers)));
  const std::string root_file = file + ".root.pem";
  if (!std::filesystem::exists(root_file)) DAYMARK_CHECK(write_text(root_file, out.root()));
  return out;
}

const std::string& SimulatedMaker::root() const {
  return parts_->root;
}

SimulatedDevice SimulatedMaker::device(std::string_view name) const {
  const std::string text(name);
  const SimulatedKey boot_rom = derive_key(parts_->secret, "device " + text);
  auto out = std::make_shared<SimulatedDevice::Parts>();
  out->key = derive_key(parts_->secret, "reports of " + text);
  const std::uint64_t serial = serial_of(name);
  out->chain = certify({std::string(report_key_name), std::string(device_model), serial,
                        CertificateRole::report_key},
                       out->key.get(), boot_rom.get()) +
               certify({std::string(device_model), std::string(provisioner_name), serial,
                        CertificateRole::authority},
                       boot_rom.get(), parts_->provisioner.get()) +
               parts_->issuers;
  return SimulatedDevice(std::move(out));
}

}  // namespace daymark::device
