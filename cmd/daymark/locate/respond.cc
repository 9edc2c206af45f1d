// daymark locate respond: answers the challenges of public probes for a limited time.
#include <thread>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/locate/probes/certificate.h"
#include "daymark/net/errors.h"
#include "daymark/net/signals.h"
#include "daymark/probes/address.h"
#include "daymark/probes/responder.h"

namespace daymark::cli {

namespace {

struct RespondOptions {
  std::string dns;
  std::string http;
  bool allow_public = false;
  std::string duration;
  std::vector<std::string> chips;
  std::vector<std::string> governors;
  std::string out;
};

struct NamedGovernor {
  std::string name;
  std::string socket;
};

Outcome<std::vector<NamedGovernor>> governors_of(const RespondOptions& options,
                                                 const Session& session) {
  std::vector<NamedGovernor> out;
  out.reserve(options.governors.size());
  for (const std::string& socket : options.governors)
    out.push_back({{}, socket});
  if (!out.empty()) return out;
  DAYMARK_TRY(const auto home, home_context());
  if (!home || home->chips.empty()) {
    return refuse(errc::usage_wrong, home_folder(),
                  "There is no installation with a GPU here. Run `daymark up`, or pass --governor");
  }
  std::vector<installation::ContextChip> chips;
  for (const std::string& text : options.chips) {
    DAYMARK_TRY(chips.emplace_back(), home_chip(*home, text, session.language()));
  }
  for (const installation::ContextChip& chip : chips.empty() ? home->chips : chips) {
    if (is_absent(chip)) {
      session.log(
          fmt::format("warning: {} is missing from this machine, and is left out", chip.name));
    } else {
      out.push_back({installation::host_name() + "/" + chip.name, chip.governor});
    }
  }
  if (out.empty()) return refuse(errc::usage_wrong, home_folder(), "No GPU is present");
  return out;
}

Outcome<probes::Certificate> certify_key(const probes::ResponderKey& key,
                                         const std::vector<NamedGovernor>& governors) {
  probes::Certificate out{key, {}};
  for (const NamedGovernor& one : governors) {
    governor::Client client(agent::socket_transport(one.socket));
    auto answer = client.attest(key.nonce());
    if (!answer && answer.error().error.code == errc::net_unreachable)
      answer.error().detail = "If Daymark is not running, start it with `daymark up`";
    DAYMARK_TRY(auto attested, std::move(answer));
    out.gpus.push_back({one.name, std::move(attested.bytes)});
  }
  return out;
}

Outcome<probes::ResponderOptions> listening_options(const RespondOptions& options) {
  probes::ResponderOptions out;
  out.allow_public = options.allow_public;
  if (!options.dns.empty()) {
    DAYMARK_TRY(out.dns, about(probes::parse_address(options.dns, 53), "--dns " + options.dns));
  }
  if (!options.http.empty()) {
    DAYMARK_TRY(out.http, about(probes::parse_address(options.http, 80), "--http " + options.http));
  }
  return out;
}

void announce(const probes::ResponderOptions& bound, const probes::Certificate& certificate,
              const std::string& file, const Session& session) {
  if (bound.dns) session.log("answering DNS challenges on " + net::print_endpoint(*bound.dns));
  if (bound.http) session.log("answering HTTP challenges on " + net::print_endpoint(*bound.http));
  session.log(fmt::format("wrote the certificate for the auditor to {}; the responder stops at {}",
                          file, to_rfc3339(certificate.subject.not_after)));
}

Outcome<Exit> respond(const RespondOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis duration, duration_argument("--for", options.duration));
  if (duration < seconds(1) || duration > probes::key_lifetime_max)
    return refuse(errc::usage_wrong, "--for", "The duration must be between 1s and 24h");
  DAYMARK_TRY(const probes::ResponderOptions listening, listening_options(options));
  DAYMARK_TRY(const std::vector<NamedGovernor> governors, governors_of(options, session));
  StopFlag stop;
  const net::StopSignals signals([&stop] { stop.set(); });
  crypto::SecretKey secret{crypto::SystemRandom().draw<32>()};
  // Probes report the real time, so the key's lifetime ignores --clock-file.
  SystemClock clock;
  const UnixMillis start{clock.now().value / 1000 * 1000};
  const probes::ResponderKey key{crypto::ed25519_public(secret), start,
                                 start + seconds(duration.value / 1000)};
  const auto responder = probes::Responder::open(listening, secret, clock);
  crypto::erase(secret.seed);
  if (!responder) return std::unexpected(responder.error());
  DAYMARK_TRY(const probes::Certificate certificate, certify_key(key, governors));
  // Never overwrite a certificate, because the results of its run cannot be verified without it.
  DAYMARK_CHECK(write_new_file(options.out, bytes_of(probes::print_certificate(certificate))));
  announce((*responder)->options(), certificate, options.out, session);
  {
    const std::jthread serving([&](const std::stop_token& end) { (*responder)->run(end); });
    stop.sleep(std::chrono::milliseconds(duration.value));
  }
  const probes::ResponderCounts counts = (*responder)->counts();
  session.print(
      {{"certificate", options.out},
       {"signed", counts.signed_answers},
       {"rate_limited", counts.rate_limited}},
      fmt::format(
          "The responder has stopped. Challenges signed: {}. Requests over the rate limit: {}.",
          counts.signed_answers, counts.rate_limited));
  return Exit::success;
}

}  // namespace

void define_locate_respond(CLI::App& command, Session& session) {
  auto options = std::make_shared<RespondOptions>();
  command.add_option(
      "--dns", options->dns,
      "Answer RIPE Atlas on this IP address, as ADDRESS[:PORT] (UDP, default port 53)");
  command.add_option("--http", options->http,
                     "Answer Globalping on this IP address, as ADDRESS[:PORT] (default port 80)");
  add_allow_public_option(command, options->allow_public);
  add_required(command, "--for", options->duration,
               "How long to answer, such as 30m (at most 24h)");
  CLI::Option* chips = command.add_option(
      "--gpu", options->chips, "A local GPU that certifies the responder's key (default: all)");
  command
      .add_option("--governor", options->governors, "Path of a governor's socket, instead of --gpu")
      ->excludes(chips);
  add_required(command, "--out", options->out, "Certificate file to create for the auditor");
  command.footer(
      "Each run has a new key, which stays in memory. The certificate is not secret.\n"
      "Example: daymark locate respond --http 203.0.113.7:8080 --allow-public --for 30m --out "
      "responder.json");
  command.callback([options, &session] {
    if (options->dns.empty() && options->http.empty())
      throw CLI::RequiredError("one of --dns, --http");
    session.run([&] { return respond(*options, session); });
  });
}

}  // namespace daymark::cli
