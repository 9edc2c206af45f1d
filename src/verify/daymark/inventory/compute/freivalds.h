// Freivalds' algorithm, which checks rows of a matrix product without repeating the multiplication.
//
// It draws a vector v of numbers below a prime p and computes w = factor x v once. A row is
// accepted if product . v = input . w modulo p. A wrong row passes with probability 1 / p, which is
// below 2^-60, however many of its elements are wrong. The rows must be fixed before v is drawn,
// and v must stay secret.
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
  /// Generates the factor from the seed row by row, which takes side^2 operations and little
  /// memory. The bound of 1 / p needs a `prime` above 2^32. Only tests use smaller ones.
  ProductCheck(const Digest& seed, std::uint32_t side, Random& random,
               std::uint64_t prime = freivalds_prime);

  /// True if `product` is correct. Both rows must have `side` elements.
  [[nodiscard]] bool holds(const Row& input, const ProductRow& product) const;

 private:
  std::uint64_t prime_;
  std::vector<std::uint64_t> drawn_;     ///< The vector v.
  std::vector<std::uint64_t> expected_;  ///< The vector w.
};

}  // namespace daymark::compute
