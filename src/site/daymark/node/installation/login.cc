#include "daymark/node/installation/login.h"

#include <filesystem>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::installation {

namespace {

std::string absolute_name(const std::string& file) {
  if (file.empty() || file.starts_with("pkcs11:")) return file;
  std::error_code none;
  return std::filesystem::absolute(file, none).lexically_normal().string();
}

/// Returns the saved context with the values in the request applied to it.
Outcome<Context> requested_context(const Directory& directory, const LoginRequest& request) {
  if (path_exists(directory.settings())) {
    return refuse(errc::installation_other, directory.root(),
                  "it contains an installation, which has its own login; set DAYMARK_HOME to "
                  "another directory");
  }
  DAYMARK_TRY(const std::optional<Context> saved, read_context(directory));
  Context out = saved.value_or(Context{});
  if (!request.url.empty()) out.authority = trim_right(request.url, "/");
  if (!request.fingerprint.empty()) out.fingerprint = ascii_lower(request.fingerprint);
  if (saved && saved->fingerprint != out.fingerprint) {
    return refuse(errc::installation_other, directory.root(),
                  "it has a login for the fingerprint " + saved->fingerprint +
                      "; set DAYMARK_HOME to another directory");
  }
  if (!request.key.empty() || !request.credential.empty()) {
    out.key = absolute_name(request.key);
    out.credential = absolute_name(request.credential);
  }
  return out;
}

Outcome<void> check_login_request(const Context& context) {
  const auto wrong = [](const char* option, const char* why) {
    return refuse(errc::usage_wrong, option, why);
  };
  const Result<net::Url> url = net::parse_url(context.authority);
  if (!url) return wrong("URL", "Specify the authority's URL, such as https://fleet.example.org.");
  if (!url->tls && !net::is_loopback(*url))
    return wrong("URL", "The URL must begin with https://.");
  if (!from_hex_fixed<sizeof(Digest)>(context.fingerprint)) {
    return wrong("--fingerprint",
                 "Specify the 64 digits that `daymark up` prints on the authority's machine.");
  }
  if (context.key.empty() && context.credential.empty()) {
    return wrong("--key",
                 "Specify a party's key with --key, or a credential file with --credential.");
  }
  if (context.key.contains("pin-value")) {
    return wrong(
        "--key",
        "The URI is saved, so it must not contain the PIN. Use pin-source or DAYMARK_TOKEN_PIN.");
  }
  return {};
}

Outcome<std::string> fetch_first_charter(const authority::AuthorityClient& server,
                                         const std::string& fingerprint) {
  Outcome<std::string> body = server.get("/charter?hash=" + fingerprint);
  if (!body && body.error().error.code != errc::authority_not_found) return body;
  if (!body) {
    return refuse(errc::usage_wrong, server.url(),
                  "This server is not a Daymark authority. Check the address and the port.");
  }
  if (to_hex(crypto::sha256(bytes_of(*body))) == fingerprint) return body;
  return refuse(errc::usage_wrong, server.url(),
                "This authority has no charter with the fingerprint " + fingerprint + ".");
}

}  // namespace

Outcome<Context> save_login(const Directory& directory, const LoginRequest& request,
                            const CheckLogin& check) {
  DAYMARK_TRY(Context context, requested_context(directory, request));
  DAYMARK_CHECK(check_login_request(context));
  const bool keeps_trust = request.tls_pin.empty() && request.tls_ca.empty();
  RemoteAccess access{context.authority, ascii_lower(request.tls_pin)};
  if (const std::string& ca = keeps_trust ? context.tls_ca : request.tls_ca; !ca.empty()) {
    DAYMARK_TRY(access.tls_ca, read_ca_option(ca));
  }
  std::string first;
  DAYMARK_CHECK(with_trust(access, [&](const net::TlsTrust& given) -> Outcome<void> {
    const authority::AuthorityClient server(access.url,
                                            {{}, keeps_trust ? trust_of(context) : given});
    DAYMARK_TRY(first, fetch_first_charter(server, context.fingerprint));
    return check(server, context, bytes_of(first));
  }));
  context.tls_pin = keeps_trust ? trust_of(context).pin : access.tls_pin;
  context.tls_ca = access.tls_ca.empty() ? "" : Directory(".").tls_ca();
  context.charter = Directory(".").charter();
  DAYMARK_CHECK(make_folder(directory.law()));
  DAYMARK_CHECK(make_folder(directory.client()));
  DAYMARK_CHECK(write_file(directory.charter(), bytes_of(first)));
  DAYMARK_CHECK(write_text(directory.context(), print_context(context)));
  DAYMARK_CHECK(save_trust(directory, access));
  return context;
}

}  // namespace daymark::installation
