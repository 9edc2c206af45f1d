#include "daymark/net/tls.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>

#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/net/certificates.h"
#include "daymark/net/errors.h"
#include "daymark/net/tls_internal.h"

namespace daymark::net {

namespace ssl = boost::asio::ssl;
using TlsErrorCode = boost::system::error_code;

namespace {

constexpr std::size_t pem_size_max = 1UL << 20;

struct FreeTls {
  void operator()(BIO* bio) const { ::BIO_free(bio); }

  void operator()(X509* certificate) const { ::X509_free(certificate); }

  void operator()(unsigned char* bytes) const { ::OPENSSL_free(bytes); }
};

template <class T>
using TlsOwned = std::unique_ptr<T, FreeTls>;

TlsOwned<X509> read_certificate(const std::string& pem) {
  const TlsOwned<BIO> in(::BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  return TlsOwned<X509>(in ? ::PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr) : nullptr);
}

std::optional<Digest> key_pin(const X509* certificate) {
  if (certificate == nullptr) return std::nullopt;
  unsigned char* encoded = nullptr;
  const int size = ::i2d_X509_PUBKEY(::X509_get_X509_PUBKEY(certificate), &encoded);
  const TlsOwned<unsigned char> owned(encoded);
  if (size <= 0) return std::nullopt;
  return crypto::sha256(ByteView(encoded, static_cast<std::size_t>(size)));
}

/// TLS 1.3 always has forward secrecy and authenticated ciphers, and has no renegotiation.
void demand_tls13(ssl::context& context) {
  ::SSL_CTX_set_min_proto_version(context.native_handle(), TLS1_3_VERSION);
  // Nothing is resumed, because frequent clients keep their connection.
  ::SSL_CTX_set_num_tickets(context.native_handle(), 0);
}

ssl::context new_client_context() {
  ssl::context out(ssl::context::tls_client);
  demand_tls13(out);
  return out;
}

/// A context costs as much as a handshake. This one never changes, so all connections share it.
ssl::context context_without_roots() {
  // It is never freed, because other threads may still connect while the process exits.
  static SSL_CTX* const shared = [] {
    ssl::context made = new_client_context();
    ::SSL_CTX_up_ref(made.native_handle());
    return made.native_handle();
  }();
  ::SSL_CTX_up_ref(shared);
  return ssl::context(shared);
}

boost::asio::const_buffer buffer_of(ByteView bytes) {
  return boost::asio::buffer(bytes.data(), bytes.size());
}

/// With only a pin, the certificate needs no trusted issuer. All other errors, such as expiry,
/// still fail the handshake.
int accept_uncertified(int good, X509_STORE_CTX* state) {
  if (good == 1) return 1;
  switch (::X509_STORE_CTX_get_error(state)) {
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_UNTRUSTED: return 1;
    default: return 0;
  }
}

/// SSL_set_tlsext_host_name without its cast.
bool name_host(SSL* ssl, std::string host) {
  return ::SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data()) == 1;
}

bool is_address(const std::string& host) {
  TlsErrorCode error;
  boost::asio::ip::make_address(host, error);
  return !error;
}

std::vector<std::string_view> split_pins(std::string_view pins) {
  std::vector<std::string_view> out;
  while (!pins.empty()) {
    const std::size_t end = std::min(pins.find(','), pins.size());
    out.push_back(trim(pins.substr(0, end)));
    pins.remove_prefix(std::min(end + 1, pins.size()));
  }
  return out;
}

}  // namespace

bool has_pin(std::string_view pins, std::string_view pin) {
  return std::ranges::any_of(split_pins(pins),
                             [&](std::string_view one) { return equals_ignore_case(one, pin); });
}

Outcome<Digest> certificate_pin(const std::string& pem) {
  const TlsOwned<X509> certificate = read_certificate(pem);
  const std::optional<Digest> pin = key_pin(certificate.get());
  if (!pin) return refuse(errc::net_tls_identity, "certificate");
  return *pin;
}

