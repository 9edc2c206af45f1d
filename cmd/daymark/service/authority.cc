// daymark service authority: runs a fleet's server.
#include <charconv>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "console/console.h"
#include "fleet/store.h"

#include "daymark/authority/server.h"
#include "daymark/catalog/device_models.h"
#include "daymark/net/url.h"

namespace daymark::cli {

namespace {

Outcome<void> check_advertised(const authority::ServerOptions& options) {
  if (options.advertise.empty()) {
    const bool is_everywhere = options.address == "0.0.0.0" || options.address == "::";
    if (options.store.empty() || !is_everywhere) return {};
    return refuse(errc::usage_wrong, "--advertise",
                  "Specify the URL at which other replicas can reach this one, as http://HOST:PORT "
                  "or https://HOST:PORT.");
  }
  const Result<net::Url> url = net::parse_url(options.advertise);
  if (url && url->tls != options.tls.empty()) return {};
  return refuse(errc::usage_wrong, "--advertise",
                options.tls.empty()
                    ? "Expected a URL of the form http://HOST:PORT, because TLS is off."
                    : "Expected a URL of the form https://HOST:PORT, because TLS is on.");
}

void add_peer_url(const std::string& pair, authority::ServerOptions& options) {
  const std::size_t equals = pair.find('=');
  const std::string listed = pair.substr(0, equals);
  const std::string actual = equals == std::string::npos ? "" : pair.substr(equals + 1);
  if (!net::parse_url(listed) || !net::parse_url(actual)) {
    throw CLI::ValidationError("--peer-url", "Expected two URLs, as OLD=NEW.");
  }
  options.peer_urls[listed] = actual;
}

struct Intervals {
  std::string issue;
  std::string witness = "0s";
};

Outcome<void> apply_intervals(const Intervals& given, authority::ServerOptions& options) {
  options.scales_issue_interval = given.issue.empty();
  DAYMARK_TRY(options.issue_every,
              duration_argument("--issue-every", given.issue.empty() ? "1h" : given.issue));
  const Result<Millis> pause = parse_duration(given.witness);
  if (!pause || *pause > seconds(5)) {
    return refuse(errc::usage_wrong, "--witness-interval",
                  "It must be from 0s to 5s, because each order waits for it.");
  }
  options.witness_interval = *pause;
  return {};
}

void add_peer_options(CLI::App& command, authority::ServerOptions& options, Intervals& intervals) {
  add_with_default(command, "--witness-interval", intervals.witness,
                   "Least time between two requests to the same witness or mirror, up to 5s")
      ->envname("DAYMARK_WITNESS_INTERVAL");
  const auto add = [&options](const std::vector<std::string>& pairs) {
    for (const std::string& pair : pairs)
      add_peer_url(pair, options);
  };
  command.add_option_function<std::vector<std::string>>(
      "--peer-url", add,
      "OLD=NEW: reach the witness or mirror that the charter lists at the URL OLD at the URL NEW "
      "(repeatable)");
}

/// They are parsed only when the authority starts. The option parser would let a wrong value in the
/// environment fail every other command.
struct FleetSizeOptions {
  std::string connections = "20000";
  std::string retention;
};

Outcome<void> apply_fleet_size(const FleetSizeOptions& given, authority::ServerOptions& out) {
  const char* const end = given.connections.data() + given.connections.size();
  std::uint32_t connections = 0;
  if (std::from_chars(given.connections.data(), end, connections).ptr != end || connections < 16) {
    return refuse(errc::usage_wrong, "--max-connections or DAYMARK_MAX_CONNECTIONS",
                  "Expected a number of at least 16.");
  }
  out.connections_max = connections;
  if (given.retention.empty()) return {};
  out.batch_retention = parse_duration(given.retention).value_or(Millis{});
  if (*out.batch_retention < days(30)) {
    return refuse(errc::usage_wrong, "--keep-batches or DAYMARK_KEEP_BATCHES",
                  "Expected a duration of at least 30 days, such as 400d.");
  }
  return {};
}

void add_server_limits(CLI::App& command, authority::ServerOptions& options,
                       FleetSizeOptions& size) {
  add_with_default(command, "--rate", options.rate.per_second, "Requests per second per credential")
      ->check(CLI::Range(1U, 1'000'000U));
  add_with_default(command, "--burst", options.rate.burst, "Burst size per credential")
      ->check(CLI::Range(1U, 1'000'000U));
  add_with_default(command, "--max-connections", size.connections,
                   "Maximum number of open connections, at least 16. Each host keeps one")
      ->envname("DAYMARK_MAX_CONNECTIONS");
  command
      .add_option("--keep-batches", size.retention,
                  "Age at which licence batches are pruned. Denials, and licences that are still "
                  "needed, are always kept (default: as at the last start, or 400d)")
      ->envname("DAYMARK_KEEP_BATCHES");
}

/// The peaks that hosts meter with. If the catalogue cannot be read, all of them are unknown.
std::function<double(const std::string&)> catalogue_peaks() {
  auto loaded = catalog::DeviceModels::load(data_path("catalog"));
  if (!loaded) return {};
  return [models = *std::move(loaded)](const std::string& model) {
    const catalog::DevicePeak peak = model.starts_with("simulated")
                                         ? models.identify_typed("H100")
                                         : models.identify_enrolled({model, ""}, {});
    return peak.source == catalog::PeakSource::catalogue ? peak.tera_ops : 0;
  };
}

}  // namespace

void define_service_authority(CLI::App& command, Session& session) {
  auto options = std::make_shared<authority::ServerOptions>();
  auto leader = std::make_shared<AuthorityAccess>();
  auto every = std::make_shared<Intervals>();
  auto size = std::make_shared<FleetSizeOptions>();
  add_store_options(command, options->folder, options->store);
  command.add_option("--advertise", options->advertise,
                     "URL at which the other replicas reach this one");
  add_required(command, "--charter", options->charter_file, "Charter file");
  add_required(command, "--log-key", options->log_key_file, "The log's key (mode 0600)");
  add_listen_options(command, options->address, options->port);
  add_server_limits(command, *options, *size);
  add_tls_server_options(command, options->tls.certificate_file, options->tls.key_file,
                         options->insecure_cleartext);
  add_peer_options(command, *options, *every);
  CLI::Option* issue =
      command.add_option("--issue", options->issue_file,
                         "JSON file of licence terms. The authority drafts licences with them when "
                         "GPUs need one, and signers then add their signatures");
  command
      .add_option("--issue-every", every->issue,
                  "Minimum interval between licence batches, except for new GPUs and after an "
                  "outage (default: 1h, or an hour for every 7,000 GPUs)")
      ->needs(issue);
  add_allow_public_option(command, options->allow_public);
  add_other_authority(command, *leader, "follow",
                      "URL of another authority of the same fleet, whose orders this one copies");
  command.footer(
      "Example: daymark service authority --data-dir auth --charter fleet.charter --log-key "
      "log.key");
  session.on_run(command, [options, leader, every, size, &session]() -> Outcome<Exit> {
    DAYMARK_TRY(options->store, store_to_use(options->folder, options->store));
    DAYMARK_CHECK(check_advertised(*options));
    DAYMARK_CHECK(apply_intervals(*every, *options));
    DAYMARK_CHECK(apply_fleet_size(*size, *options));
    const std::unique_ptr<Clock> clock = session.clock();
    options->clock_file = session.clock_file();
    options->console_file = console_file();
    options->peak_of_model = catalogue_peaks();
    options->follow = leader->url;
    DAYMARK_TRY(options->follow_access, http_access_of(*leader));
    DAYMARK_CHECK(authority::run_authority(*options, *clock));
    return Exit::success;
  });
}

}  // namespace daymark::cli
