// Parses a strict subset of PKCS#11 URIs (RFC 7512), which name a key on a token.
//
//   pkcs11:token=party;object=owner?module-path=/usr/lib/softhsm/libsofthsm2.so&pin-source=/run/pin
//
// The path attributes are token, manufacturer, serial, model, object, id and type=private. The
// query attributes are module-path and pin-source. All others are refused, because ignoring one
// could select the wrong key. A PIN in the URI is refused, because every user can see command
// lines.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::token {

inline constexpr std::size_t uri_size_max = 2048;

/// The parsed URI. An empty field matches anything.
struct TokenUri {
  std::string token;         ///< label, at most 32 bytes of UTF-8
  std::string manufacturer;  ///< at most 32
  std::string serial;        ///< at most 16
  std::string model;         ///< at most 16
  std::string object;        ///< label of the key, at most 255
  std::vector<Byte> id;      ///< CKA_ID of the key, at most 255
  std::string module_path;   ///< absolute
  std::string pin_source;    ///< absolute path of a file of mode 0600; empty: none
  friend bool operator==(const TokenUri&, const TokenUri&) = default;
};

/// Whether an argument is meant as such a URI rather than as a file's name.
[[nodiscard]] bool is_token_uri(std::string_view text);

/// RFC 7512 §2.3, with absolute paths, every attribute once and none empty. It names a module, a
/// token (by label or serial) and a key (by object or id). Errors: errc::token_uri_malformed,
/// errc::token_uri_attribute, errc::token_uri_unnamed, errc::token_pin_exposed; the offset is that
/// of the attribute that is wrong.
[[nodiscard]] Result<TokenUri> parse_token_uri(std::string_view text);

/// Prints the canonical form, which parse_token_uri reads back unchanged.
[[nodiscard]] std::string print_token_uri(const TokenUri& uri);

}  // namespace daymark::token
