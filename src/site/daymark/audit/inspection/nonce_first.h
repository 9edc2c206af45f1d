// A random source whose first draw is a given digest.
#pragma once

#include <utility>

#include "daymark/base/random.h"

namespace daymark::inspection {

/// Lets the caller choose the nonce of a ranging::ChipSession, which draws its nonce before its
/// keys. The session is firmware code and has no nonce parameter, so callers must check
/// ChipSession::nonce() afterwards. All later draws come from `rest`, which must outlive this
/// object.
class NonceFirst final : public Random {
 public:
  NonceFirst(const Digest& nonce, Random& rest) : nonce_(nonce), rest_(rest) {}

  void fill(MutableBytes out) override {
    const bool is_nonce = !std::exchange(given_, true) && out.size() == nonce_.size();
    if (is_nonce) return copy_bytes(nonce_, out);
    rest_.fill(out);
  }

 private:
  const Digest& nonce_;
  Random& rest_;
  bool given_ = false;
};

}  // namespace daymark::inspection
