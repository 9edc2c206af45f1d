// Parses what a processor signs about a confidential VM: Intel TDX quotes and AMD SEV-SNP reports.
// This directory calls both "quotes". Nothing is verified here, and views point into the input.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "daymark/evidence/cvm/x509.h"

namespace daymark::evidence::cvm {

enum class Platform : unsigned char { tdx, snp };

/// Recognises a quote even if one of its signed fields was changed.
[[nodiscard]] std::optional<Platform> platform_of(ByteView content);

struct Measurement {
  std::string_view name;  ///< As in a policy's "vm_images".
  ByteView value;
};

/// The report of Intel's quoting enclave.
struct EnclaveReport {
  ByteView whole;
  std::uint32_t miscselect = 0;
  ByteView attributes;
  ByteView signer;
  unsigned product = 0;
  unsigned version = 0;
  ByteView data;
};

struct TdxQuote {
  /// Whether its version, types and vendor are known. If not, only the signatures have a meaning.
  bool is_supported = false;
  unsigned version = 0;
  ByteView signed_part;
  ByteView tee_tcb_svn;
  ByteView module_signer;
  ByteView module_attributes;
  std::uint64_t attributes = 0;
  std::vector<Measurement> measurements;
  std::array<ByteView, 4> rtmrs;
  ByteView report_data;
  ByteView service_td;  ///< It is empty in the shortest body.
  ByteView signature;
  ByteView attestation_key;
  EnclaveReport enclave;
  ByteView enclave_signature;
  ByteView authentication_data;
  ByteView chain;  ///< PEM, with the PCK certificate first.
};

/// Ignores padding. Errors: errc::cvm_unsupported, errc::cvm_truncated, errc::cvm_malformed.
[[nodiscard]] Result<TdxQuote> parse_tdx_quote(ByteView content);

/// What Intel's PCK certificate says about a platform. The views point into the certificate.
struct PckPlatform {
  ByteView ppid;
  ByteView pce_id;
  ByteView fmspc;
  std::vector<unsigned> versions;  ///< The 16 components, and then the PCE.
};

/// Errors: errc::chain_certificate.
[[nodiscard]] Result<PckPlatform> parse_pck_platform(const VendorCertificate& pck);

inline constexpr std::size_t snp_report_size = 1184;

struct SnpReport {
  bool is_supported = false;  ///< As in TdxQuote.
  unsigned version = 0;
  ByteView signed_part;
  std::uint64_t policy = 0;
  std::uint32_t vmpl = 0;
  std::uint64_t platform_info = 0;
  bool is_signed_by_vlek = false;
  ByteView report_data;
  std::vector<Measurement> measurements;
  ByteView tcb;
  ByteView cpuid;  ///< The family, model and stepping. They are zero before version 3.
  ByteView chip_id;
  std::vector<Byte> signature;  ///< r and then s, big-endian.
};

/// Ignores what follows the report. Errors: errc::cvm_truncated, errc::cvm_malformed.
[[nodiscard]] Result<SnpReport> parse_snp_report(ByteView content);

struct SnpComponent {
  std::string_view name;  ///< As in a policy's "snp_min_tcb".
  char extension;         ///< The last number of its OID in AMD's certificates.
  std::size_t position;   ///< In SnpReport::tcb.
  unsigned version;
};

/// `product` is "Milan", "Genoa" or "Turin".
[[nodiscard]] std::vector<SnpComponent> snp_components(const SnpReport& report,
                                                       std::string_view product);

/// Returns the signed part with other values in the fields that name the key. Zeros pad `chip_id`.
/// In `key_flags`, 4 means a VLEK, and 1 that the guest has an author key.
[[nodiscard]] std::vector<Byte> with_key_fields(const SnpReport& report, Byte key_flags,
                                                ByteView chip_id,
                                                std::span<const SnpComponent> tcb);

/// What Azure's paravisor stores in the virtual TPM.
struct AzureReport {
  ByteView hardware_report;  ///< With TDX it is unsigned, and the quote is separate.
  ByteView claims;           ///< JSON with the key of the virtual TPM.
};

[[nodiscard]] std::optional<AzureReport> parse_azure_report(ByteView content);

[[nodiscard]] bool is_zero(ByteView bytes);

}  // namespace daymark::evidence::cvm
