// SHA-256 on the host. OpenSSL uses the CPU's SHA instructions, and libsodium does not.
#define OPENSSL_SUPPRESS_DEPRECATED  // EVP's setup takes longer than hashing a tree node
#include <array>
#include <cerrno>
#include <system_error>

#include <openssl/sha.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/crypto/file_digest.h"
#include "daymark/crypto/ports.h"

namespace daymark::crypto {

Digest sha256(std::span<const ByteView> parts) {
  SHA256_CTX state;
  SHA256_Init(&state);
  for (const ByteView part : parts)
    SHA256_Update(&state, part.data(), part.size());
  Digest out{};
  SHA256_Final(out.data(), &state);
  return out;
}

Outcome<Digest> sha256_of_file(int file, const std::string& path, const std::atomic<bool>* stop) {
  SHA256_CTX state;
  SHA256_Init(&state);
  std::array<Byte, 65'536> piece{};
  off_t at = 0;
  while (true) {
    if (stop != nullptr && *stop) return refuse(errc::file_not_read, path, "it was stopped");
    const ssize_t got = ::pread(file, piece.data(), piece.size(), at);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) {
      return refuse(errc::file_not_read, path, std::generic_category().message(errno));
    }
    if (got == 0) break;
    SHA256_Update(&state, piece.data(), static_cast<std::size_t>(got));
    at += got;
  }
  Digest out{};
  SHA256_Final(out.data(), &state);
  return out;
}

}  // namespace daymark::crypto
