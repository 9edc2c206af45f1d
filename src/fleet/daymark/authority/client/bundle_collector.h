// Collects the evidence bundle of one chip from an authority's records.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"

namespace daymark::client {

struct DeviceReport {
  std::vector<Byte> report;
  std::string chain;  ///< PEM
};

struct BundleRequest {
  ChipId chip;
  /// The fleet's first charter. If it is absent, it is fetched from the authority.
  std::optional<std::vector<Byte>> charter;
  /// The attestation that ends the bundle. If it is empty, the authority's latest one is used.
  std::vector<Byte> attestation;
  std::optional<DeviceReport> device;
};

/// The authority is not trusted: only bundle::verify_bundle shows what the result proves. Errors:
/// errc::authority_not_found if the chip has not attested yet; errc::order_charter if an earlier
/// charter is unavailable; those of the client and of bundle::Builder.
[[nodiscard]] Outcome<std::vector<Byte>> collect_bundle(const authority::AuthorityClient& server,
                                                        const BundleRequest& request);

}  // namespace daymark::client
