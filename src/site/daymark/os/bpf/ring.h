// Reads the records that an eBPF program writes to a ring buffer (BPF_MAP_TYPE_RINGBUF), oldest
// first.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <span>

#include "daymark/base/failure.h"

namespace daymark::bpf {

/// A ring buffer can have only one reader at a time. The kernel stores the read position, so the
/// next reader continues from there, even in another process.
class RingReader {
 public:
  /// `size` is ignored, because libbpf gets it from the kernel. Errors: errc::bpf_refused.
  [[nodiscard]] static Outcome<RingReader> open(int map, std::size_t size = 0);

  /// Calls `take` for each complete record and frees its space.
  void take_all(const std::function<void(std::span<const std::byte>)>& take);

 private:
  struct State;

  RingReader() = default;

  std::shared_ptr<State> state_;
};

}  // namespace daymark::bpf
