// Decodes requests to the cluster quota service and dispatches them, for both the socket and HTTP.
#pragma once

#include <mutex>
#include <vector>

#include "daymark/gate/cluster/quota_protocol.h"

namespace daymark::cluster {

/// The local socket and hosts may change allocations. Other callers may only read them.
enum class AccessRight : std::uint8_t { read, change };

/// Thread-safe. The service must outlive the handler, and nothing else may use it.
class RequestHandler {
 public:
  explicit RequestHandler(QuotaService& service) : service_(service) {}

  /// Returns the encoded response, which may be a refusal.
  [[nodiscard]] std::vector<Byte> answer(ByteView request, AccessRight right,
                                         const QuotaCaller& caller = {});

  /// Calls QuotaService::tick and returns its errors.
  [[nodiscard]] Outcome<void> tick();

  // Names from version 0.2.
  [[nodiscard]] Outcome<void> attend() { return tick(); }

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> dispatch(ByteView request, AccessRight right,
                                                    const QuotaCaller& caller);
  [[nodiscard]] Outcome<std::vector<Byte>> serve_read(QuotaOp op, cbor::Reader& in);
  [[nodiscard]] Outcome<std::vector<Byte>> serve_change(QuotaOp op, cbor::Reader& in,
                                                        const QuotaCaller& caller);
  [[nodiscard]] Outcome<void> close(cbor::Reader& in, const QuotaCaller& caller);
  [[nodiscard]] Outcome<std::vector<Byte>> sign(cbor::Reader& in, const QuotaCaller& caller);

  std::mutex mutex_;
  QuotaService& service_;
  bool write_failed_ = false;
};

}  // namespace daymark::cluster
