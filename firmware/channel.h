// The chip's only I/O: frames (base/frame.h) over port 0 of the machine's virtio console.
//
// One request is stored at a time, in the device's buffer or, if it is long, in flash (inbox.h).
// The response is sent without copying. If the peer pauses too long within a frame, the frame is
// dropped.
#pragma once

#include "inbox.h"
#include "virtio.h"

#include "daymark/base/units.h"

namespace daymark::firmware {

/// There must be only one instance.
class Channel {
 public:
  /// The parameters are those of Inbox.
  Channel(MutableBytes memory, governor::Flash* flash, std::size_t body_max)
      : inbox_(memory, flash, body_max) {}

  /// Returns false if the machine has no console.
  [[nodiscard]] bool open();

  /// Sleeps until a complete request has arrived, or returns false at `deadline`. `body` is valid
  /// until the next call.
  [[nodiscard]] bool receive(TickMillis deadline, ByteView& body);

  /// Answers the last request.
  void send(ByteView body);

 private:
  void listen();
  void take_in(TickMillis now);
  void put(ByteView bytes);
  [[nodiscard]] bool search(ByteView& body);

  Inbox inbox_;
  std::uint32_t number_ = 0;
  TickMillis heard_;  ///< when the last bytes came
  VirtioDevice device_;
  VirtioQueue from_host_;
  VirtioQueue to_host_;
};

}  // namespace daymark::firmware
