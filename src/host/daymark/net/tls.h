// TLS 1.3 for servers and clients, as plain values; OpenSSL stays behind them.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::net {

/// Who a server is. Empty: it speaks plain HTTP.
struct TlsIdentity {
  std::string certificate_file;  ///< PEM: the server's certificate, then those above it
  std::string key_file;          ///< PEM, mode 0600

  [[nodiscard]] bool empty() const { return certificate_file.empty() && key_file.empty(); }
};

/// What a client knows a server by. Both may be given: then both must hold. With neither, the
/// system's certificate authorities decide. A certificate outside its time is never taken.
struct TlsTrust {
  std::string ca_file;  ///< PEM: certificate authorities; the name or address must be certified
  /// SHA-256 of the server's public key in 64 hexadecimal digits, or several separated by commas.
  /// Without a CA file the key alone counts, whoever certified it.
  std::string pin;
  /// If this is set, it judges the server's pin in place of `pin`. It is called after the handshake
  /// and before anything is sent, from any thread.
  std::function<bool(const std::string& pin)> accepts_pin = {};

  [[nodiscard]] bool is_pinned() const { return !pin.empty() || accepts_pin != nullptr; }
};

/// Whether a list as in TlsTrust::pin contains this pin. Letter case is ignored.
[[nodiscard]] bool has_pin(std::string_view pins, std::string_view pin);

/// The pin of a certificate in PEM: SHA-256 of its SubjectPublicKeyInfo (RFC 5280 §4.1.2.7).
/// Errors: errc::net_tls_identity where it is no certificate.
[[nodiscard]] Outcome<Digest> certificate_pin(const std::string& pem);

}  // namespace daymark::net
