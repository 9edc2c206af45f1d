#include "daymark/node/installation/first_start.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/net/endpoint.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpu_discovery.h"
#include "daymark/node/installation/joining.h"
#include "daymark/node/installation/phrases_internal.h"
#include "daymark/node/installation/ports.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

constexpr unsigned port_step = 10;

/// The charter and join tokens contain the address, so other machines must be able to reach it.
Outcome<void> use_listen_address(const std::string& listen, Language language, Settings& out) {
  DAYMARK_TRY(const net::Endpoint asked, about(net::parse_endpoint(listen), "--listen"));
  if (asked.address == ByteArray<16>{}) {
    return refuse(errc::usage_wrong, {}, phrase::wildcard_address.format(language));
  }
  const std::string text = net::print_endpoint(asked);
  out.address = text.substr(0, text.rfind(':'));
  if (asked.ipv6) out.address = out.address.substr(1, out.address.size() - 2);
  out.port = asked.port;
  const auto used = used_port(out.address, out.port);
  if (!used) return {};
  return refuse(errc::installation_port, out.endpoint(*used - out.port),
                phrase::port_in_use.format(language));
}

/// Uses --listen, or else the first free range of ports from 7100 upwards.
Outcome<void> choose_ports(const SetupOptions& options, Settings& out) {
  if (!options.listen.empty()) return use_listen_address(options.listen, options.language, out);
  while (used_port(out.address, out.port)) {
    if (out.port > 60'000) return refuse(errc::installation_port, out.endpoint(0));
    out.port = static_cast<std::uint16_t>(out.port + port_step);
  }
  return {};
}

Outcome<Settings> make_settings(const SetupOptions& options) {
  Settings out;
  if (!options.join.empty()) {
    const auto role = duty_named(options.role);
    if (!role) {
      return refuse(errc::usage_wrong, {}, phrase::unknown_role.format(options.language));
    }
    out.joined = {*role, {}, {}};
  }
  const bool governs = !out.joined || out.joined->duty == NodeRole::host;
  if (!out.joined || !governs) DAYMARK_CHECK(choose_ports(options, out));
  if (!options.location.empty()) {
    DAYMARK_TRY(const geo::LatLon place, about(geo::LatLon::parse(options.location), "--location"));
    out.latitude = place.latitude();
    out.longitude = place.longitude();
  }
  if (!governs) return out;
  DAYMARK_TRY(out.chips, choose_chips(options.chips.empty() ? "detect" : options.chips));
  return out;
}

/// `text` is the token itself or, because tokens are long, a file that contains it.
Outcome<JoinToken> load_join_token(const std::string& text) {
  std::error_code none;
  if (!std::filesystem::exists(text, none)) return about(parse_token(text), "--join");
  DAYMARK_TRY(const std::string content, read_text(text, 4096));
  return about(parse_token(content), text);
}

/// Adds the GPUs that were installed since the last start. A broken driver does not remove any
/// GPU; the node service reports it instead.
Outcome<void> add_new_gpus(const Directory& directory, Settings& settings) {
  const bool governs = !settings.joined || settings.joined->duty == NodeRole::host;
  if (!governs) return {};
  const auto found = find_new_chips(settings.chips);
  if (!found || found->empty()) return {};
  settings.chips.insert(settings.chips.end(), found->begin(), found->end());
  return write_text(directory.settings(), print_settings(settings));
}

bool is_same_location(const std::string& text, const Settings& settings) {
  const auto asked = geo::LatLon::parse(text);
  constexpr double tolerance = 1e-6;  // degrees
  return asked && std::abs(asked->latitude() - settings.latitude) < tolerance &&
         std::abs(asked->longitude() - settings.longitude) < tolerance;
}

bool are_same_chips(const std::string& text, const Settings& settings) {
  const auto asked = choose_chips(text);
  const auto identity = [](const GovernedChip& chip) { return chip.serial + chip.recording; };
  return asked && std::ranges::equal(*asked, settings.chips, {}, identity, identity);
}

/// The first option that contradicts what was fixed at the first start, or null. A service manager
/// repeats the same command at every start, so the same value is accepted again.
const char* changed_option(const SetupOptions& options, const Settings& settings) {
  if (!options.listen.empty() && options.listen != settings.endpoint(0)) return "--listen";
  if (!options.location.empty() && !is_same_location(options.location, settings))
    return "--location";
  if (!options.chips.empty() && !are_same_chips(options.chips, settings)) return "--chips";
  return options.parties.empty() ? nullptr : "--parties";
}

/// The charter fixes the choices of the first start. --join may be repeated for the same fleet.
Outcome<Settings> reopen(const Directory& directory, const SetupOptions& options, Random& random) {
  DAYMARK_TRY(Settings settings, read_settings(directory));
  if (const char* const name = options.join.empty() ? changed_option(options, settings) : nullptr) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::first_start_only.format(options.language, name));
  }
  DAYMARK_CHECK(add_new_gpus(directory, settings));
  if (options.join.empty()) return settings;
  DAYMARK_TRY(const JoinToken token, load_join_token(options.join));
  const bool same = settings.joined && settings.joined->authority == token.authority &&
                    settings.joined->tls_pin == token.tls_pin;
  if (!same) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::other_fleet.format(options.language));
  }
  DAYMARK_CHECK(rejoin_fleet(directory, token, random));
  return settings;
}

}  // namespace

Outcome<Settings> open_or_create(const Directory& directory, const SetupOptions& options,
                                 UnixMillis now, Random& random) {
  std::error_code none;
  if (std::filesystem::exists(directory.law(), none)) return reopen(directory, options, random);
  DAYMARK_TRY(const Settings settings, make_settings(options));
  if (options.join.empty()) {
    DAYMARK_CHECK(create_installation(directory, settings, now, random, options.parties));
  } else {
    DAYMARK_TRY(const JoinToken token, load_join_token(options.join));
    DAYMARK_CHECK(join_fleet(directory, settings, token, random));
  }
  return read_settings(directory);
}

}  // namespace daymark::installation