namespace internal {

Outcome<ssl::context> server_context(const TlsIdentity& identity) {
  DAYMARK_TRY(const std::vector<Byte> chain, read_file(identity.certificate_file, pem_size_max));
  DAYMARK_TRY(std::vector<Byte> key, read_secret(identity.key_file, pem_size_max));
  ssl::context context(ssl::context::tls_server);
  demand_tls13(context);
  TlsErrorCode error;
  error = context.use_certificate_chain(buffer_of(chain), error);
  if (error) return refuse(errc::net_tls_identity, identity.certificate_file, error.message());
  error = context.use_private_key(buffer_of(key), ssl::context::pem, error);
  crypto::erase(key);
  // use_private_key compares the key with the certificate's.
  if (error) return refuse(errc::net_tls_identity, identity.key_file, error.message());
  return context;
}

std::string system_ca_bundle(const std::string& root) {
  const auto exists = [&](const char* path) { return path_exists(root + path); };
  const bool chosen = ::secure_getenv(::X509_get_default_cert_file_env()) != nullptr ||
                      ::secure_getenv(::X509_get_default_cert_dir_env()) != nullptr;
  if (chosen || exists(::X509_get_default_cert_file()) || exists(::X509_get_default_cert_dir())) {
    return {};
  }
  for (const char* const bundle : {"/etc/pki/tls/certs/ca-bundle.crt",    // RHEL, Rocky, openEuler
                                   "/etc/ssl/certs/ca-certificates.crt",  // Debian, Ubuntu
                                   "/etc/ssl/ca-bundle.pem"}) {           // SUSE
    if (exists(bundle)) return root + bundle;
  }
  return {};
}

Outcome<ssl::context> client_context(const TlsTrust& trust) {
  for (const std::string_view pin : split_pins(trust.pin))
    if (!from_hex_fixed<32>(pin)) return refuse(errc::net_tls_trust, trust.pin);
  if (trust.is_pinned() && trust.ca_file.empty()) return context_without_roots();
  ssl::context context = new_client_context();
  TlsErrorCode error;
  if (!trust.ca_file.empty()) {
    DAYMARK_TRY(const std::vector<Byte> authorities, read_file(trust.ca_file, pem_size_max));
    const std::string pem = normalise_certificates(std::string(text_of(authorities)));
    error = context.add_certificate_authority(buffer_of(bytes_of(pem)), error);
  } else {
    const std::string bundle = system_ca_bundle("");
    error = bundle.empty() ? context.set_default_verify_paths(error)
                           : context.load_verify_file(bundle, error);
  }
  if (error) return refuse(errc::net_tls_trust, trust.ca_file, error.message());
  return context;
}

boost::system::error_code expect_peer(SSL* ssl, const TlsTrust& trust, const std::string& host) {
  const auto failed = boost::asio::error::make_error_code(boost::asio::error::invalid_argument);
  const bool named = !is_address(host);
  if (named && !name_host(ssl, host)) return failed;
  const bool key_alone = trust.ca_file.empty() && trust.is_pinned();
  ::SSL_set_verify(ssl, SSL_VERIFY_PEER, key_alone ? accept_uncertified : nullptr);
  if (key_alone) return {};
  X509_VERIFY_PARAM* const wanted = ::SSL_get0_param(ssl);
  const int set = named ? ::X509_VERIFY_PARAM_set1_host(wanted, host.data(), host.size())
                        : ::X509_VERIFY_PARAM_set1_ip_asc(wanted, host.c_str());
  return set == 1 ? boost::system::error_code{} : failed;
}

void accept_tls12(SSL* ssl) {
  // A renegotiation could replace the certificate after the pin was checked.
  ::SSL_set_options(ssl, SSL_OP_NO_RENEGOTIATION);
  if (::SSL_set_cipher_list(ssl, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1)
    ::SSL_set_min_proto_version(ssl, TLS1_2_VERSION);
}

Result<void> check_pin(SSL* ssl, const TlsTrust& trust) {
  if (!trust.is_pinned()) return {};
  const std::optional<Digest> pin = key_pin(::SSL_get0_peer_certificate(ssl));
  if (!pin) return fail(errc::net_tls_pin);
  const std::string text = to_hex(*pin);
  const bool is_accepted = trust.accepts_pin ? trust.accepts_pin(text) : has_pin(trust.pin, text);
  return is_accepted ? Result<void>{} : fail(errc::net_tls_pin);
}

Failure handshake_failure(SSL* ssl, const std::string& url, const std::string& reason) {
  const long verified = ::SSL_get_verify_result(ssl);
  if (verified == X509_V_OK) return {errc::net_tls_handshake, url, reason};
  return {errc::net_tls_certificate, url, ::X509_verify_cert_error_string(verified)};
}

UnixMillis end_of(const X509* certificate) {
  std::tm end{};
  if (certificate == nullptr || ::ASN1_TIME_to_tm(::X509_get0_notAfter(certificate), &end) != 1)
    return {};
  return {::timegm(&end) * 1000};
}

}  // namespace internal

}  // namespace daymark::net
