// What a stocktake with the audit image adds to the challenge, the auditor's list and the answer.
// Nothing here is verified. See docs/spec/audit-image.md.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/evidence/tpm/tpm_statement.h"
#include "daymark/inventory/stocktake/answer.h"

namespace daymark::stocktake {

/// Only all five together identify the program. An altered one can have the approved PCR 11.
inline constexpr std::array<unsigned, 5> image_pcr_numbers{4, 9, 11, 12, 13};
/// These five, and PCRs 0 to 3.
inline constexpr evidence::PcrMask boot_pcr_mask = 0b11'1010'0001'1111;
inline constexpr std::size_t approved_images_max = 16;

using ImagePcrs = std::array<Digest, image_pcr_numbers.size()>;
using FirmwarePcrs = std::array<Digest, 4>;

/// The part of a challenge that demands the audit image.
struct ImageRequirement {
  crypto::PublicKey collector;  ///< It signs the credential activations.
  std::vector<ImagePcrs> approved;
  Digest list{};  ///< The SHA-256 of the auditor's list file, which fixes the machines.
};

struct ListedMachine {
  Digest endorsement_key{};  ///< See endorsement_fingerprint.
  std::string name;
  std::string site;
  std::string inspected;          ///< When it was last inspected, as the list writes it.
  FirmwarePcrs firmware{};        ///< A value that the list lacks is all zeros.
  std::vector<std::string> rows;  ///< The ExpectedAccelerator::serial of each GPU, sorted.
};

struct MachineList {
  std::size_t population = 0;        ///< The number of machines from which they were drawn.
  std::vector<ListedMachine> drawn;  ///< Sorted by their distinct keys. It is not empty.

  /// Returns null if no machine has this key.
  [[nodiscard]] const ListedMachine* find(const Digest& endorsement_key) const;
};

/// What the TPM states about the boot in which an answer was made.
struct BootEvidence {
  std::vector<Byte> activation;  ///< An evidence::TpmActivation that the collector signed.
  evidence::TpmSigned quote;     ///< Its nonce is findings_digest.
  FirmwarePcrs firmware{};
  ImagePcrs image{};
};

/// What a machine sends to the collector to get a credential.
struct CredentialRequest {
  std::vector<Byte> certificate;  ///< DER. It may be empty.
  std::vector<Byte> endorsement;  ///< TPMT_PUBLIC.
  std::vector<Byte> attestation;  ///< TPMT_PUBLIC.
};

/// Returns the hash that the TPM signs. It covers the whole statement except its TPM evidence.
[[nodiscard]] Digest findings_digest(HostStatement statement);

/// Returns the SHA-256 of the key's SubjectPublicKeyInfo, which OpenSSL can also compute from the
/// endorsement certificate. Errors: those of evidence::parse_endorsement_public.
[[nodiscard]] Result<Digest> endorsement_fingerprint(ByteView public_area);

// Each value has exactly one encoding. Errors: errc::stocktake_form, errc::cbor_*.
[[nodiscard]] Result<ImageRequirement> read_image_requirement(cbor::Reader& in);
void put_image_requirement(cbor::Writer& out, const ImageRequirement& requirement);
[[nodiscard]] Result<MachineList> read_machine_list(cbor::Reader& in);
void put_machine_list(cbor::Writer& out, const MachineList& machines);
[[nodiscard]] Result<BootEvidence> read_boot_evidence(cbor::Reader& in);
void put_boot_evidence(cbor::Writer& out, const BootEvidence& boot);
[[nodiscard]] Result<CredentialRequest> parse_credential_request(ByteView message);
[[nodiscard]] std::vector<Byte> print_credential_request(const CredentialRequest& request);

}  // namespace daymark::stocktake
