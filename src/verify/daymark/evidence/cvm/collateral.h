// Collateral is what the vendors publish for verifying evidence: certificates, revocation lists,
// Intel's TCB levels, and NVIDIA's reference values and OCSP responses. It is recognised by its
// content. Being in a Collateral object makes nothing trusted.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/evidence/cvm/x509.h"
#include "daymark/evidence/nvidia/reference.h"

namespace daymark::evidence::cvm {

inline constexpr std::size_t collateral_file_max = 4UL << 20;
inline constexpr std::size_t collateral_files_max = 10'000;

struct TcbLevel {
  /// The lowest versions that meet it. A platform has 16 components, the PCE and 16 TDX
  /// components. An enclave or a TDX module has one version.
  std::vector<unsigned> versions;
  std::string status;
  std::vector<std::string> advisories;
};

/// What a quoting enclave or a TDX module must be.
struct CodeIdentity {
  std::string id;
  std::vector<Byte> signer;
  std::vector<Byte> attributes;
  std::vector<Byte> attributes_mask;
  std::vector<TcbLevel> levels;
};

struct IntelDocument {
  std::string text;  ///< Exactly what was signed.
  std::vector<Byte> signature;
  UnixMillis valid_from;
  UnixMillis valid_until;
  unsigned evaluation_number = 0;
};

struct PlatformTcb : IntelDocument {
  std::vector<Byte> fmspc;
  std::vector<Byte> pce_id;
  std::vector<TcbLevel> levels;
  std::vector<CodeIdentity> modules;  ///< The one for modules without a major version has no ID.
};

struct EnclaveIdentity : IntelDocument {
  CodeIdentity code;
  unsigned product = 0;
  std::uint32_t miscselect = 0;
  std::uint32_t miscselect_mask = 0;
};

/// A certificate that the user `named` for a report refuses it if it is another chip's. One from a
/// `collection`, such as a directory, is then merely unrelated.
enum class CollateralSource : unsigned char { named, collection };

struct Collateral {
  std::vector<std::pair<VendorCertificate, CollateralSource>> certificates;
  std::vector<RevocationList> revocation_lists;
  std::vector<PlatformTcb> platforms;
  std::vector<EnclaveIdentity> enclaves;
  std::vector<ReferenceFile> nvidia_references;
  std::vector<std::vector<Byte>> nvidia_ocsp;
  std::vector<std::string> skipped_files;  ///< The entries of directories that are not collateral.

  /// Reads a file in PEM, DER or XML, Intel's JSON responses, or the JSON of dcap-qvl.
  /// Errors: errc::collateral_form, after which nothing is added.
  [[nodiscard]] Result<void> add(const std::string& name, ByteView content,
                                 CollateralSource source = CollateralSource::named);
};

/// Reads files, and directories with their subdirectories.
/// Errors: those of read_file and Collateral::add for a named file, errc::collateral_files.
[[nodiscard]] Outcome<Collateral> read_collateral(std::span<const std::string> paths);

}  // namespace daymark::evidence::cvm
