#include "daymark/inventory/compute/arithmetic.h"

#include <algorithm>
#include <cstring>

#include "daymark/crypto/ports.h"

namespace daymark::compute {

namespace {

ByteArray<8> big_endian(std::uint64_t number) {
  ByteArray<8> out{};
  for (std::size_t i = 0; i < out.size(); ++i)
    out[i] = static_cast<Byte>(number >> (56 - 8 * i));
  return out;
}

}  // namespace

Row expand(const Digest& number, std::size_t size) {
  Row out(size);
  for (std::size_t at = 0; at < size; at += sizeof(Digest)) {
    const ByteArray<8> counter = big_endian(at / sizeof(Digest));
    const std::array<ByteView, 2> parts{number, counter};
    const Digest block = crypto::sha256(parts);
    std::memcpy(out.data() + at, block.data(), std::min(sizeof(Digest), size - at));
  }
  return out;
}

Digest number_for(std::string_view purpose, const Digest& seed,
                  std::initializer_list<std::uint64_t> places) {
  std::vector<Byte> bytes(seed.begin(), seed.end());
  for (const std::uint64_t place : places) {
    const ByteArray<8> number = big_endian(place);
    bytes.insert(bytes.end(), number.begin(), number.end());
  }
  return crypto::tagged_hash(purpose, bytes);
}

Digest factor_row_seed(const Digest& seed, std::uint64_t row) {
  return number_for("daymark compute factor v1", seed, {row});
}

Digest start_row_seed(const Digest& seed, std::uint64_t chip, std::uint64_t row) {
  return number_for("daymark compute start v1", seed, {chip, row});
}

Row factor_row(const Digest& seed, std::uint32_t side, std::uint64_t row) {
  return expand(factor_row_seed(seed, row), side);
}

Row start_row(const Digest& seed, std::uint32_t side, std::uint64_t chip, std::uint64_t row) {
  return expand(start_row_seed(seed, chip, row), side);
}

Digest start_root(const Digest& seed, std::uint64_t chip) {
  return number_for("daymark compute start v1", seed, {chip});
}

Row masked(const Row& state, const Row& mask) {
  Row out(state.size());
  std::ranges::transform(state, mask, out.begin(), [](std::int8_t a, std::int8_t b) {
    return static_cast<std::int8_t>(a ^ b);
  });
  return out;
}

Row folded(const ProductRow& product) {
  Row out(product.size());
  std::ranges::transform(product, out.begin(), fold);
  return out;
}

Tag tag_of(const Row& row, const Row& keys) {
  Tag out{};
  for (std::size_t i = 0; i < row.size(); ++i) {
    for (std::size_t column = 0; column < tag_width; ++column)
      out.at(column) += std::int32_t{row[i]} * keys[i * tag_width + column];
  }
  return out;
}

ByteView bytes_in(const Row& row) {
  return {reinterpret_cast<const Byte*>(row.data()), row.size()};  // NOLINT(*-reinterpret-cast)
}

ByteArray<4 * tag_width> bytes_of_tag(const Tag& tag) {
  ByteArray<4 * tag_width> out{};
  for (std::size_t i = 0; i < out.size(); ++i)
    out.at(i) = static_cast<Byte>(static_cast<std::uint32_t>(tag.at(i / 4)) >> (8 * (i % 4)));
  return out;
}

}  // namespace daymark::compute
