// Freivalds' check: whether rows are rows of a matrix times a factor, without multiplying again.
//
// Drawn is a vector v of numbers below a prime p; w = factor x v is computed once. A row is right
// where product . v = input . w modulo p. A wrong one, in one element or in all, passes with a
// chance of 1 / p, which is below 2^-60. Rows must be fixed before v is drawn, and v stays secret.
#pragma once

#include <cstdint>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/inventory/compute/arithmetic.h"

namespace daymark::compute {

/// 2^61 - 1.
inline constexpr std::uint64_t freivalds_prime = (std::uint64_t{1} << 61U) - 1;

class ProductCheck {
 public:
  /// Computes the factor's rows from the seed, one after the other: side^2 operations, little
  /// memory. `prime` is above 2^32 for the chance to hold; tests take small ones.
  ProductCheck(const Digest& seed, std::uint32_t side, Random& random,
               std::uint64_t prime = freivalds_prime);

  /// Both of `side` elements.
  [[nodiscard]] bool holds(const Row& input, const ProductRow& product) const;

 private:
  std::uint64_t prime_;
  std::vector<std::uint64_t> drawn_;     ///< v
  std::vector<std::uint64_t> expected_;  ///< w
};

}  // namespace daymark::compute
