#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/gzip_internal.h"

namespace daymark::net::internal {
namespace {

/// 40,000 zeros, as GNU gzip packs them.
std::string packed_zeros() {
  return std::string(
      text_of(from_hex("1f8b0800000000000003edc13101000000c2a0f54fed650ba00000000000000000000000000"
                       "000000000000000000000000000000000000000000000000000801b7944a9e6409c0000")
                  .value()));
}

TEST(Gunzip, GivesTheContentUpToItsLimit) {
  EXPECT_EQ(gunzip(packed_zeros(), 40'000), std::string(40'000, '\0'));
  EXPECT_EQ(gunzip(packed_zeros(), 39'999).error().code, errc::net_answer_too_large);
}

TEST(Gunzip, RefusesWhatIsCutChangedOrFollowed) {
  const std::string packed = packed_zeros();
  for (std::size_t size = 0; size < packed.size(); ++size)
    EXPECT_FALSE(gunzip(packed.substr(0, size), 40'000)) << size;
  std::string changed = packed;
  changed[packed.size() - 5] ^= 1;
  EXPECT_EQ(gunzip(changed, 40'000).error().code, errc::net_http_malformed);
  EXPECT_EQ(gunzip(packed + "x", 40'000).error().code, errc::net_http_malformed);
}

}  // namespace
}  // namespace daymark::net::internal
