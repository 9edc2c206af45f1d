#include "daymark/device/simulated_maker.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/device/simulated_certificate_internal.h"

namespace daymark::device {

namespace {

constexpr Byte measurements = 64;
constexpr Byte digest_size = 48;
constexpr Byte value_head = 3;
constexpr Byte block_head = 4;

/// Types of the opaque fields.
constexpr Byte driver_field = 3;
constexpr Byte vbios_field = 6;
constexpr Byte firmware_field = 20;

constexpr std::string_view driver_version{"570.86.15\0", 10};
/// 96.00.88.00.11, least significant byte first but for the last part.
constexpr ByteArray<8> vbios_version{0x00, 0x88, 0x00, 0x96, 0x11, 0, 0, 0};

void put_bytes(std::vector<Byte>& out, ByteView bytes) {
  out.insert(out.end(), bytes.begin(), bytes.end());
}

void put_little_endian(std::vector<Byte>& out, std::size_t value, int bytes) {
  for (int i = 0; i < bytes; ++i)
    out.push_back(static_cast<Byte>(value >> (8 * i)));
}

/// Digests that all devices share: they run the same firmware.
void put_measurement(std::vector<Byte>& out, Byte index) {
  put_bytes(out, ByteArray<7>{index, 1, value_head + digest_size, 0, 1, digest_size, 0});
  out.insert(out.end(), digest_size, static_cast<Byte>(index * 3));
}

void put_field(std::vector<Byte>& out, Byte type, ByteView value) {
  put_little_endian(out, type, 2);
  put_little_endian(out, value.size(), 2);
  put_bytes(out, value);
}

/// An SPDM 1.1 request that carries `nonce`, and the response of a Hopper GPU in confidential mode
/// (evidence/nvidia/spdm_report.h): 64 measurements, driver, VBIOS, firmware.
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
  std::string issuers;  ///< provisioner, architecture, root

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
    // Another process may have been quicker: its maker is the one.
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
