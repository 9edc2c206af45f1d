// The framing of messages on a stream, between processes and over a chip's channel.
//
//   frame = "DM" | version 1 | 0 | number (4) | size (4) | CRC-32 of these 12 bytes (4)
//           | body (size bytes) | CRC-32 of the body (4)
//
// Numbers are big-endian. A response carries its request's number, so that a late response to
// another request can be recognised. The checksums detect lost bytes and truncated frames, and help
// to find the next frame. They do not protect against an attacker.
#pragma once

#include <cstdint>

#include "daymark/base/bytes.h"

namespace daymark {

inline constexpr Byte frame_version = 1;
inline constexpr std::size_t frame_head_size = 16;
inline constexpr std::size_t frame_tail_size = 4;
/// Bytes of a frame that are not its body.
inline constexpr std::size_t frame_overhead = frame_head_size + frame_tail_size;

/// CRC-32 of IEEE 802.3 (reflected, polynomial 0x04C11DB7).
[[nodiscard]] std::uint32_t crc32(ByteView bytes);

struct FrameHead {
  std::uint32_t number = 0;
  std::uint32_t size = 0;  ///< of the body
};

[[nodiscard]] ByteArray<frame_head_size> frame_head(FrameHead head);
[[nodiscard]] ByteArray<frame_tail_size> frame_tail(ByteView body);

/// The result of searching a stream for its first frame.
struct FrameSearch {
  std::size_t skipped = 0;  ///< bytes of garbage before the frame
  bool whole = false;       ///< a complete frame was found
  bool oversize = false;    ///< the valid header at `skipped` announces too large a body
  std::uint32_t number = 0;
  ByteView body;
  std::size_t end = 0;  ///< bytes consumed: up to the end of the frame, or else `skipped`
};

/// Finds the first frame in the bytes received so far, and skips anything else. If no frame is
/// complete, the bytes after `end` may be the start of one. `body` is a view of `received`.
[[nodiscard]] FrameSearch find_frame(ByteView received, std::size_t body_max);

}  // namespace daymark
