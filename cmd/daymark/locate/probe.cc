// daymark locate probe: has RIPE Atlas or Globalping time a responder.
#include <filesystem>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include <fmt/ranges.h>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/random.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/probes/results.h"
#include "daymark/net/signals.h"
#include "daymark/probes/address.h"
#include "daymark/probes/network.h"

namespace daymark::cli {

namespace {

struct ProbeOptions {
  std::string network;
  std::string responder;
  std::string around;
  std::size_t probes = 20;
  std::string key_file;
  bool submit = false;
  std::vector<std::string> fetch;
  std::string wait = "5m";
  std::string api;
  std::string out;

  [[nodiscard]] bool is_atlas() const { return network == "atlas"; }

  [[nodiscard]] std::string url() const {
    if (!api.empty()) return api;
    return is_atlas() ? probes::atlas_url : probes::globalping_url;
  }

  [[nodiscard]] std::string file(const char* name) const {
    return (std::filesystem::path(out) / name).string();
  }
};

Outcome<std::string> read_api_key(const ProbeOptions& options) {
  if (options.key_file.empty()) {
    if (!options.submit || !options.is_atlas()) return std::string();
    return refuse(errc::usage_wrong, "--submit", "RIPE Atlas needs --api-key-file");
  }
  DAYMARK_TRY(const std::vector<Byte> bytes, read_secret(options.key_file));
  std::string key(trim(text_of(bytes), " \t\r\n\xEF\xBB\xBF"));
  if (!key.empty() && is_printable_ascii(key) && !key.contains(' ')) return key;
  return refuse(errc::usage_wrong, options.key_file, "The file must contain only the API key");
}

Outcome<nlohmann::json> write_request(const ProbeOptions& options, probes::ProbeNetwork& network) {
  probes::MeasurementPlan plan;
  plan.probes = options.probes;
  DAYMARK_TRY(plan.responder,
              about(probes::parse_address(options.responder, options.is_atlas() ? 53 : 80),
                    "--responder " + options.responder));
  DAYMARK_TRY(plan.around, place_argument("--around", options.around));
  crypto::SystemRandom random;
  DAYMARK_TRY(nlohmann::json request, network.plan(plan, random));
  DAYMARK_CHECK(make_folder(options.out));
  DAYMARK_CHECK(
      write_text(options.file("request.json"), print_json(request, 2) + "\n", FileMode::secret));
  return request;
}

void print_next_steps(const ProbeOptions& options, const Session& session) {
  const std::string file = options.file("request.json");
  const std::string how =
      options.is_atlas()
          ? fmt::format(
                "To submit it, repeat this command with --api-key-file, or POST the file to "
                "{}/measurements/.",
                options.url())
          : fmt::format(
                "To submit it, repeat this command with --submit, or POST each item once to "
                "{}/measurements.\nKeep the file from the host, because it contains the "
                "challenges.",
                options.url());
  session.print({{"request", file}, {"submitted", false}},
                fmt::format("Wrote the request to {}. Nothing was measured yet.\n{}\nIf you submit "
                            "it yourself, get the results with --fetch ID.",
                            file, how));
}

/// Each entry is on its own line, so that the line of a syntax error identifies the entry.
std::string print_entries(const nlohmann::json& entries) {
  std::vector<std::string> lines;
  for (const nlohmann::json& entry : entries)
    lines.push_back(print_json(entry));
  return fmt::format("[{}]\n", fmt::join(lines, ",\n"));
}

Outcome<Exit> save_results(const ProbeOptions& options, const std::vector<std::string>& ids,
                           const nlohmann::json& entries, const Session& session) {
  const std::string file = options.file("results.json");
  const std::string text = print_entries(entries);
  DAYMARK_CHECK(make_folder(options.out));
  DAYMARK_CHECK(write_new_file(file, bytes_of(text)));
  probes::ProbeResults read;
  DAYMARK_CHECK(probes::read_results(text, file, read));
  const auto answered = std::ranges::count_if(
      read.results, [](const probes::ProbeResult& one) { return one.rtt_ms.has_value(); });
  const bool is_ping = !read.results.empty() && read.results.front().is_ping;
  const std::string next =
      answered > 0 ? fmt::format("Verify them with: daymark locate --results {}{}", options.out,
                                 is_ping ? "" : " --certificate FILE")
                   : "Check that the responder is running, and that its address and port can be "
                     "reached from the Internet.";
  session.print({{"results", file},
                 {"measurements", ids},
                 {"reported", read.results.size()},
                 {"answered", answered},
                 {"submitted", options.fetch.empty()}},
                fmt::format("Saved {} results in {}. {} of them have an answer.\n{}",
                            read.results.size(), file, answered, next));
  return exit_of(answered > 0);
}

Outcome<Exit> run_probes(const ProbeOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis patience, duration_argument("--wait", options.wait));
  if (path_exists(options.file("results.json"))) {
    return refuse(errc::usage_wrong, "--out",
                  options.out + " already has results. Choose another directory");
  }
  StopFlag stop;
  const net::StopSignals signals([&stop] { stop.set(); });
  probes::NetworkAccess access{
      options.url(),
      {},
      [&stop](Millis span) { return !stop.sleep(std::chrono::milliseconds(span.value)); },
      [&session](const std::string& line) { session.log(line); }};
  DAYMARK_TRY(access.key, read_api_key(options));
  const auto network = (options.is_atlas() ? probes::make_atlas : probes::make_globalping)(access);
  std::vector<std::string> ids = options.fetch;
  if (ids.empty()) {
    DAYMARK_TRY(const nlohmann::json request, write_request(options, *network));
    if (access.key.empty() && !options.submit) {
      print_next_steps(options, session);
      return Exit::success;
    }
    if (stop.token().stop_requested()) return refuse(errc::interrupted, options.url());
    DAYMARK_TRY(ids, network->submit(request));
    session.log(fmt::format("waiting for the results; to fetch them again, use --fetch {}",
                            fmt::join(ids, ",")));
  }
  const Outcome<nlohmann::json> entries = network->fetch(ids, patience);
  if (entries) return save_results(options, ids, *entries, session);
  if (options.fetch.empty()) {
    session.log(
        fmt::format("the measurement was created, so do not submit it again. Run: daymark locate "
                    "probe --network {} --fetch {} --out {}{}",
                    options.network, fmt::join(ids, ","), options.out,
                    options.api.empty() ? "" : " --api " + options.api));
  }
  return std::unexpected(entries.error());
}

}  // namespace

