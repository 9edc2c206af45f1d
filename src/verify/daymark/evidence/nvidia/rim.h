// Reference values of NVIDIA firmware: SWID tags (ISO/IEC 19770-2) with one XML signature, as
// NVIDIA's RIM service hands them out.
//
// One form of signature is accepted and no other: a Signature as the last child of the root, over
// the whole document without itself (URI "", enveloped-signature, Canonical XML 1.1, SHA-384), by
// ECDSA P-384 under four certificates of which the last is the pinned root. What is read is what
// that signature covers. So a second tag, a second signature or an object that is wrapped around or
// into the first changes nothing: it is refused.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

namespace daymark::evidence {

/// Largest file of reference values that is accepted; real ones have 18 to 26 KB. The parser needs
/// at most 64 times the size of the file.
inline constexpr std::size_t rim_size_max = 256UL << 10;
/// Certificates in a file: signer, two authorities, root.
inline constexpr std::size_t rim_certificates = 4;
/// Most values that one index may have.
inline constexpr std::size_t rim_alternatives_max = 16;
/// The maximum number of indexes in a file: reference index i is report block i + 1, which is one
/// byte.
inline constexpr std::size_t rim_measurements_max = 255;
/// Indexes from here on are for the opaque field of that type: 4133 is type 37.
inline constexpr std::uint32_t opaque_index_base = 4096;

/// "NVIDIA CoRIM signing Root CA", as PEM.
[[nodiscard]] std::string_view nvidia_rim_root();

/// One Resource element, as written.
struct RimMeasurement {
  std::uint32_t index = 0;
  std::string name;
  /// Inactive measurements are not compared.
  bool active = false;
  /// Bytes of each value, as stated.
  std::uint32_t size = 0;
  /// The accepted values in hexadecimal. There is at least one, unless `minimum` is set.
  std::vector<std::string> alternatives;
  std::uint32_t line = 0;
  /// The lowest security version that will do.
  std::optional<std::uint32_t> minimum = {};  // NOLINT(readability-redundant-member-init)
};

/// The unverified content of a file.
struct RimContent {
  std::string tag_id;
  /// "GH100", "GB100", "LS10".
  std::string product;
  /// "GPU" or "SWITCH".
  std::string edition;
  /// The version that the values are for, e.g. "550.90.07" or "96.00.9F.00.01".
  std::string version;
  std::string manufacturer;
  /// Each index once, at least one.
  std::vector<RimMeasurement> measurements;
  /// DER, signer first.
  std::vector<std::vector<Byte>> certificates;
};

/// Parses a file for display, without verifying its signature. Errors: errc::rim_too_large,
/// errc::rim_doctype, errc::rim_xml, errc::rim_form, errc::rim_wrapped, errc::rim_profile,
/// errc::rim_measurement, errc::rim_index_duplicate, errc::rim_empty. The offset is the line, or
/// the byte for errc::rim_doctype.
[[nodiscard]] Result<RimContent> read_rim(ByteView text);

/// Reads only the measurements of a tag, which may lack everything else. Errors: as read_rim.
[[nodiscard]] Result<std::vector<RimMeasurement>> read_rim_measurements(ByteView text);

/// Which part of a device the values are for.
enum class RimKind : std::uint8_t { driver, vbios, switch_bios };

/// "driver", "vbios" or "switch".
[[nodiscard]] std::string_view name_of(RimKind kind);

using ReferenceDigest = ByteArray<48>;

/// An active reference value: report block `index` + 1 must hold one of the alternatives, or the
/// opaque field of type `index` - 4096 a security version that is not below the minimum.
struct GoldenValue {
  std::uint32_t index = 0;
  std::string name;
  std::vector<ReferenceDigest> alternatives;
  std::optional<std::uint32_t> minimum = {};  // NOLINT(readability-redundant-member-init)

  friend bool operator==(const GoldenValue&, const GoldenValue&) = default;
};

struct RevocationSubject;

/// A file whose signature and certificate chain are valid under the pinned root. Only RimVerifier
/// constructs one, and copies share it. Thread-safe.
class VerifiedRim {
 public:
  [[nodiscard]] RimKind kind() const;
  [[nodiscard]] const RimContent& content() const;
  /// The reference values, by ascending index.
  [[nodiscard]] std::span<const GoldenValue> golden() const;

  /// Checks that every certificate was valid at `time`. NVIDIA's signers live for one to three
  /// years, and NVIDIA signs the same values again. Errors: errc::rim_not_yet_valid,
  /// errc::rim_expired.
  [[nodiscard]] Result<void> check_valid_at(UnixMillis time) const;

  /// The last moment at which all certificates are valid.
  [[nodiscard]] UnixMillis valid_until() const;

  /// The certificates for which NVIDIA's responders answer: all but the root. The subjects live as
  /// long as any copy of this.
  [[nodiscard]] std::vector<RevocationSubject> revocable() const;

 private:
  friend class RimVerifier;
  struct Parts;

  explicit VerifiedRim(std::shared_ptr<const Parts> parts) : parts_(std::move(parts)) {}

  std::shared_ptr<const Parts> parts_;
};

/// Verifies files up to one root. Thread-safe.
class RimVerifier {
 public:
  /// `root_pem` holds one certificate. Errors: errc::chain_pem, errc::chain_certificate.
  [[nodiscard]] static Result<RimVerifier> create(std::string_view root_pem = nvidia_rim_root());

  /// Does not check validity periods; call check_valid_at for that. Errors: those of read_rim,
  /// errc::rim_root, errc::rim_chain (offset: the certificate), errc::rim_signature,
  /// errc::rim_digest, errc::rim_value.
  [[nodiscard]] Result<VerifiedRim> verify(ByteView text) const;

 private:
  struct Root;

  explicit RimVerifier(std::shared_ptr<const Root> root) : root_(std::move(root)) {}

  std::shared_ptr<const Root> root_;
};

}  // namespace daymark::evidence
