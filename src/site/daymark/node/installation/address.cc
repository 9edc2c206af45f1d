#include "daymark/node/installation/address.h"

#include <algorithm>
#include <limits>

#include "daymark/authority/client/client.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/net/endpoint.h"
#include "daymark/net/errors.h"
#include "daymark/net/resolver.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/certificate.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/phrases_internal.h"
#include "daymark/node/installation/ports.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::installation {

namespace {

unsigned port_count(const Settings& settings) {
  if (!settings.joined) return ports_needed;
  return std::max(1U, static_cast<unsigned>(settings.joined_services().size()));
}

/// Returns the text of the CA file that other machines are to trust.
Outcome<std::string> change_verification(const Directory& directory, const std::string& option,
                                         Settings& settings) {
  if (option.empty()) {
    DAYMARK_TRY(const RemoteAccess present, remote_access(directory, settings));
    return present.tls_ca;
  }
  settings.verification = Verification::pin;
  if (option == "off") return std::string();
  settings.verification = option == system_cas ? Verification::system : Verification::ca_file;
  return read_ca_option(option);
}

/// Tries the new advertised URL and trust, if the authority is already serving behind them.
Outcome<void> confirm_advertised(const Directory& directory, const Settings& before,
                                 const Settings& after, const std::string& ca,
                                 AddressChange& change) {
  const bool stays = after.listen_endpoint(0) == before.listen_endpoint(0);
  if (!stays || !check_same_fleet(directory, before.url(), {{}, before.tls_pin})) return {};
  const bool is_pinned = after.verification == Verification::pin;
  const RemoteAccess access{after.public_url(), is_pinned ? after.tls_pin : "", ca};
  Outcome<void> checked = with_trust(access, [&](const net::TlsTrust& trust) {
    return check_same_fleet(directory, access.url, trust);
  });
  if (checked) return {};
  const Errc code = checked.error().error.code;
  if (code != errc::net_unreachable && code != errc::net_timeout) return checked;
  change.unconfirmed = checked.error();
  return {};
}

Outcome<AddressChange> move_authority(const Directory& directory, const Settings& before,
                                      const AddressRequest& request) {
  if (!request.tls_pin.empty() || request.address.contains("://")) {
    return refuse(errc::usage_wrong, {}, phrase::address_on_authority.format(request.language));
  }
  Settings after = before;
  if (!request.address.empty())
    DAYMARK_CHECK(set_listen_address(request.address, request.language, after));
  if (!request.advertise.empty())
    DAYMARK_CHECK(set_advertised(request.advertise, request.language, after));
  DAYMARK_TRY(const std::string ca, change_verification(directory, request.tls_ca, after));
  DAYMARK_CHECK(check_addresses(after, request.language));
  AddressChange out;
  out.is_authority = true;
  out.changed = print_settings(after) != print_settings(before) || !request.tls_ca.empty();
  if (out.changed) {
    // The running services occupy their present ports on every address that overlaps theirs.
    const bool overlaps = after.port == before.port &&
                          (after.address == before.address || after.has_wildcard_address() ||
                           before.has_wildcard_address());
    if (!overlaps || !can_listen(after.address, 0))
      DAYMARK_CHECK(check_ports(after, "daymark fleet address", request.language));
    DAYMARK_CHECK(confirm_advertised(directory, before, after, ca, out));
    DAYMARK_CHECK(readdress_certificate(directory, after, SystemClock().now()));
    DAYMARK_CHECK(save_trust(directory, {{}, {}, ca}));
    DAYMARK_CHECK(write_text(directory.settings(), print_settings(after)));
  }
  out.url = after.public_url();
  out.verification = after.verification;
  if (after.verification == Verification::pin) out.tls_pin = after.tls_pin;
  return out;
}

/// Checks the new address of an authority that this machine has reached with `present`.
Outcome<RemoteAccess> verify_new_address(const Directory& directory, const Context& present,
                                         const AddressRequest& request) {
  const auto wrong = [&](const Phrase& why) {
    return refuse(errc::usage_wrong, {}, why.format(request.language));
  };
  const Result<net::Url> url = net::parse_url(request.address);
  if (!url || url->target.contains('?') || !request.advertise.empty())
    return wrong(phrase::address_needs_url);
  RemoteAccess out{std::string(trim_right(request.address, "/")), ascii_lower(request.tls_pin)};
  const bool keeps_trust = request.tls_pin.empty() && request.tls_ca.empty();
  const bool had_tls = present.authority.starts_with("https:");
  if (!url->tls && (had_tls || !keeps_trust || !net::is_loopback(*url)))
    return wrong(phrase::https_required);
  if (url->tls && !had_tls && keeps_trust) return wrong(phrase::pin_required);
  Context moved = present;
  moved.authority = out.url;
  const std::string& ca_file = keeps_trust ? present.tls_ca : request.tls_ca;
  if (!ca_file.empty()) {
    DAYMARK_TRY(out.tls_ca, read_ca_option(ca_file));
  }
  DAYMARK_CHECK(with_trust(out, [&](const net::TlsTrust& given) {
    return check_same_fleet(directory, out.url, keeps_trust ? trust_of(moved) : given);
  }));
  // The authority may have replaced its key as well.
  if (keeps_trust) out.tls_pin = trust_of(moved).pin;
  return out;
}

/// The fields of the context that say how to reach the authority.
Context connection_in(const Directory& directory, const Settings& settings) {
  Context out;
  out.authority = settings.authority();
  out.tls_pin = settings.authority_pin();
  out.tls_ca = own_ca_file(directory, settings);
  out.advertised = settings.advertised;
  out.directory = directory.root();
  return out;
}

bool is_same_connection(const Context& a, const Context& b) {
  return a.authority == b.authority && a.tls_pin == b.tls_pin && a.tls_ca == b.tls_ca &&
         a.advertised == b.advertised;
}

/// Edits only these fields, because a party's context has relative paths that must stay so.
Outcome<void> write_connection(const Directory& directory, const Context& connection) {
  DAYMARK_TRY(const std::string text, read_text(directory.context(), state_file_size_max));
  auto context = printed_json(text);
  if (!context.is_object()) return refuse(errc::json_malformed, directory.context());
  context["authority"] = connection.authority;
  for (const auto& [name, value] :
       {std::pair{"tls_pin", connection.tls_pin}, std::pair{"tls_ca", connection.tls_ca}}) {
    context.erase(name);
    if (!value.empty()) context[name] = value;
  }
  return write_text(directory.context(), print_json(context, 2) + "\n");
}

AddressChange change_to(const RemoteAccess& access, const Context& present) {
  const bool changed = access.url != present.authority || access.tls_pin != present.tls_pin ||
                       access.tls_ca.empty() != present.tls_ca.empty();
  return {access.url, access.tls_pin, false, changed, access.verification()};
}

Outcome<AddressChange> move_party(const Directory& directory, const AddressRequest& request) {
  DAYMARK_TRY(const std::optional<Context> party, read_context(directory));
  if (!party) return refuse(errc::installation_none, directory.root());
  DAYMARK_TRY(const RemoteAccess access, verify_new_address(directory, *party, request));
  DAYMARK_CHECK(save_trust(directory, access));
  Context connection;
  connection.authority = access.url;
  connection.tls_pin = access.tls_pin;
  if (!access.tls_ca.empty()) connection.tls_ca = Directory(".").tls_ca();
  DAYMARK_CHECK(write_connection(directory, connection));
  return change_to(access, *party);
}

}  // namespace

