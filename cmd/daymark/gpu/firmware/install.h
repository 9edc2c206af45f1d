// Asks a running chip which firmware image it runs.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/governor/image_client.h"

namespace daymark::cli {

/// Requests the chip's statement for a fresh nonce, and verifies both of its signatures.
[[nodiscard]] Outcome<governor::ImageClaim> ask_image_claim(const std::string& socket);

}  // namespace daymark::cli
