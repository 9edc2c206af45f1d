// Simulated Intel and AMD platforms under test roots. They follow the vendors' layouts and use none
// of Daymark's parsers. A test changes one member, and everything is then signed afresh.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/evidence/cvm/answer.h"
#include "daymark/evidence/evidence_testing.h"

namespace daymark::evidence::cvm::simulated {

// Binary data is kept in strings, which are easy to join.
using Json = nlohmann::ordered_json;

inline constexpr std::time_t now_seconds = 1'772'000'000;  // The same as test_time.

std::string hex(std::string_view bytes);
std::string base64(std::string_view bytes);
std::string hash256(std::string_view bytes);
std::string hash384(std::string_view bytes);
std::string little_endian(std::size_t value, std::size_t size);
std::string padded(std::string bytes, std::size_t size);
void overwrite(std::string& bytes, std::size_t offset, std::string_view value);
std::string flipped(std::string bytes, std::size_t offset);

/// Keys are named, and each is generated once. A name that begins with "rsa" or "p384" selects that
/// kind of key, and any other selects P-256.
struct CertificateSpec {
  std::string name;
  std::string key;
  std::string issuer;
  std::string issuer_key;
  long serial = 0;
  bool is_authority = false;
  bool signs_certificates = is_authority;
  std::time_t from = now_seconds - 1000;
  std::time_t until = now_seconds + 1000;
  std::vector<RawExtension> extensions = {};

  [[nodiscard]] std::string der() const;
  [[nodiscard]] std::string pem() const;
};

struct CrlSpec {
  std::string issuer;
  std::string issuer_key;
  std::vector<long> serials = {77};
  std::time_t from = now_seconds - 1000;
  std::time_t until = now_seconds + 1000;

  [[nodiscard]] std::string der() const;
};

/// Every security version is 5. The collateral rates 5 as UpToDate and 3 as OutOfDate.
struct IntelHost {
  IntelHost();

  CertificateSpec root{"Intel SGX Root CA", "root", "Intel SGX Root CA", "root", 1, true};
  CertificateSpec ca{"Intel SGX PCK Platform CA", "ca", root.name, root.key, 2, true};
  CertificateSpec pck{"Intel SGX PCK Certificate", "pck", ca.name, ca.key, 0x8003};
  CertificateSpec signer{"Intel SGX TCB Signing", "tcb", root.name, root.key, 4};
  CrlSpec root_crl{root.name, root.key};
  CrlSpec pck_crl{ca.name, ca.key};
  std::string ppid = std::string(16, 'P');
  std::string versions = std::string(17, 5);  ///< The 16 components, and then the PCE.
  std::string header;
  std::string body;
  std::string enclave;  ///< quote() fills in the hash of `certified_key`.
  std::string certified_key = "attestation";
  std::string quote_key = certified_key;
  std::string enclave_key = pck.key;
  Json tcb;
  Json identity;
  std::string tcb_key = signer.key;
  std::string identity_key = signer.key;

  void use_version_5(unsigned body_type, std::size_t body_size);
  [[nodiscard]] std::string quote() const;
  /// It has the form of dcap-qvl.
  [[nodiscard]] Json collateral() const;
};

struct AmdHost {
  /// Products other than Milan and Genoa have Turin's layout.
  explicit AmdHost(const std::string& product = "Genoa", bool uses_vlek = false);

  CertificateSpec root;
  CertificateSpec intermediate;
  CertificateSpec leaf;
  std::optional<CrlSpec> crl;
  std::string body;
  std::string report_key = leaf.key;

  [[nodiscard]] std::string report() const;
  [[nodiscard]] std::vector<std::string> collateral() const;
};

/// The same boot in both forms of log. It extends each register twice.
struct MeasuredBoot {
  MeasuredBoot();

  std::string ccel;
  Json dstack;
  std::string rtmrs;
};

/// Quotes and reports of the default hosts, with this report data.
std::string tdx_quote(std::string_view data);
std::string snp_report(std::string_view data);

/// NVIDIA's list of evidence. The GPUs are numbered from 0.
Json gpu_reports(std::initializer_list<int> gpus, std::string_view nonce);

std::string azure_claims(const std::string& key, std::string_view user_data = {});
std::string azure_report(std::string_view hardware_report, std::string_view claims);
/// All bytes of PCR N have the value N.
Json azure_tpm_quote(const std::string& key, std::string_view nonce);

/// A call of the verifier at test_time. Empty members are not passed.
struct Request {
  std::vector<std::string> files;  ///< They are named "a", "b" and so on.
  std::string nonce = {};
  std::string policy = {};
  std::optional<std::string> log = {};
  /// The default is that of both default hosts. A file that cannot be read is left out.
  std::optional<std::vector<std::string>> collateral = {};
  CollateralSource source = CollateralSource::named;
  std::optional<CertificateSpec> intel_root = {};
  std::optional<CertificateSpec> amd_root = {};  ///< It replaces the three default roots.

  [[nodiscard]] AnswerVerdict verify() const;
  [[nodiscard]] std::string outcome() const;
};

Request request_for(const IntelHost& host);
Request request_for(const AmdHost& host);
VendorRoots roots_of(const Request& request);
Collateral collateral_of(const Request& request);

/// Returns "genuine", or the verdict and its reason, such as "refused cvm_debug".
std::string outcome_of(const AnswerVerdict& answer);

/// One row of a table test.
template <class Subject>
struct Change {
  const char* outcome = nullptr;
  void (*apply)(Subject&) = nullptr;
};

/// Applies each change to its own copy of `original`.
template <class Subject>
void expect_outcomes(const Subject& original, std::initializer_list<Change<Subject>> changes) {
  for (const Change<Subject>& change : changes) {
    Subject subject = original;
    change.apply(subject);
    EXPECT_EQ(request_for(subject).outcome(), change.outcome)
        << "row " << &change - changes.begin();
  }
}

}  // namespace daymark::evidence::cvm::simulated
