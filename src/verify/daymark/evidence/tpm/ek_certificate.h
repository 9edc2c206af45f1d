// Endorsement certificates (TCG EK Credential Profile for TPM 2.0, §3.2): who made a TPM, and which
// endorsement key is its own.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"

namespace daymark::evidence {

inline constexpr std::size_t ek_certificate_max = 4096;

/// The content of a certificate. It is untrusted until check_ek_issuer succeeds.
struct EkCertificate {
  std::string manufacturer;  ///< "id:" and 8 hex digits (TCG vendor id); empty if it names none
  std::string model;         ///< empty if it names none, as those of Google's virtual TPMs
  std::string version;
  std::vector<Byte> modulus;  ///< of an RSA key; empty for ECC
  /// Its issuer's name as RFC 2253 writes it.
  std::string issuer = {};  // NOLINT(readability-redundant-member-init)
};

/// One certificate as TPMs and their tools hand it out: DER, perhaps padded with 00 or FF to the
/// size of its NV index. The key is RSA of 2048 to 4096 bits, also under the name of RSAES-OAEP, or
/// ECC on P-256 or P-384. Errors: errc::tpm_part_empty, errc::ek_certificate for what is no
/// certificate, errc::ek_purpose, errc::ek_key_kind.
[[nodiscard]] Result<EkCertificate> read_ek_certificate(ByteView file);

/// As above, for the endorsement key that a governor's TPM has: RSA 2048, and nothing after the
/// certificate. Errors: errc::ek_certificate, errc::ek_key_kind.
[[nodiscard]] Result<EkCertificate> parse_ek_certificate(ByteView der);

/// Checks that an authority in `pem` issued it, directly or through others in `pem`, and that all
/// were valid at `time`. `der` may be padded. Errors: errc::ek_chain, errc::ek_certificate,
/// errc::chain_pem.
[[nodiscard]] Result<void> check_ek_issuer(ByteView der, std::string_view pem, UnixMillis time);

/// Checks that the maker is one whose TPM is software run by the host or by the owner of the host:
/// swtpm and the virtual TPMs of Google, Microsoft, VMware and Amazon.
[[nodiscard]] bool is_software_tpm(const EkCertificate& certificate);

}  // namespace daymark::evidence
