// A client for the cluster quota service.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/gate/cluster/quota_protocol.h"
#include "daymark/net/http/http_client.h"

namespace daymark::cluster {

/// Sends one request and returns the response.
using QuotaChannel = std::function<Outcome<std::vector<Byte>>(ByteView request)>;

/// The request timeout. It is short, because a job is waiting for the answer.
inline constexpr Millis pod_patience = seconds(5);

/// A channel to the service on this machine, through its Unix socket. Not thread-safe.
[[nodiscard]] QuotaChannel socket_channel(const std::string& path);
/// A channel to a remote service. `access` contains the credential that it issued to this host.
[[nodiscard]] QuotaChannel http_channel(const std::string& url, const net::HttpAccess& access);

/// Thread-safe if its channel is. Errors of every method: the service's refusal, errc::pod_silent
/// if it does not respond, errc::pod_form.
class QuotaClient {
 public:
  explicit QuotaClient(QuotaChannel channel) : channel_(std::move(channel)) {}

  [[nodiscard]] Outcome<Allocation> open(const AllocationRequest& request) const;
  [[nodiscard]] Outcome<Allocation> renew(const std::string& job, Millis life) const;
  [[nodiscard]] Outcome<void> close(const std::string& job, Errc why = {}) const;
  /// Sends the signatures, in several requests if necessary. Returns how many of these GPUs now
  /// belong to the allocation.
  [[nodiscard]] Outcome<std::uint32_t> sign(const JobId& job,
                                            std::span<const ChipSignature> signatures) const;
  [[nodiscard]] Outcome<ClusterUsage> sum(const std::string& job) const;
  [[nodiscard]] Outcome<std::vector<AllocationSummary>> list() const;
  [[nodiscard]] Outcome<void> count(const RankCount& count) const;
  /// A service from an earlier release rejects this request, and counts the whole allocation
  /// anyway.
  [[nodiscard]] Outcome<void> back(const BackingReport& backing) const;

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> call(
      QuotaOp op, const std::function<void(cbor::Writer&)>& arguments) const;
  [[nodiscard]] Outcome<void> call_for_status(
      QuotaOp op, const std::function<void(cbor::Writer&)>& arguments) const;

  QuotaChannel channel_;
};

// Names from version 0.2.
[[nodiscard]] inline QuotaChannel pod_socket(const std::string& path) {
  return socket_channel(path);
}

[[nodiscard]] inline QuotaChannel pod_url(const std::string& url, const net::HttpAccess& access) {
  return http_channel(url, access);
}

}  // namespace daymark::cluster
