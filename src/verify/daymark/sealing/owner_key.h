// The key file (mode 0600) that the owner of sealed data keeps. It contains the data key and the
// key that signs each release.
//
//   key = ["daymark-sealing-key-v1", header of the sealed data, data key, signing seed]
#pragma once

#include <vector>

#include "daymark/sealing/sealed_data.h"

namespace daymark::sealing {

inline constexpr std::size_t owner_key_size_max = header_size_max + 256;

struct OwnerKey {
  std::vector<Byte> header;  ///< The output of print_header.
  DataKey data{};
  crypto::SecretKey sign;
};

[[nodiscard]] std::vector<Byte> print_owner_key(const OwnerKey& key);
/// Also checks that the header parses and names the public half of the signing key. Errors:
/// errc::sealing_form, errc::cbor_*.
[[nodiscard]] Result<OwnerKey> parse_owner_key(ByteView file);
[[nodiscard]] bool is_owner_key_file(ByteView file);

}  // namespace daymark::sealing
