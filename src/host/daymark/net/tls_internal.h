// OpenSSL's contexts for our clients and servers: TLS 1.3 alone (RFC 8446). Not installed.
#pragma once

#include <boost/asio/ssl.hpp>

#include "daymark/base/units.h"
#include "daymark/net/tls.h"

namespace daymark::net::internal {

/// A server's context. Errors: errc::secret_exposed if other users can read the key, those of
/// read_file, errc::net_tls_identity if the certificate and key are invalid or do not match.
[[nodiscard]] Outcome<boost::asio::ssl::context> server_context(const TlsIdentity& identity);

/// The file under `root` with the system's certificate authorities, if OpenSSL would not find them.
/// A release contains an OpenSSL that was built for Debian's paths. The result is empty if those
/// paths exist, if SSL_CERT_FILE or SSL_CERT_DIR is set, or if there is no such file.
[[nodiscard]] std::string system_ca_bundle(const std::string& root);

/// A client's context for this trust. Errors: those of read_file, errc::net_tls_trust.
[[nodiscard]] Outcome<boost::asio::ssl::context> client_context(const TlsTrust& trust);

/// Sets what the handshake verifies: the trusted certificates, the validity period and, if
/// certificate authorities are used, the host name.
[[nodiscard]] boost::system::error_code expect_peer(SSL* ssl, const TlsTrust& trust,
                                                    const std::string& host);

/// Lets one client connection use TLS 1.2, with ECDHE and AEAD ciphers only.
void accept_tls12(SSL* ssl);

/// Call this after the handshake and before sending anything. Errors: errc::net_tls_pin if the
/// peer's key is not the pinned one.
[[nodiscard]] Result<void> check_pin(SSL* ssl, const TlsTrust& trust);

/// Why the handshake failed: errc::net_tls_certificate with OpenSSL's reason if the peer's
/// certificate was not accepted, and otherwise errc::net_tls_handshake with `reason`.
[[nodiscard]] Failure handshake_failure(SSL* ssl, const std::string& url,
                                        const std::string& reason);

/// When the certificate expires, or 0 if it is null.
[[nodiscard]] UnixMillis end_of(const X509* certificate);

}  // namespace daymark::net::internal
