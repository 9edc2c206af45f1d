#include "daymark/node/installation/first_start.h"

#include <algorithm>
#include <cmath>
#include <sstream>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/node/installation/address.h"
#include "daymark/node/installation/certificate.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpu_discovery.h"
#include "daymark/node/installation/gpus/gpu_update.h"
#include "daymark/node/installation/joining.h"
#include "daymark/node/installation/phrases_internal.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/node/installation/uninstall.h"
#include "daymark/order/charter/outside_control.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::installation {

namespace {

constexpr unsigned port_step = 10;
constexpr std::size_t file_name_size_max = 100;  // A join token is longer.

bool has_services(const Settings& settings) {
  return !settings.joined || !is_gpu_host(settings);
}

/// Uses --listen, or else the first free range of ports from 7100 upwards.
Outcome<void> choose_ports(const SetupOptions& options, Settings& out) {
  if (!options.listen.empty()) {
    DAYMARK_CHECK(set_listen_address(options.listen, options.language, out));
    return check_ports(out, "--listen", options.language);
  }
  while (true) {
    Outcome<void> checked = check_ports(out, "--listen", options.language);
    if (checked || out.port > 60'000) return checked;
    out.port = static_cast<std::uint16_t>(out.port + port_step);
  }
}

/// The charter and join tokens contain the address, so other machines must be able to reach it.
Outcome<void> choose_addresses(const SetupOptions& options, Settings& out) {
  DAYMARK_CHECK(choose_ports(options, out));
  if (!options.advertise.empty())
    DAYMARK_CHECK(set_advertised(options.advertise, options.language, out));
  if (!options.tls_ca.empty())
    out.verification = options.tls_ca == system_cas ? Verification::system : Verification::ca_file;
  return check_addresses(out, options.language);
}

Outcome<JoinedFleet> choose_duties(const SetupOptions& options) {
  std::vector<NodeRole> duties;
  std::istringstream names(options.role + ",");
  for (std::string name; std::getline(names, name, ',');) {
    const auto role = duty_named(trim(name));
    const bool is_mixed = role == NodeRole::host && options.role.contains(',');
    if (!role || is_mixed || std::ranges::count(duties, *role) != 0)
      return refuse(errc::usage_wrong, {}, phrase::unknown_role.format(options.language));
    duties.push_back(*role);
  }
  return JoinedFleet{duties.front(), {}, {}, {duties.begin() + 1, duties.end()}};
}

Outcome<Settings> make_settings(const SetupOptions& options) {
  Settings out;
  if (!options.join.empty()) {
    DAYMARK_TRY(out.joined, choose_duties(options));
  }
  if (has_services(out)) DAYMARK_CHECK(choose_addresses(options, out));
  if (!has_services(out) && !options.listen.empty())
    write_log(LogLevel::warning, "up", "--listen has no effect on a GPU host that joins a fleet");
  if (!options.location.empty()) {
    DAYMARK_TRY(const geo::LatLon place, about(geo::LatLon::parse(options.location), "--location"));
    out.latitude = place.latitude();
    out.longitude = place.longitude();
  }
  return out;
}

bool asks_for_simulation(const SetupOptions& options) {
  return !options.chips.empty() && options.chips != "detect";
}

Outcome<void> choose_first_gpus(const Directory& directory, const SetupOptions& options,
                                OpenedInstallation& out) {
  Settings& settings = out.settings;
  if (asks_for_simulation(options)) {
    DAYMARK_TRY(settings.chips, choose_chips(options.chips));
    settings.simulation = Simulation::requested;
  }
  out.survey = options.survey();
  update_gpus(directory, settings, out.survey);
  if (!settings.chips.empty() || options.is_service) return {};
  if (!out.survey.is_empty()) {
    Failure why = out.survey.problems.front();
    why.detail = phrase::or_simulate.format(
        options.language, why.detail, why.detail.empty() || why.detail.ends_with('.') ? "" : ".");
    why.detail = std::string(trim(why.detail));
    return std::unexpected(std::move(why));
  }
  settings.chips = fallback_chips();
  settings.simulation = Simulation::fallback;
  return {};
}

/// `text` is the token itself or, because tokens are long, a file that contains it.
Outcome<JoinToken> load_join_token(const std::string& text) {
  // A mistyped file name is reported as such, but anything that may contain the secret is not
  // shown.
  const bool is_token = text.contains("daymark-join-") || text.size() > file_name_size_max;
  if (is_token && !path_exists(text)) return about(parse_token(text), "--join");
  DAYMARK_TRY(const std::string content, read_text(text, token_size_max));
  return about(parse_token(content), text);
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

/// `--gpu-source detect` replaces simulated GPUs with real ones, and repeating the simulation's
/// option prevents that. A broken driver removes no GPU and does not prevent the start.
Outcome<OpenedInstallation> refresh_gpus(const Directory& directory, const SetupOptions& options,
                                         Settings settings) {
  if (!is_gpu_host(settings)) return OpenedInstallation{std::move(settings), {}};
  OpenedInstallation out{settings, options.survey()};
  if (std::ranges::any_of(settings.chips, &GovernedChip::is_simulated)) {
    if (options.chips == "detect") out.settings.simulation = Simulation::fallback;
    if (asks_for_simulation(options)) out.settings.simulation = Simulation::requested;
  }
  update_gpus(directory, out.settings, out.survey);
  out.has_adopted = out.settings.former_chips.size() != settings.former_chips.size();
  const std::string text = print_settings(out.settings);
  if (text != print_settings(settings)) DAYMARK_CHECK(write_text(directory.settings(), text));
  return out;
}

bool are_first_parties(const std::string& parties, const order::Charter& first) {
  return std::ranges::all_of(first.party_list(), [&](const order::Party& party) {
    const auto keys = crypto::read_public_keys(parties + "/" + std::string(party.name) + ".pub");
    return keys && keys->sign == party.key;
  });
}

/// The address of the first start is accepted after `daymark fleet address` too, so that a service
/// whose command line was not updated still starts. The first charter has it in its witness's URL.
Outcome<void> check_listen(const Directory& directory, const SetupOptions& options,
                           const Settings& settings, const order::Charter& first) {
  if (options.listen.empty() || !has_services(settings)) return {};
  Settings asked;
  asked.joined = settings.joined;
  DAYMARK_CHECK(set_listen_address(options.listen, options.language, asked));
  if (asked.listen_endpoint(0) == settings.listen_endpoint(0)) return {};
  if (!options.advertise.empty())
    DAYMARK_CHECK(set_advertised(options.advertise, options.language, asked));
  const Result<tlog::Policy> policy = tlog::Policy::parse(first.log_policy);
  if (settings.joined || !policy || policy->witness_url(0) != asked.public_url(port::witness)) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::listen_differs.format(options.language, settings.listen_endpoint(0)));
  }
  write_log(
      LogLevel::warning, "up",
      "--listen is out of date, because the address was changed to " + settings.listen_endpoint(0));
  return {};
}

/// Only the first start and `daymark fleet address` set the advertised URL and the CA.
void warn_about_old_address(const Directory& directory, const SetupOptions& options,
                            const Settings& settings) {
  Settings asked = settings;
  if (!options.advertise.empty() && set_advertised(options.advertise, options.language, asked) &&
      asked.advertised != settings.advertised) {
    write_log(LogLevel::warning, "up",
              phrase::advertised_differs.format(options.language, settings.public_url()));
  }
  const Outcome<RemoteAccess> saved = remote_access(directory, settings);
  if (options.tls_ca.empty() || !saved) return;
  if (settings.verification == Verification::pin ||
      read_ca_option(options.tls_ca).value_or(saved->tls_ca) != saved->tls_ca) {
    write_log(LogLevel::warning, "up",
              "--tls-ca differs from the saved CA, which is used instead; `daymark fleet address "
              "--tls-ca` changes it");
  }
}

/// A service whose command line has --profile still starts after an amendment gave the profile up.
Outcome<void> check_profile(const Directory& directory, const order::Charter& first,
                            Language language) {
  DAYMARK_TRY(const std::vector<Byte> encoded, read_current_charter(directory));
  DAYMARK_TRY(const order::Charter current, about(order::parse_charter(encoded), "charter"));
  if (order::outside_control(current).owner_controlled) return {};
  if (!order::outside_control(first).owner_controlled) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::profile_differs.format(language));
  }
  write_log(LogLevel::warning, "up",
            "--profile is out of date, because the amended charter is not owner-controlled");
  return {};
}

