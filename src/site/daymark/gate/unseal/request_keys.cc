#include "daymark/gate/unseal/request_keys.h"

#include <cstdint>
#include <filesystem>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/errors.h"

namespace daymark::unseal {

std::string RequestKeys::file_of(const crypto::ExchangePublicKey& key) const {
  return fmt::format("{}/{}.open", directory_, to_hex(ByteView(key.bytes).first(16)));
}

Outcome<crypto::ExchangePublicKey> RequestKeys::create(Random& random) const {
  crypto::ExchangeSecretKey secret{random.draw<32>()};
  const crypto::ExchangePublicKey out = crypto::x25519_public(secret);
  DAYMARK_CHECK(make_folder(directory_));
  std::error_code ignored;
  std::filesystem::permissions(directory_, std::filesystem::perms::owner_all, ignored);
  std::string text =
      fmt::format("daymark-opening-key v1\nname unseal\nopen {}\n", to_hex(secret.bytes));
  const auto written = write_new_file(file_of(out), bytes_of(text), FileMode::secret);
  crypto::erase(secret.bytes);
  crypto::erase({reinterpret_cast<Byte*>(text.data()), text.size()});
  if (!written) return std::unexpected(written.error());
  return out;
}

Outcome<crypto::ExchangeSecretKey> RequestKeys::read(const crypto::ExchangePublicKey& key) const {
  const std::string file = file_of(key);
  std::error_code ignored;
  if (!std::filesystem::exists(file, ignored)) return refuse(errc::grant_key, file);
  return crypto::read_opening_key(file);
}

void RequestKeys::erase(const crypto::ExchangePublicKey& key) const {
  const std::string file = file_of(key);
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(file, missing);
  const std::vector<Byte> zeros(missing ? 0 : size);
  PosixCalls calls;
  const net::Descriptor opened(::open(file.c_str(), O_WRONLY | O_CLOEXEC));
  if (opened.is_open() && write_all(calls, opened.get(), file, zeros)) {
    static_cast<void>(calls.sync(opened.get()));
  }
  std::filesystem::remove(file, missing);
}

}  // namespace daymark::unseal
