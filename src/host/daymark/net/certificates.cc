#include "daymark/net/certificates.h"

#include <algorithm>
#include <array>
#include <memory>
#include <sstream>

#include <arpa/inet.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include "daymark/base/input/encoding.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/net/errors.h"
#include "daymark/net/tls_internal.h"

namespace daymark::net {

namespace {

struct FreePart {
  void operator()(BIO* out) const { ::BIO_free(out); }

  void operator()(EVP_PKEY* key) const { ::EVP_PKEY_free(key); }

  void operator()(X509* certificate) const { ::X509_free(certificate); }

  void operator()(X509_EXTENSION* extension) const { ::X509_EXTENSION_free(extension); }
};

template <class T>
using PartOwned = std::unique_ptr<T, FreePart>;

constexpr std::string_view own_common_name = "Daymark authority";

PartOwned<BIO> reader_of(const std::string& pem) {
  return PartOwned<BIO>(::BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
}

/// Without this callback, OpenSSL would ask for the passphrase of an encrypted key at the terminal.
int no_passphrase(char* /*buffer*/, int /*size*/, int /*writing*/, void* /*data*/) {
  return -1;
}

PartOwned<EVP_PKEY> read_tls_key(const std::string& pem) {
  const PartOwned<BIO> in = reader_of(pem);
  return PartOwned<EVP_PKEY>(
      in ? ::PEM_read_bio_PrivateKey(in.get(), nullptr, no_passphrase, nullptr) : nullptr);
}

bool is_numeric(const std::string& host) {
  in6_addr ignored{};
  return ::inet_pton(AF_INET, host.c_str(), &ignored) == 1 ||
         ::inet_pton(AF_INET6, host.c_str(), &ignored) == 1;
}

bool set_times(X509* certificate, UnixMillis from, UnixMillis until) {
  const auto first = static_cast<std::time_t>((from - days(1)).value / 1000);
  const auto last = static_cast<std::time_t>(until.value / 1000);
  return ::ASN1_TIME_set(::X509_getm_notBefore(certificate), first) != nullptr &&
         ::ASN1_TIME_set(::X509_getm_notAfter(certificate), last) != nullptr;
}

/// Browsers reject a second certificate with the same issuer and serial number.
bool set_serial(X509* certificate) {
  ByteArray<8> bytes{};
  return ::RAND_bytes(bytes.data(), bytes.size()) == 1 &&
         ::ASN1_INTEGER_set_uint64(::X509_get_serialNumber(certificate),
                                   get_big_endian<std::uint64_t>(bytes) | 1U) == 1;
}

bool set_names(X509* certificate, std::span<const std::string> hosts) {
  X509_NAME* const name = ::X509_get_subject_name(certificate);
  const ByteView common = bytes_of(own_common_name);
  const bool named = ::X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, common.data(),
                                                  static_cast<int>(common.size()), -1, 0) == 1 &&
                     ::X509_set_issuer_name(certificate, name) == 1;
  std::string alternatives;
  for (const std::string& host : hosts) {
    alternatives.append(alternatives.empty() ? "" : ",");
    alternatives.append(is_numeric(host) ? "IP:" : "DNS:").append(host);
  }
  const PartOwned<X509_EXTENSION> extension(
      ::X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, alternatives.c_str()));
  return named && extension && ::X509_add_ext(certificate, extension.get(), -1) == 1;
}

template <class Write>
Outcome<std::string> print_pem(const Write& write) {
  const PartOwned<BIO> out(::BIO_new(::BIO_s_mem()));
  if (!out || write(out.get()) != 1) return refuse(errc::net_tls_identity, {});
  std::string text(::BIO_ctrl_pending(out.get()), '\0');
  const int size = ::BIO_read(out.get(), text.data(), static_cast<int>(text.size()));
  if (size != static_cast<int>(text.size())) return refuse(errc::net_tls_identity, {});
  return text;
}

}  // namespace

Outcome<std::string> make_tls_key() {
  const PartOwned<EVP_PKEY> key(::EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  if (!key) return refuse(errc::net_tls_identity, {});
  return print_pem([&](BIO* to) {
    return ::PEM_write_bio_PKCS8PrivateKey(to, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  });
}

Outcome<Digest> pin_of_key(const std::string& key) {
  const PartOwned<EVP_PKEY> read = read_tls_key(key);
  const int size = read ? ::i2d_PUBKEY(read.get(), nullptr) : 0;
  if (size <= 0) return refuse(errc::net_tls_identity, {});
  std::vector<Byte> encoded(static_cast<std::size_t>(size));
  Byte* end = encoded.data();
  if (::i2d_PUBKEY(read.get(), &end) != size) return refuse(errc::net_tls_identity, {});
  return crypto::sha256(encoded);
}

Outcome<std::string> certify_key(const std::string& key, std::span<const std::string> hosts,
                                 UnixMillis from, UnixMillis until) {
  const PartOwned<EVP_PKEY> read = read_tls_key(key);
  const PartOwned<X509> out(::X509_new());
  const bool made = read && out && ::X509_set_version(out.get(), X509_VERSION_3) == 1 &&
                    set_serial(out.get()) && set_times(out.get(), from, until) &&
                    ::X509_set_pubkey(out.get(), read.get()) == 1 && set_names(out.get(), hosts) &&
                    ::X509_sign(out.get(), read.get(), ::EVP_sha256()) > 0;
  if (!made) return refuse(errc::net_tls_identity, {});
  return print_pem([&](BIO* to) { return ::PEM_write_bio_X509(to, out.get()); });
}

std::string normalise_certificates(const std::string& contents) {
  const ByteView bytes = bytes_of(contents);
  const unsigned char* next = bytes.data();
  const PartOwned<X509> der(::d2i_X509(nullptr, &next, std::ssize(bytes)));
  ::ERR_clear_error();
  if (der && next == bytes.data() + bytes.size())
    return print_pem([&](BIO* to) { return ::PEM_write_bio_X509(to, der.get()); }).value_or("");
  Outcome<DecodedText> decoded = decode_text(contents);
  if (!decoded) return contents;
  std::ranges::replace(decoded->text, '\r', '\n');
  std::istringstream lines(decoded->text);
  std::string out;
  for (std::string line; std::getline(lines, line);)
    if (!trim(line).empty()) out.append(trim(line)).push_back('\n');
  return out;
}

Outcome<CertificateFacts> inspect_certificate(const std::string& certificate) {
  const PartOwned<BIO> in = reader_of(certificate);
  const PartOwned<X509> read(in ? ::PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr)
                                : nullptr);
  const Outcome<Digest> pin = certificate_pin(certificate);
  if (!read || !pin) return refuse(errc::net_tls_identity, {});
  std::array<char, 64> issuer{};
  ::X509_NAME_get_text_by_NID(::X509_get_issuer_name(read.get()), NID_commonName, issuer.data(),
                              issuer.size());
  return CertificateFacts{*pin, internal::end_of(read.get()), issuer.data() == own_common_name};
}

}  // namespace daymark::net
