// Unit tests hash, sign and verify the same few messages thousands of times, in fleet after fleet.
// The linker's --wrap sends those calls here, where the real functions see each recent input once.
// They are pure functions, and the whole input is compared, so no result changes.
#include <array>
#include <cstddef>
#include <cstring>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/crypto/ports.h"

namespace {

using daymark::Byte;
using daymark::ByteView;
using daymark::Digest;

constexpr std::size_t signature_size = 64;
constexpr std::size_t public_key_size = 32;
constexpr std::size_t secret_key_size = 64;
constexpr std::size_t x25519_size = 32;
constexpr std::size_t input_size_max = 4096;
constexpr std::size_t slot_count = 16'384;

/// Each thread and each type of `compute` has its own table. A new input replaces the one in its
/// slot.
template <class Compute>
auto cached(std::span<const ByteView> parts, Compute compute) {
  struct Slot {
    std::string input;
    decltype(compute()) result{};
  };

  std::array<char, input_size_max> joined;  // NOLINT(*-member-init): only `size` bytes are read
  std::size_t size = 0;
  for (const ByteView part : parts) {
    if (part.size() > joined.size() - size) return compute();
    if (!part.empty()) std::memcpy(&joined[size], part.data(), part.size());
    size += part.size();
  }
  // A short-lived thread would spend more time on its table than the table saves.
  thread_local std::size_t calls = 0;
  if (size == 0 || ++calls < 64) return compute();
  thread_local std::vector<Slot> slots(slot_count);
  const std::string_view input(joined.data(), size);
  Slot& slot = slots[std::hash<std::string_view>()(input) % slot_count];
  if (slot.input != input) {
    slot.result = compute();
    slot.input = input;
  }
  return slot.result;
}

}  // namespace

// The symbol of daymark::crypto::sha256(std::span<const ByteView>). DaymarkTarget.cmake reads it.
#define SHA256_SYMBOL \
  "_ZN7daymark6crypto6sha256ESt4spanIKS1_IKhLm18446744073709551615EELm18446744073709551615EE"

Digest real_sha256(std::span<const ByteView> parts) asm("__real_" SHA256_SYMBOL);
// NOLINTNEXTLINE(misc-use-internal-linkage): the linker calls it
Digest cached_sha256(std::span<const ByteView> parts) asm("__wrap_" SHA256_SYMBOL);

Digest cached_sha256(std::span<const ByteView> parts) {
  return cached(parts, [&] { return real_sha256(parts); });
}

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the linker's names
extern "C" int __real_crypto_sign_verify_detached(const Byte* signature, const Byte* message,
                                                  unsigned long long size, const Byte* key);
extern "C" int __real_crypto_sign_detached(Byte* out, unsigned long long* out_size,
                                           const Byte* message, unsigned long long size,
                                           const Byte* key);
extern "C" int __real_crypto_scalarmult(Byte* out, const Byte* scalar, const Byte* point);

extern "C" int __wrap_crypto_scalarmult(Byte* out, const Byte* scalar, const Byte* point) {
  const std::array parts{ByteView(scalar, x25519_size), ByteView(point, x25519_size)};
  const auto [status, product] = cached(parts, [&] {
    std::pair<int, std::array<Byte, x25519_size>> made{};
    made.first = __real_crypto_scalarmult(made.second.data(), scalar, point);
    return made;
  });
  std::memcpy(out, product.data(), x25519_size);
  return status;
}

extern "C" int __wrap_crypto_sign_verify_detached(const Byte* signature, const Byte* message,
                                                  unsigned long long size, const Byte* key) {
  const std::array parts{ByteView(signature, signature_size), ByteView(key, public_key_size),
                         ByteView(message, size)};
  return cached(parts,
                [&] { return __real_crypto_sign_verify_detached(signature, message, size, key); });
}

extern "C" int __wrap_crypto_sign_detached(Byte* out, unsigned long long* out_size,
                                           const Byte* message, unsigned long long size,
                                           const Byte* key) {
  const std::array parts{ByteView(key, secret_key_size), ByteView(message, size)};
  const auto signature = cached(parts, [&] {
    std::array<Byte, signature_size> made{};
    __real_crypto_sign_detached(made.data(), nullptr, message, size, key);
    return made;
  });
  std::memcpy(out, signature.data(), signature_size);
  if (out_size != nullptr) *out_size = signature_size;
  return 0;
}

// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
