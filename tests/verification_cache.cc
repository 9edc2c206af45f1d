// Unit tests check the same few Ed25519 signatures thousands of times, in fleet after fleet. The
// linker's --wrap sends those calls here, where libsodium verifies each distinct input once.
#include <cstddef>
#include <string>
#include <unordered_map>
#include <utility>

namespace {

constexpr std::size_t signature_size = 64;
constexpr std::size_t key_size = 32;
constexpr std::size_t message_size_max = 2048;
constexpr std::size_t entries_max = 4096;

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the linker's names
extern "C" int __real_crypto_sign_verify_detached(const char* signature, const char* message,
                                                  unsigned long long size, const char* key);

extern "C" int __wrap_crypto_sign_verify_detached(const char* signature, const char* message,
                                                  unsigned long long size, const char* key) {
  if (size == 0 || size > message_size_max)
    return __real_crypto_sign_verify_detached(signature, message, size, key);
  thread_local std::unordered_map<std::string, int> results;
  if (results.size() >= entries_max) results.clear();
  std::string input(signature, signature_size);
  input.append(key, key_size).append(message, size);
  const auto [entry, is_new] = results.try_emplace(std::move(input));
  if (is_new) entry->second = __real_crypto_sign_verify_detached(signature, message, size, key);
  return entry->second;
}

// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
