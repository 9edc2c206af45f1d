#include "daymark/inventory/compute/freivalds.h"

#include <bit>

namespace daymark::compute {

namespace {

__extension__ using Wide = __int128;

/// Returns a uniformly distributed number below `prime`.
std::uint64_t draw_below(std::uint64_t prime, Random& random) {
  const std::uint64_t mask = std::bit_ceil(prime) - 1;
  while (true) {
    std::uint64_t out = 0;
    for (const Byte byte : random.draw<sizeof out>())
      out = out << 8U | byte;
    out &= mask;
    if (out < prime) return out;
  }
}

/// A sum of 2^16 products of 32-bit and 61-bit numbers stays below 2^110, so it can't overflow.
template <class Item>
std::uint64_t dot(const std::vector<Item>& row, const std::vector<std::uint64_t>& numbers,
                  std::uint64_t prime) {
  Wide sum = 0;
  for (std::size_t i = 0; i < row.size(); ++i)
    sum += Wide{row[i]} * static_cast<std::int64_t>(numbers[i]);
  const Wide rest = sum % static_cast<Wide>(prime);
  return static_cast<std::uint64_t>(rest < 0 ? rest + static_cast<Wide>(prime) : rest);
}

}  // namespace

ProductCheck::ProductCheck(const Digest& seed, std::uint32_t side, Random& random,
                           std::uint64_t prime)
    : prime_(prime) {
  for (std::uint32_t i = 0; i < side; ++i)
    drawn_.push_back(draw_below(prime, random));
  for (std::uint32_t row = 0; row < side; ++row)
    expected_.push_back(dot(factor_row(seed, side, row), drawn_, prime));
}

bool ProductCheck::holds(const Row& input, const ProductRow& product) const {
  return dot(product, drawn_, prime_) == dot(input, expected_, prime_);
}

}  // namespace daymark::compute