Outcome<void> set_listen_address(const std::string& listen, Language language, Settings& settings) {
  DAYMARK_TRY(const net::Endpoint asked, net::resolve_endpoint(listen));
  const unsigned port_max = std::numeric_limits<std::uint16_t>::max() - port_count(settings) + 1;
  if (asked.port == 0 || asked.port > port_max) {
    return refuse(errc::usage_wrong, {}, phrase::port_range.format(language, port_max));
  }
  const std::string text = net::print_endpoint(asked);
  const std::string host = text.substr(0, text.rfind(':'));
  settings.address = asked.ipv6 ? host.substr(1, host.size() - 2) : host;
  settings.port = asked.port;
  const bool is_name = !net::parse_endpoint(listen) && !listen.starts_with("localhost:");
  return is_name ? set_advertised(listen, language, settings) : Outcome<void>{};
}

Outcome<void> set_advertised(const std::string& text, Language language, Settings& settings) {
  settings.advertised.clear();
  if (text == "off") return {};
  std::string full(trim_right(text, "/"));
  if (!full.contains("://")) {
    if (!full.contains(':') || full.ends_with(']')) full += ":" + std::to_string(settings.port);
    full.insert(0, settings.joined ? "http://" : "https://");
  }
  const Result<net::Url> url = net::parse_url(full);
  if (!url || url->target.contains('?') || url->host == "0.0.0.0" || url->host == "::")
    return refuse(errc::usage_wrong, text, phrase::advertised_form.format(language));
  if (!settings.joined && !url->tls)
    return refuse(errc::usage_wrong, text, phrase::https_required.format(language));
  settings.advertised = std::move(full);
  return {};
}

