// The non-volatile storage of a simulated chip.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "daymark/governor/ports.h"

namespace daymark::sim {

/// The content of a chip's two storage slots, and its monotonic counter.
struct StorageCopy {
  std::array<std::vector<Byte>, 2> slots;
  std::uint64_t counter = 0;
};

/// Outlives the governor that uses it, as real storage survives a power cut.
class MemorySlots final : public governor::Storage {
 public:
  [[nodiscard]] Result<void> begin(unsigned index) override;
  [[nodiscard]] Result<void> append(ByteView piece) override;
  [[nodiscard]] ByteView appended() const override;
  [[nodiscard]] Result<void> finish(const Digest& seal) override;

  [[nodiscard]] Result<ByteView> load(unsigned index) override { return stored_.slots.at(index); }

  [[nodiscard]] Result<std::uint64_t> counter() override { return stored_.counter; }

  [[nodiscard]] Result<void> advance_counter() override;

  [[nodiscard]] const StorageCopy& content() const { return stored_; }

  /// Overwrites the slots, and the counter only if `counter_too` is set.
  void replace(const StorageCopy& copy, bool counter_too);

 private:
  StorageCopy stored_;
  unsigned index_ = 0;
  std::vector<Byte> writing_;
  std::vector<Byte> previous_;  ///< The governor may still point into the previous write.
};

}  // namespace daymark::sim
