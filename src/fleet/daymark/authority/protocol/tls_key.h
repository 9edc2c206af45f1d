// Lets clients that pin the authority's TLS key follow its replacement (docs/spec/sync.md).
//
// The log's key, which the fleet's first charter names, signs the pin that is in use together with
// the client's nonce. Whoever holds only an earlier TLS key can therefore not pass for the
// authority with a client that has met the new one.
#pragma once

#include <string>
#include <string_view>

#include "daymark/crypto/ports.h"
#include "daymark/net/http/http.h"
#include "daymark/net/tls.h"

namespace daymark::authority {

inline constexpr std::string_view tls_key_path = "/tls-key";

/// The response to GET /tls-key?nonce=HEX. An empty `certificate_file` gives status 404.
[[nodiscard]] net::HttpResponse answer_tls_key(const net::HttpRequest& request,
                                               const std::string& certificate_file,
                                               const crypto::SecretKey& log_key);

/// Asks the server with this pin to prove that the holder of the log's key uses it. No credential
/// is sent.
[[nodiscard]] bool is_pin_confirmed(const std::string& url, const std::string& pin,
                                    const crypto::PublicKey& log_key);

/// Returns a trust that accepts a confirmed key in place of the pins in `configured`, and from then
/// on only that one. It is saved in `file`, which several processes may share, and applies until
/// other pins are configured. A trust without pins, or with a CA, is returned unchanged.
[[nodiscard]] net::TlsTrust following_key_changes(net::TlsTrust configured, std::string url,
                                                  const crypto::PublicKey& log_key,
                                                  std::string file);

}  // namespace daymark::authority
