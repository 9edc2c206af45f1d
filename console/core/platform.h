// Randomness, the one thing that the module takes from the browser.
#pragma once

#include "daymark/base/random.h"

namespace daymark::console {

/// The bytes of crypto.getRandomValues. Traps where there are none.
class BrowserRandom final : public Random {
 public:
  void fill(MutableBytes out) override;
};

/// Makes libcrypto use BrowserRandom. It needs randomness for blinding, even to verify a signature.
void seed_libcrypto();

}  // namespace daymark::console