Outcome<void> check_addresses(const Settings& settings, Language language) {
  const auto wrong = [&](const Phrase& why) {
    return refuse(errc::usage_wrong, settings.listen_endpoint(0), why.format(language));
  };
  if (settings.advertised.empty() && settings.has_wildcard_address())
    return wrong(phrase::wildcard_address);
  const bool is_for_others = !settings.advertised.empty() ||
                             (!settings.joined && settings.verification != Verification::pin);
  // A proxy on this machine can forward to a witness or a mirror, but not to a beacon.
  const bool has_beacon =
      !settings.joined || std::ranges::count(settings.joined_services(), NodeRole::beacon) != 0;
  if (is_for_others && has_beacon && settings.listens_on_loopback())
    return wrong(phrase::loopback_advertised);
  if (!settings.advertised.empty())
    DAYMARK_CHECK(net::resolve_endpoint(settings.public_endpoint(0)));
  return {};
}

Failure port_failure(const Settings& settings, unsigned offset, const char* remedy,
                     Language language) {
  constexpr unsigned first_unprivileged_port = 1024;
  // Port 0 stands for any free port, so only the address can be at fault.
  if (!can_listen(settings.address, 0)) {
    return {errc::installation_port, settings.address,
            phrase::address_not_local.format(language, remedy)};
  }
  const Phrase why = settings.port + offset < first_unprivileged_port ? phrase::port_privileged
                                                                      : phrase::port_in_use;
  return {errc::installation_port, settings.listen_endpoint(offset), why.format(language, remedy)};
}

Outcome<void> check_ports(const Settings& settings, const char* remedy, Language language) {
  const auto used = used_port(settings.address, settings.port);
  if (!used || *used >= settings.port + port_count(settings)) return {};
  return std::unexpected(port_failure(settings, *used - settings.port, remedy, language));
}

Outcome<void> check_same_fleet(const Directory& directory, const std::string& url,
                               const net::TlsTrust& trust) {
  DAYMARK_TRY(const std::vector<Byte> trusted,
              read_file(directory.charter(), order::charter_size_max));
  const authority::AuthorityClient server(url, {{}, trust});
  DAYMARK_TRY(const std::string served,
              server.get("/charter?hash=" + to_hex(crypto::sha256(trusted))));
  if (equal(bytes_of(served), trusted)) return {};
  return refuse(errc::installation_other, url,
                "the server at this address is not the authority of this machine's fleet");
}

Outcome<AddressChange> change_address(const Directory& directory, const AddressRequest& request) {
  if (!path_exists(directory.settings())) return move_party(directory, request);
  DAYMARK_TRY(Settings settings, read_settings(directory));
  if (!settings.joined) return move_authority(directory, settings, request);
  const Context present = connection_in(directory, settings);
  DAYMARK_TRY(const RemoteAccess access, verify_new_address(directory, present, request));
  settings.joined->authority = access.url;
  settings.joined->tls_pin = access.tls_pin;
  settings.verification = access.verification();
  DAYMARK_CHECK(save_trust(directory, access));
  DAYMARK_CHECK(write_text(directory.settings(), print_settings(settings)));
  return change_to(access, present);
}

Outcome<bool> apply_address(const Directory& directory, const std::function<void(Millis)>& sleep) {
  constexpr Millis pause{100};
  constexpr Millis timeout = minutes(1);
  if (!path_exists(directory.settings())) return false;
  DAYMARK_TRY(const Settings settings, read_settings(directory));
  const Context wanted = connection_in(directory, settings);
  if (const auto stopped = tlog::FolderLock::take(directory.root())) {
    if (path_exists(directory.context())) DAYMARK_CHECK(write_connection(directory, wanted));
    return false;
  }
  for (Millis waited; waited < timeout; waited = waited + pause) {
    DAYMARK_TRY(const std::optional<Context> context, read_context(directory));
    if (context && is_same_connection(*context, wanted)) return true;
    if (tlog::FolderLock::take(directory.root())) {
      return refuse(errc::installation_part, directory.log("up"));
    }
    sleep(pause);
  }
  return refuse(errc::installation_slow, directory.root(),
                "the new address is saved; run `daymark down` and `daymark up` to use it");
}

}  // namespace daymark::installation
