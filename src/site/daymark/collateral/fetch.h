// Downloads the collateral that evidence needs from Intel, AMD and NVIDIA, in the forms that
// evidence/cvm/collateral.h reads. docs/reference/collateral.md lists the requests.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/evidence/cvm/collateral.h"
#include "daymark/net/http/http_connection.h"

namespace daymark::collateral {

inline constexpr std::string_view intel_pcs_url = "https://api.trustedservices.intel.com";

struct Service {
  std::string url;
  net::HttpAccess access = {};
};

/// Evidence chooses only identifiers below these URLs. The URLs in certificates are never used.
struct Services {
  Service intel{std::string(intel_pcs_url)};
  /// It has the revocation list of the root, and is used only if `intel` is not a mirror.
  Service intel_certificates{"https://certificates.trustedservices.intel.com"};
  Service amd{"https://kdsintf.amd.com"};
  Service nvidia_rim{"https://rim.attestation.nvidia.com"};
  Service nvidia_ocsp{"https://ocsp.ndis.nvidia.com"};
};

struct FetchContext {
  Services services;
  UnixMillis now;
  std::string chain;                ///< PEM, for reports that come without their certificates.
  evidence::cvm::Collateral saved;  ///< A valid VCEK in it is not requested again.
  std::function<Outcome<std::vector<Byte>>(const std::string& file)> read;
  /// `name` has no directory. Different contents have different names.
  std::function<Outcome<void>(const std::string& name, ByteView content)> write;
  std::function<Outcome<net::HttpResponse>(const net::HttpCall&, const net::HttpAccess&)> send;
  std::function<bool(Millis)> pause;  ///< As in net::RetryLimits.
};

struct FetchedFile {
  std::string name;  ///< Such as "intel-root-crl".
  std::string file;
  UnixMillis valid_until;
};

struct MissingCollateral {
  std::string name;  ///< As in FetchedFile, or the evidence for which nothing can be requested.
  Failure reason;
};

struct FetchReport {
  std::vector<FetchedFile> fetched;
  std::vector<MissingCollateral> missing;
};

/// Requests each document once, and continues after a failure. It writes only what a vendor signed,
/// because one forged file in a directory would make genuine evidence fail.
/// Errors: those of loading the built-in roots. All other failures are in the report.
[[nodiscard]] Result<FetchReport> fetch_collateral(std::span<const std::string> files,
                                                   const FetchContext& context);

}  // namespace daymark::collateral