/// Refuses an option that contradicts what was fixed at the first start. A service manager repeats
/// the same command at every start, so the same value is accepted again.
Outcome<void> check_options(const Directory& directory, const SetupOptions& options,
                            const Settings& settings, const order::Charter& first) {
  const auto differs = [&](const char* name) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::first_start_only.format(options.language, name));
  };
  if (!options.location.empty() && !is_same_location(options.location, settings)) {
    return differs("--location");
  }
  if (asks_for_simulation(options) && !are_same_chips(options.chips, settings)) {
    return differs("--gpu-source");
  }
  if (!options.parties.empty() && !are_first_parties(options.parties, first)) {
    return differs("--parties");
  }
  if (options.edition != 0 && options.edition != static_cast<unsigned>(first.edition))
    return differs("--edition");
  if (options.metering_only && !order::is_metering_only(first)) return differs("--profile");
  if (!options.log_origin.empty() && !first.log_policy.contains("log " + options.log_origin + "+"))
    return differs("--log-origin");
  warn_about_old_address(directory, options, settings);
  if (options.owner_controlled) DAYMARK_CHECK(check_profile(directory, first, options.language));
  return check_listen(directory, options, settings, first);
}

/// The token may be from before a change of address, so the saved address is the one that is used.
Outcome<void> join_again(const Directory& directory, const SetupOptions& options,
                         const Settings& settings, const order::Charter& first, Random& random) {
  DAYMARK_TRY(JoinToken token, load_join_token(options.join));
  const auto is_same_server = [&] {
    if (token.tls_pin.empty()) return token.authority == settings.authority();
    const net::TlsTrust trust = trust_of(directory, settings);
    return net::has_pin(settings.authority_pin(), token.tls_pin) ||
           (trust.accepts_pin && trust.accepts_pin(token.tls_pin));
  };
  if (!settings.joined || (token.charter != first.hash && !is_same_server())) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::other_fleet.format(options.language));
  }
  if (token.authority != settings.authority()) {
    write_log(LogLevel::warning, "up",
              "the join token has another address than " + settings.authority() +
                  ", which is used instead; `daymark fleet address` changes it");
  }
  token.authority = settings.authority();
  return rejoin_fleet(directory, token, random);
}

