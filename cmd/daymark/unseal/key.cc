#include "unseal/key.h"

#include <filesystem>

#include "common/home.h"
#include <fcntl.h>
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;

std::string request_key_folder() {
  return home_folder() + "/unsealing";
}

/// Named by half of the public key, which nobody else's has.
std::string request_key_file(const crypto::ExchangePublicKey& key) {
  return fmt::format("{}/{}.open", request_key_folder(), to_hex(ByteView(key.bytes).first(16)));
}

}  // namespace

Outcome<crypto::ExchangePublicKey> make_request_key(Random& random) {
  crypto::ExchangeSecretKey secret{random.draw<32>()};
  const crypto::ExchangePublicKey out = crypto::x25519_public(secret);
  DAYMARK_CHECK(make_folder(request_key_folder()));
  std::error_code none;
  fs::permissions(request_key_folder(), fs::perms::owner_all, none);
  std::string text =
      fmt::format("daymark-opening-key v1\nname unseal\nopen {}\n", to_hex(secret.bytes));
  const auto written = write_new_file(request_key_file(out), bytes_of(text), FileMode::secret);
  crypto::erase(secret.bytes);
  crypto::erase({reinterpret_cast<Byte*>(text.data()), text.size()});
  if (!written) return std::unexpected(written.error());
  return out;
}

Outcome<crypto::ExchangeSecretKey> read_request_key(const crypto::ExchangePublicKey& key) {
  const std::string file = request_key_file(key);
  std::error_code none;
  if (!fs::exists(file, none)) return refuse(errc::grant_key, file);
  return crypto::read_opening_key(file);
}

void delete_request_key(const crypto::ExchangePublicKey& key) {
  const std::string file = request_key_file(key);
  std::error_code none;
  const std::vector<Byte> zeros(fs::exists(file, none) ? fs::file_size(file, none) : 0);
  PosixCalls calls;
  const net::Descriptor opened(::open(file.c_str(), O_WRONLY | O_CLOEXEC));
  if (opened.is_open() && write_all(calls, opened.get(), file, zeros)) {
    static_cast<void>(calls.sync(opened.get()));
  }
  fs::remove(file, none);
}

}  // namespace daymark::cli
