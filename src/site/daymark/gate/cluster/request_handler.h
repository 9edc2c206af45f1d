// Answers what a register of pods is asked, from wherever the question came.
#pragma once

#include <mutex>
#include <vector>

#include "daymark/gate/cluster/quota_protocol.h"

namespace daymark::admission {

/// Who asks: the local socket and hosts may change the register, others read it.
enum class PodRight : std::uint8_t { read, change };

/// Safe from several threads; the register outlives it and belongs to it alone.
class PodDesk {
 public:
  explicit PodDesk(PodRegister& pods) : pods_(pods) {}

  /// A refusal is an answer, too.
  [[nodiscard]] std::vector<Byte> answer(ByteView request, PodRight right,
                                         const PodCaller& caller = {});

  /// Errors: those of PodRegister::attend.
  [[nodiscard]] Outcome<void> attend();

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> act(ByteView request, PodRight right,
                                               const PodCaller& caller);
  [[nodiscard]] Outcome<std::vector<Byte>> look(PodOp op, cbor::Reader& in);
  [[nodiscard]] Outcome<std::vector<Byte>> change(PodOp op, cbor::Reader& in,
                                                  const PodCaller& caller);
  [[nodiscard]] Outcome<void> close(cbor::Reader& in, const PodCaller& caller);
  [[nodiscard]] Outcome<std::vector<Byte>> sign(cbor::Reader& in, const PodCaller& caller);

  std::mutex mutex_;
  PodRegister& pods_;
  bool write_failed_ = false;
};

}  // namespace daymark::admission
