// A typed client of a register of pods, over any channel.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/gate/cluster/quota_protocol.h"
#include "daymark/net/http_client.h"

namespace daymark::cluster {

/// Sends one request and returns its response.
using QuotaChannel = std::function<Outcome<std::vector<Byte>>(ByteView request)>;

/// How long a register may take. Whoever asks holds up a job.
inline constexpr Millis pod_patience = seconds(5);

/// The register of this machine, at its socket. Not safe from several threads.
[[nodiscard]] QuotaChannel pod_socket(const std::string& path);
/// One that serves others: its URL, and the credential that it gave this host.
[[nodiscard]] QuotaChannel pod_url(const std::string& url, const net::HttpAccess& access);

/// As safe from several threads as its channel. Each function returns what the register refused;
/// errc::pod_silent where nobody answers; errc::pod_form.
class QuotaClient {
 public:
  explicit QuotaClient(QuotaChannel channel) : channel_(std::move(channel)) {}

  [[nodiscard]] Outcome<Allocation> open(const AllocationRequest& wish) const;
  [[nodiscard]] Outcome<Allocation> renew(const std::string& job, Millis life) const;
  [[nodiscard]] Outcome<void> close(const std::string& job, Errc why = {}) const;
  /// In as many requests as it takes. How many of these chips are the pod's.
  [[nodiscard]] Outcome<std::uint32_t> sign(const JobId& job,
                                            std::span<const ChipSignature> signatures) const;
  [[nodiscard]] Outcome<ClusterUsage> sum(const std::string& job) const;
  [[nodiscard]] Outcome<std::vector<AllocationSummary>> list() const;
  [[nodiscard]] Outcome<void> count(const RankCount& count) const;
  /// A register of an earlier release refuses it, and counts the whole pod anyway.
  [[nodiscard]] Outcome<void> back(const BackingReport& backing) const;

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> ask(
      QuotaOp op, const std::function<void(cbor::Writer&)>& arguments) const;
  [[nodiscard]] Outcome<void> tell(QuotaOp op,
                                   const std::function<void(cbor::Writer&)>& arguments) const;

  QuotaChannel channel_;
};

}  // namespace daymark::cluster
