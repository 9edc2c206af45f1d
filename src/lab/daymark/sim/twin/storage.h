// A chip's storage in a simulated fleet: two slots and a counter that outlive a loss of power.
#pragma once

#include "daymark/governor/ports.h"
#include "daymark/sim/twin/behaviour.h"

namespace daymark::twin {

/// Writes each slot in its place: the state views its charters in the other one meanwhile.
class TwinStorage final : public governor::Storage {
 public:
  [[nodiscard]] Result<void> begin(unsigned index) override;
  [[nodiscard]] Result<void> append(ByteView piece) override;
  [[nodiscard]] ByteView appended() const override;
  [[nodiscard]] Result<void> finish(const Digest& seal) override;

  [[nodiscard]] Result<ByteView> load(unsigned index) override { return held_.slots.at(index); }

  [[nodiscard]] Result<std::uint64_t> counter() override { return held_.counter; }

  [[nodiscard]] Result<void> advance_counter() override;

  [[nodiscard]] const StorageCopy& content() const { return held_; }

  /// Puts other slots in; the counter only where `counter_too` says so.
  void replace(const StorageCopy& copy, bool counter_too);

 private:
  StorageCopy held_;
  unsigned index_ = 0;
};

}  // namespace daymark::twin
