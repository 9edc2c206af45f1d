// Answers what a register of pods is asked, from wherever the question came.
#pragma once

#include <mutex>
#include <vector>

#include "daymark/gate/cluster/quota_protocol.h"

namespace daymark::cluster {

/// Who asks: the local socket and hosts may change the register, others read it.
enum class AccessRight : std::uint8_t { read, change };

/// Safe from several threads; the register outlives it and belongs to it alone.
class RequestHandler {
 public:
  explicit RequestHandler(QuotaService& pods) : pods_(pods) {}

  /// A refusal is an answer, too.
  [[nodiscard]] std::vector<Byte> answer(ByteView request, AccessRight right,
                                         const QuotaCaller& caller = {});

  /// Errors: those of PodRegister::attend.
  [[nodiscard]] Outcome<void> attend();

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> act(ByteView request, AccessRight right,
                                               const QuotaCaller& caller);
  [[nodiscard]] Outcome<std::vector<Byte>> look(QuotaOp op, cbor::Reader& in);
  [[nodiscard]] Outcome<std::vector<Byte>> change(QuotaOp op, cbor::Reader& in,
                                                  const QuotaCaller& caller);
  [[nodiscard]] Outcome<void> close(cbor::Reader& in, const QuotaCaller& caller);
  [[nodiscard]] Outcome<std::vector<Byte>> sign(cbor::Reader& in, const QuotaCaller& caller);

  std::mutex mutex_;
  QuotaService& pods_;
  bool write_failed_ = false;
};

}  // namespace daymark::cluster
