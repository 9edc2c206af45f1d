// TLS 1.3 settings for servers and clients, without any OpenSSL types.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::net {

/// A server's certificate and key. If they are empty, it uses plain HTTP.
struct TlsIdentity {
  std::string certificate_file;  ///< PEM: the server's certificate, then its chain
  std::string key_file;          ///< PEM, mode 0600

  [[nodiscard]] bool empty() const { return certificate_file.empty() && key_file.empty(); }
};

/// How a client authenticates a server. If a CA file and a pin are both given, both must match.
/// With neither, the system's certificate authorities are used. A certificate outside its validity
/// period is rejected.
struct TlsTrust {
  std::string ca_file;  ///< PEM: certificate authorities; the name or address must be certified
  /// The SHA-256 of the server's public key in 64 hexadecimal digits, or several separated by
  /// commas. Without a CA file, only the key is checked, whoever certified it.
  std::string pin;
  /// If this is set, it checks the server's pin instead of `pin`. It is called after the handshake
  /// and before anything is sent, from any thread.
  std::function<bool(const std::string& pin)> accepts_pin = {};

  [[nodiscard]] bool is_pinned() const { return !pin.empty() || accepts_pin != nullptr; }
};

/// Whether a list as in TlsTrust::pin contains this pin. Letter case is ignored.
[[nodiscard]] bool has_pin(std::string_view pins, std::string_view pin);

/// The pin of a PEM certificate: the SHA-256 of its SubjectPublicKeyInfo (RFC 5280 §4.1.2.7).
/// Errors: errc::net_tls_identity if the text is not a certificate.
[[nodiscard]] Outcome<Digest> certificate_pin(const std::string& pem);

}  // namespace daymark::net
