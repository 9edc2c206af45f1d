// Records that a program leaves in a ring (BPF_MAP_TYPE_RINGBUF), oldest first.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <span>

#include "daymark/base/failure.h"

namespace daymark::bpf {

/// For one reader at a time: where it stopped, the next one goes on, in whichever process.
class RingReader {
 public:
  /// `size` is the map's number of entries, in bytes. Errors: errc::bpf_refused.
  [[nodiscard]] static Outcome<RingReader> open(int map, std::size_t size);

  /// Hands over what is complete, and makes room for more.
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