void define_locate_probe(CLI::App& command, Session& session) {
  auto options = std::make_shared<ProbeOptions>();
  add_required(command, "--network", options->network, "atlas (uses DNS) or globalping (uses HTTP)")
      ->transform(CLI::IsMember({"atlas", "globalping"}, CLI::ignore_case));
  CLI::Option* responder = command.add_option(
      "--responder", options->responder,
      "Public IP address of `daymark locate respond`, with :PORT unless it is 53 or 80");
  CLI::Option* around = command.add_option(
      "--around", options->around, "The claimed location, as LAT,LON or the name of a large city");
  CLI::Option* count = add_with_default(command, "--probes", options->probes, "Number of probes")
                           ->check(CLI::Range(1, 200));
  command.add_option("--api-key-file", options->key_file,
                     "File with your API key (mode 0600). With it, the request is submitted");
  CLI::Option* submit = command.add_flag("--submit", options->submit,
                                         "Submit without a key, which only Globalping allows");
  command
      .add_option("--fetch", options->fetch,
                  "Only fetch the results of these measurement IDs, separated by commas")
      ->delimiter(',')
      ->excludes(responder, around, count, submit);
  add_with_default(command, "--wait", options->wait, "How long to wait for results");
  command.add_option("--api", options->api, "Base URL of the API (default: the public service)");
  add_required(command, "--out", options->out, "Directory for request.json and results.json");
  command.footer(
      "The auditor runs this command, not the host. Both networks publish their measurements.\n"
      "Example: daymark locate probe --network globalping --responder 203.0.113.7:8080 --around "
      "Singapore --submit --out probes");
  command.callback([options, &session] {
    if (options->fetch.empty() && (options->responder.empty() || options->around.empty()))
      throw CLI::RequiredError("--responder with --around, or --fetch,");
    session.run([&] { return run_probes(*options, session); });
  });
}

}  // namespace daymark::cli
