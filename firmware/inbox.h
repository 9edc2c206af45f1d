// Buffers the bytes that the channel has received. They stay in memory if they fit, and otherwise
// spill to a flash sector, so that a long request can be read in place with little memory.
//
// channel.h fills it. It is not thread-safe, and its content does not survive a reset.
#pragma once

#include "daymark/base/frame.h"
#include "daymark/governor/flash.h"

namespace daymark::firmware {

class Inbox {
 public:
  /// `memory` and `flash` must outlive the inbox. Without `flash`, a frame that does not fit in
  /// `memory` is skipped. `body_max` is the largest frame body.
  Inbox(MutableBytes memory, governor::Flash* flash, std::size_t body_max)
      : memory_(memory), flash_(flash), body_max_(body_max) {}

  /// Returns the buffer for the next receive, which is never empty. This is the only function that
  /// moves received bytes, so it invalidates any body that was found.
  [[nodiscard]] MutableBytes room();

  /// Records that `size` bytes were received into the last result of `room`.
  void received(std::size_t size);

  /// Finds the next complete frame, or returns false. `body` is valid until the next `room`.
  [[nodiscard]] bool find(FrameSearch& out);

  /// Whether there are bytes that may begin a frame.
  [[nodiscard]] bool is_pending() const { return !held().empty(); }

  /// Abandons the incomplete frame, and searches again from its second byte.
  void give_up() { done_with(1); }

 private:
  static constexpr std::size_t unknown = ~std::size_t{0};

  [[nodiscard]] ByteView held() const;
  void done_with(std::size_t size);
  void compact();
  [[nodiscard]] bool spill();
  [[nodiscard]] bool open_sector();
  [[nodiscard]] bool append(ByteView bytes);
  [[nodiscard]] bool program(std::size_t offset, ByteView bytes);
  void forget();

  MutableBytes memory_;
  governor::Flash* flash_;
  std::size_t body_max_;
  std::size_t begin_ = 0;   ///< of the pending bytes, in memory or in the sector
  std::size_t filled_ = 0;  ///< the end of the pending bytes
  bool spilled_ = false;
  std::size_t unused_ = unknown;  ///< first byte of the sector that was never written
};

}  // namespace daymark::firmware
