// The wire format of the cluster quota service, which is the same on its Unix socket and over HTTP.
//
//   request  = [1, op, argument…]
//   response = [1, 0, result] / [1, error, subject: tstr, detail: tstr]
//
// docs/spec/cluster-quota.md lists the operations.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/gate/cluster/quota_service.h"

namespace daymark::cluster {

enum class QuotaOp : std::uint8_t {
  open = 1,
  renew = 2,
  close = 3,
  sign = 4,
  sum = 5,
  list = 6,
  count = 7,
  back = 8,
};

/// True if the operation changes nothing.
[[nodiscard]] constexpr bool only_reads(QuotaOp op) {
  return op == QuotaOp::sum || op == QuotaOp::list;
}

/// The most signatures in one request, and the most allocations in one page of a list.
inline constexpr std::size_t pod_signatures_max = 32;
inline constexpr std::size_t pod_list_max = 128;
/// The most GPUs that one host can have.
inline constexpr std::uint32_t host_chips_max = 64;

// Writers and readers for the arguments and results. Errors: errc::pod_form, errc::cbor_*.
void put_wish(cbor::Writer& out, const AllocationRequest& request);
[[nodiscard]] Result<AllocationRequest> read_wish(cbor::Reader& in);
void put_place(cbor::Writer& out, const Allocation& place);
[[nodiscard]] Result<Allocation> read_place(cbor::Reader& in);
void put_sum(cbor::Writer& out, const ClusterUsage& sum);
[[nodiscard]] Result<ClusterUsage> read_sum(cbor::Reader& in);
void put_count(cbor::Writer& out, const RankCount& count);
[[nodiscard]] Result<RankCount> read_count(cbor::Reader& in);
void put_backing(cbor::Writer& out, const BackingReport& backing);
[[nodiscard]] Result<BackingReport> read_backing(cbor::Reader& in);
void put_view(cbor::Writer& out, const AllocationSummary& view);
[[nodiscard]] Result<AllocationSummary> read_view(cbor::Reader& in);

struct RenewRequest {
  std::string job;
  Millis life;
};

void put_renewal(cbor::Writer& out, const RenewRequest& request);
[[nodiscard]] Result<RenewRequest> read_renewal(cbor::Reader& in);

[[nodiscard]] std::vector<Byte> pod_request(QuotaOp op,
                                            const std::function<void(cbor::Writer&)>& arguments);
[[nodiscard]] Result<QuotaOp> read_pod_op(cbor::Reader& in);

[[nodiscard]] std::vector<Byte> pod_answer(const std::function<void(cbor::Writer&)>& result);
[[nodiscard]] std::vector<Byte> pod_refusal(const Failure& why);
/// Reads the start of a response and leaves `in` at the result. Errors: the service's refusal.
[[nodiscard]] Outcome<void> open_pod_answer(cbor::Reader& in);

}  // namespace daymark::cluster
