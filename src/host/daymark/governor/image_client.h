// Installs an approved firmware image on a chip, and queries which image is running.
#pragma once

#include <functional>
#include <vector>

#include "daymark/governor/client.h"
#include "daymark/governor/image_door.h"

namespace daymark::governor {

/// What runs on a chip, as its first stage and the image itself signed it.
struct ImageClaim {
  crypto::PublicKey identity;  ///< of the first stage: never changes
  Digest first_stage{};
  Digest image{};
  crypto::PublicKey image_key;  ///< of this image on this chip
  crypto::PublicKey chip;
  BootId boot;
};

/// The signed documents behind a claim.
struct ImageStatement {
  std::vector<Byte> certificate;
  std::vector<Byte> statement;
};

/// Writes `image` to the inactive slot. If it is the approved image, it runs after the chip's next
/// start. `progress` receives the number of bytes written so far. Errors: errc::gov_no_image, and
/// those of the chip and the transport.
[[nodiscard]] Outcome<void> install_image(const Transport& transport, ByteView image,
                                          const std::function<void(std::size_t)>& progress = {});

/// Asks the chip to state its image for `nonce` (8 to 64 bytes).
[[nodiscard]] Outcome<ImageStatement> ask_for_image(const Transport& transport, ByteView nonce);

/// Checks that the identity key certified the image's key, and that the image's key signed `nonce`.
/// Only a maker's certificate shows whose identity key it is. Errors: errc::gov_image_claim,
/// errc::gov_nonce, and those of COSE.
[[nodiscard]] Result<ImageClaim> check_image_statement(const ImageStatement& documents,
                                                       ByteView nonce);

}  // namespace daymark::governor
