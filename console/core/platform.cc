// The operating system functions that libsodium and libcrypto need, which WebAssembly lacks.
#include "platform.h"

#include <algorithm>
#include <cstdlib>

#include <openssl/rand.h>
#include <sodium.h>
#include <unistd.h>

// Only the portable implementations are linked, so there is nothing to select.
int sodium_init() {
  return 0;
}

void sodium_misuse() {
  std::abort();
}

namespace daymark::console {

namespace {

int fill_for_libcrypto(unsigned char* out, int size) {
  BrowserRandom().fill({out, static_cast<std::size_t>(size)});
  return 1;
}

}  // namespace

void BrowserRandom::fill(MutableBytes out) {
  constexpr std::size_t piece_max = 256;  // getentropy(3)
  for (std::size_t at = 0; at < out.size(); at += piece_max) {
    if (::getentropy(&out[at], std::min(piece_max, out.size() - at)) != 0) std::abort();
  }
}

void seed_libcrypto() {
  static constexpr RAND_METHOD method{.seed = nullptr,
                                      .bytes = fill_for_libcrypto,
                                      .cleanup = nullptr,
                                      .add = nullptr,
                                      .pseudorand = fill_for_libcrypto,
                                      .status = [] { return 1; }};
  RAND_set_rand_method(&method);
}

}  // namespace daymark::console