/// The authority's certificate may need renewal, and a joined service may have a new public name.
Outcome<void> refresh_network(const Directory& directory, const SetupOptions& options,
                              UnixMillis now, Settings& settings) {
  const std::string before = print_settings(settings);
  if (!settings.joined_services().empty() && !options.advertise.empty()) {
    DAYMARK_CHECK(set_advertised(options.advertise, options.language, settings));
    if (print_settings(settings) != before)
      DAYMARK_CHECK(check_addresses(settings, options.language));
  }
  DAYMARK_CHECK(refresh_certificate(directory, settings, now));
  const std::string after = print_settings(settings);
  return after == before ? Outcome<void>{} : write_text(directory.settings(), after);
}

Outcome<FirstCharter> choose_first_charter(const SetupOptions& options) {
  FirstCharter out{options.parties, options.owner_controlled};
  if (options.edition != 0) out.edition = static_cast<order::Edition>(options.edition);
  out.metering_only = options.metering_only;
  out.log_origin = options.log_origin;
  if (out.metering_only && (!out.parties.empty() || out.edition != order::newest_edition)) {
    return refuse(
        errc::usage_wrong, "--profile metering",
        "It keeps all keys on this machine and needs edition 3, so omit --parties and --edition.");
  }
  if (!options.tls_ca.empty()) {
    DAYMARK_TRY(out.tls_ca, read_ca_option(options.tls_ca));
  }
  return out;
}

/// The charter fixes the choices of the first start. --join may be repeated for the same fleet.
Outcome<OpenedInstallation> reopen(const Directory& directory, const SetupOptions& options,
                                   UnixMillis now, Random& random) {
  if (!path_exists(directory.settings())) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::no_settings.format(options.language));
  }
  DAYMARK_TRY(Settings settings, read_settings(directory));
  DAYMARK_TRY(const std::vector<Byte> encoded,
              read_file(directory.charter(), order::charter_size_max));
  DAYMARK_TRY(const order::Charter first,
              about(order::parse_charter(encoded), directory.charter()));
  DAYMARK_CHECK(options.join.empty() ? check_options(directory, options, settings, first)
                                     : join_again(directory, options, settings, first, random));
  DAYMARK_CHECK(refresh_network(directory, options, now, settings));
  return refresh_gpus(directory, options, std::move(settings));
}

}  // namespace

Outcome<OpenedInstallation> open_or_create(const Directory& directory, const SetupOptions& options,
                                           UnixMillis now, Random& random) {
  if (is_being_uninstalled(directory)) {
    return refuse(errc::installation_other, directory.root(),
                  phrase::uninstall_unfinished.format(options.language));
  }
  if (path_exists(directory.law())) return reopen(directory, options, now, random);
  OpenedInstallation out;
  out.is_new = true;
  DAYMARK_TRY(out.settings, make_settings(options));
  if (is_gpu_host(out.settings)) DAYMARK_CHECK(choose_first_gpus(directory, options, out));
  if (options.join.empty()) {
    DAYMARK_TRY(const FirstCharter first, choose_first_charter(options));
    DAYMARK_CHECK(create_installation_with(directory, out.settings, now, random, first));
  } else {
    DAYMARK_TRY(const JoinToken token, load_join_token(options.join));
    DAYMARK_CHECK(join_fleet(directory, out.settings, token, random));
  }
  DAYMARK_TRY(out.settings, read_settings(directory));
  return out;
}

}  // namespace daymark::installation
