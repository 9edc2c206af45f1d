// daymark audit collect: receives the answers of machines that run the audit image.
#include <cstdio>

#include "audit/image_options.h"
#include "audit/translate.h"
#include "common/commands.h"
#include "common/options.h"

#include "daymark/audit/inspection/image_collector.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/compare_input.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/new_stocktake.h"
#include "daymark/net/endpoint.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/signals.h"

namespace daymark::cli {

namespace {

struct CollectAnswersOptions {
  std::string challenge;
  std::string listen = "127.0.0.1:4470";
  bool allow_public = false;
  std::string out;
};

Outcome<inspection::CollectorSetup> collector_setup(const CollectAnswersOptions& options,
                                                    const Session& session) {
  stocktake::StocktakeInput input;
  DAYMARK_CHECK(stocktake::load_challenge(options.challenge,
                                          {stocktake::list_path_for(options.challenge)},
                                          stocktake::read_from_disk, input));
  inspection::CollectorSetup out;
  out.challenge_file = input.head.challenges.front().challenge;
  out.challenge = input.challenges.front().challenge;
  out.machines = input.challenges.front().list.machines;
  if (!out.challenge.image) return refuse(errc::image_not_demanded, options.challenge);
  if (session.clock()->now() > out.challenge.until)
    return refuse(errc::image_window_closed, options.challenge, to_rfc3339(out.challenge.until));
  DAYMARK_TRY(out.key, read_collector_key(options.challenge, out.challenge.image->collector));
  out.store = [&options](const std::string& name, ByteView answer) {
    const std::string path = options.out + "/" + name;
    return path_exists(path) ? Outcome<void>() : write_file(path, answer);
  };
  out.log = [&session](const std::string& machine, const Failure& outcome) {
    session.log(sanitise(machine) + ": " + describe(outcome, session.language()));
  };
  return out;
}

Outcome<Exit> collect_image_answers(const CollectAnswersOptions& options, const Session& session) {
  DAYMARK_TRY(const net::Endpoint endpoint, about(net::parse_endpoint(options.listen), "--listen"));
  DAYMARK_TRY(inspection::CollectorSetup setup, collector_setup(options, session));
  const std::size_t machines = setup.machines->drawn.size();
  const std::string until = to_rfc3339(setup.challenge.until);
  inspection::ImageCollector collector(std::move(setup));
  net::HttpServerOptions http;
  http.address = trim(options.listen.substr(0, options.listen.rfind(':')), "[]");
  http.port = endpoint.port;
  http.allow_public = options.allow_public;
  http.body_max = stocktake::answer_size_max;
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(auto server, net::HttpServer::listen(http, [&](const net::HttpRequest& request) {
                return collector.handle(request, clock->now());
              }));
  DAYMARK_CHECK(make_folder(options.out));
  const net::StopSignals signals([&] { server.stop(); });
  session.print(
      {{"url", server.url()}, {"machines", machines}, {"until", until}},
      audit_phrases(session)(stocktake_phrase::collecting, server.url(), machines, until));
  static_cast<void>(std::fflush(stdout));
  server.run();
  return Exit::success;
}

}  // namespace

void define_audit_collect(CLI::App& command, Session& session) {
  auto options = std::make_shared<CollectAnswersOptions>();
  add_required(
      command, "challenge", options->challenge,
      "Challenge file from `daymark audit new --audit-image`, with its list and key beside it");
  add_with_default(command, "--listen", options->listen,
                   "IP address and port on which to serve HTTP");
  add_allow_public_option(command, options->allow_public);
  add_required(command, "--out", options->out, "Directory for the answers");
  command.footer(
      "Example: daymark audit collect site.challenge --listen 192.0.2.1:4470 --allow-public --out "
      "answers");
  on_run_translated(session, command,
                    [options, &session] { return collect_image_answers(*options, session); });
}

}  // namespace daymark::cli
