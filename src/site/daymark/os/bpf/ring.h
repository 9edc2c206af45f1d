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
  /// `size` is the map's number of entries, in bytes. Errors: errc::bpf_refused.
  [[nodiscard]] static Outcome<RingReader> open(int map, std::size_t size);

  /// Calls `take` for each complete record and frees its space.
  void take_all(const std::function<void(std::span<const std::byte>)>& take);

 private:
  /// Memory that is shared with the kernel.
  struct Unmap {
    std::size_t size = 0;
    void operator()(std::byte* memory) const;
  };

  using Mapping = std::unique_ptr<std::byte, Unmap>;

  RingReader(Mapping read, Mapping written, std::size_t size)
      : read_(std::move(read)), written_(std::move(written)), size_(size) {}

  Mapping read_;     ///< how far this side is
  Mapping written_;  ///< how far the kernel is; a page behind it the records, twice in a row
  std::size_t size_;
};

}  // namespace daymark::bpf
