// The two messages that a chip's firmware handles besides the governor's. One writes a piece of the
// next image, and the other reports which image is running.
//
//   image piece     [1, 21, offset, size of the image, bytes]  ->  [1, 0, bytes written]
//   image statement [1, 22, nonce]  ->  [1, 0, [certificate, statement]]
//
// A piece is accepted only while an approved image is not running yet, and is written to the
// inactive slot. That slot's image starts only if it has the approved digest.
// docs/reference/governor-messages.md lists both messages (doors.cc).
#pragma once

#include "daymark/governor/first_stage.h"
#include "daymark/governor/message.h"
#include "daymark/governor/state.h"

namespace daymark::governor {

enum class ImageOp : std::uint8_t { piece = 21, statement = 22 };

/// Small enough to be received in memory: flash can't be read while it is programmed.
inline constexpr std::size_t image_piece_max = 896;

/// What an image states: COSE_Sign1 by the image key of [nonce, chip key, boot, image digest].
inline constexpr std::string_view image_statement_purpose = "daymark image statement v1";

struct ImagePiece {
  std::uint32_t offset = 0;  ///< a multiple of image_piece_max
  std::uint32_t size = 0;    ///< of the whole image
  ByteView bytes;
};

void write_image_piece(const ImagePiece& piece, cbor::Writer& writer);
void write_image_statement(ByteView nonce, cbor::Writer& writer);

/// Whether a request is an image message rather than one for the governor.
[[nodiscard]] bool is_for_image_door(ByteView request);

/// Not thread-safe. The constructor's arguments must outlive it.
class ImageDoor {
 public:
  ImageDoor(Flash& flash, const Handover& from, const crypto::PublicKey& chip, const BootId& boot);

  /// Answers one image message. Errors: only errc::buffer_too_small.
  [[nodiscard, gnu::noinline]] Result<ByteView> handle(ByteView request,
                                                       const ApprovedFirmware& approved,
                                                       MutableBytes response);

  /// Appends a boot record for the approved firmware, once. It does nothing before `confirm`.
  /// Errors: errc::gov_storage.
  [[nodiscard]] Result<void> note(const ApprovedFirmware& approved);

  /// Records that this image works, after which no older one starts. Errors: errc::gov_storage.
  [[nodiscard]] Result<void> confirm();

 private:
  [[nodiscard]] Result<void> dispatch(cbor::Reader& in, const ApprovedFirmware& approved,
                                      cbor::Writer& out);
  [[nodiscard]] Result<void> on_piece(cbor::Reader& in, const ApprovedFirmware& approved,
                                      cbor::Writer& out);
  [[nodiscard]] Result<void> on_statement(cbor::Reader& in, cbor::Writer& out) const;
  [[nodiscard]] Result<void> store(const ImagePiece& piece);
  [[nodiscard]] Result<void> append(BootStep step, const ImageName& name);

  Flash& flash_;
  const Handover& from_;
  const crypto::PublicKey& chip_;
  const BootId& boot_;
  std::uint64_t noted_ = 0;    ///< newest version sealed
  std::uint32_t written_ = 0;  ///< bytes of the image being installed
  bool confirmed_ = false;
};

}  // namespace daymark::governor
