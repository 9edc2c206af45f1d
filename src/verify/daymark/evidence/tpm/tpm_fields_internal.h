// Reads the structures of the TPM 2.0 Library, part 2 (big-endian, sizes of 16 bits), and of the
// files around them, which are little-endian.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>

#include "daymark/base/bytes.h"

namespace daymark::evidence {

/// TPM_ALG_ID, part 2 §6.3.
namespace tpm_alg {
inline constexpr std::uint16_t rsa = 0x0001;
inline constexpr std::uint16_t sha1 = 0x0004;
inline constexpr std::uint16_t aes = 0x0006;
inline constexpr std::uint16_t sha256 = 0x000B;
inline constexpr std::uint16_t sha384 = 0x000C;
inline constexpr std::uint16_t sha512 = 0x000D;
inline constexpr std::uint16_t null = 0x0010;
inline constexpr std::uint16_t rsassa = 0x0014;
inline constexpr std::uint16_t rsaes = 0x0015;
inline constexpr std::uint16_t ecdsa = 0x0018;
inline constexpr std::uint16_t ecdaa = 0x001A;
inline constexpr std::uint16_t ecc = 0x0023;
inline constexpr std::uint16_t cfb = 0x0043;
}  // namespace tpm_alg

/// TPM_ECC_CURVE, part 2 §6.4.
namespace tpm_curve {
inline constexpr std::uint16_t p256 = 0x0003;
inline constexpr std::uint16_t p384 = 0x0004;
}  // namespace tpm_curve

/// TPM_GENERATED, which starts every structure that the TPM itself created.
inline constexpr std::uint32_t tpm_magic = 0xFF544347;
/// TPM2B_NAME at most: algorithm and digest, or a handle.
inline constexpr std::size_t tpm_name_max = 68;

/// Reads fields in order. A read past the end sets broken(), so that the caller checks only once.
template <std::endian Order>
class FieldReader {
 public:
  explicit FieldReader(ByteView input) : input_(input) {}

  template <class Unsigned>
  Unsigned number() {
    const ByteView bytes = take(sizeof(Unsigned));
    if (bytes.size() != sizeof(Unsigned)) return 0;
    const auto value = get_big_endian<Unsigned>(bytes.first<sizeof(Unsigned)>());
    return Order == std::endian::big ? value : std::byteswap(value);
  }

  /// TPM2B: a length of 16 bits and as many bytes, at most `most`.
  ByteView sized(std::size_t most) {
    const auto size = number<std::uint16_t>();
    if (size > most) broken_ = true;
    return take(size);
  }

  ByteView take(std::size_t size) {
    broken_ = broken_ || size > input_.size() - at_;
    if (broken_) return {};
    at_ += size;
    return input_.subspan(at_ - size, size);
  }

  [[nodiscard]] bool at_end() const { return at_ == input_.size(); }

  [[nodiscard]] bool whole() const { return !broken_ && at_end(); }

  [[nodiscard]] bool broken() const { return broken_; }

  /// Where the next field begins.
  [[nodiscard]] std::uint32_t at() const { return static_cast<std::uint32_t>(at_); }

 private:
  ByteView input_;
  std::size_t at_ = 0;
  bool broken_ = false;
};

using TpmFields = FieldReader<std::endian::big>;
using LittleEndianFields = FieldReader<std::endian::little>;

}  // namespace daymark::evidence
