#include "daymark/node/installation/trust.h"

#include <filesystem>

#include "daymark/authority/protocol/tls_key.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/net/certificates.h"
#include "daymark/net/errors.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

namespace {

Outcome<crypto::PublicKey> log_key_in(const std::string& charter_file) {
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(charter_file, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), charter_file));
  DAYMARK_TRY(const tlog::Policy policy,
              about(tlog::Policy::parse(charter.log_policy), charter_file));
  if (policy.logs().empty()) return refuse(errc::net_tls_trust, charter_file);
  return policy.logs().front().key;
}

/// Without a readable charter, the configured pins alone are trusted.
net::TlsTrust following(net::TlsTrust configured, const std::string& url,
                        const Directory& directory) {
  if (configured.pin.empty()) return configured;
  const Outcome<crypto::PublicKey> log_key = log_key_in(directory.charter());
  if (!log_key) return configured;
  return authority::following_key_changes(std::move(configured), url, *log_key,
                                          directory.followed_pin());
}

}  // namespace

net::TlsTrust trust_of(const Context& context) {
  return following({context.tls_ca, context.tls_pin}, context.authority,
                   Directory(context.directory));
}

std::string own_ca_file(const Directory& directory, const Settings& settings) {
  const bool uses_file = settings.joined && settings.verification == Verification::ca_file;
  return uses_file ? directory.tls_ca() : "";
}

net::TlsTrust trust_of(const Directory& directory, const Settings& settings) {
  return following({own_ca_file(directory, settings), settings.authority_pin()},
                   settings.authority(), directory);
}

Verification RemoteAccess::verification() const {
  if (!tls_ca.empty()) return Verification::ca_file;
  return tls_pin.empty() && url.starts_with("https:") ? Verification::system : Verification::pin;
}

Outcome<RemoteAccess> remote_access(const Directory& directory, const Settings& settings) {
  RemoteAccess out{settings.public_url(), {}};
  if (settings.verification == Verification::pin) out.tls_pin = settings.tls_pin;
  if (settings.verification == Verification::ca_file) {
    DAYMARK_TRY(out.tls_ca, read_text(directory.tls_ca()));
  }
  return out;
}

Outcome<std::string> read_ca_option(const std::string& file) {
  constexpr std::size_t size_max = 16'384;
  if (file == system_cas) return std::string();
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file, 16UL << 20U));
  std::string text = net::normalise_certificates(std::string(text_of(bytes)));
  const auto wrong = [&](const char* why) { return refuse(errc::net_tls_trust, file, why); };
  if (text.contains("PRIVATE KEY"))
    return wrong("it contains a private key; give only the CA's certificate");
  if (!net::inspect_certificate(text)) return wrong("it contains no certificate in PEM or DER");
  if (text.size() > size_max)
    return wrong("it is larger than 16 KiB; for the system's CAs, pass `--tls-ca system`");
  return text;
}

Outcome<void> with_trust(const RemoteAccess& access,
                         const std::function<Outcome<void>(const net::TlsTrust&)>& check) {
  if (access.tls_ca.empty()) return check({{}, access.tls_pin});
  DAYMARK_TRY(const TemporaryDirectory scratch, TemporaryDirectory::make());
  const std::string file = scratch.path() + "/tls-ca.pem";
  DAYMARK_CHECK(write_text(file, access.tls_ca));
  return check({file, access.tls_pin});
}

Outcome<void> save_trust(const Directory& directory, const RemoteAccess& access) {
  std::error_code none;
  std::filesystem::remove(directory.followed_pin(), none);
  return access.tls_ca.empty() ? Outcome<void>{} : write_text(directory.tls_ca(), access.tls_ca);
}

}  // namespace daymark::installation
