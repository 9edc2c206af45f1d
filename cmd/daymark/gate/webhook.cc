// daymark gate webhook and daymark gate kueue: decide which workloads Kubernetes may admit.
#include "daymark/gate/kubernetes/webhook.h"

#include <cstdlib>
#include <future>
#include <thread>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/kubernetes/deployment.h"
#include "daymark/gate/kubernetes/fleet_check.h"
#include "daymark/gate/kubernetes/kueue_controller.h"
#include "daymark/gate/kubernetes/webhook_settings.h"
#include "daymark/net/signals.h"

namespace daymark::cli {

namespace {

/// The options that the webhook and the Kueue controller share.
struct KubernetesOptions {
  std::string settings;
  std::string credential_file;
  kubernetes::ApiAccess api;
  bool observe = false;
};

struct WebhookOptions : KubernetesOptions {
  std::string listen = "127.0.0.1:8443";
  net::TlsIdentity tls;
  std::vector<std::string> self_signed;  ///< DIR and NAME
};

struct KueueCommand : KubernetesOptions {
  std::string check = "daymark";
};

Outcome<kubernetes::WebhookSettings> settings_in(const std::string& file) {
  constexpr std::size_t settings_size_max = std::size_t{1} << 20U;
  if (file.empty()) return kubernetes::WebhookSettings();
  DAYMARK_TRY(const std::string text, read_text(file, settings_size_max));
  return kubernetes::parse_webhook_settings(text, file);
}

Outcome<kubernetes::ApiAccess> api_access_of(const kubernetes::ApiAccess& given) {
  return kubernetes::with_in_cluster_defaults(given, ::secure_getenv);
}

/// Waits for the first query, so that the first workloads are checked too. It waits only briefly,
/// because the liveness probe must be answered even if the authority hangs.
std::jthread start_refreshing(kubernetes::FleetCheck& fleet) {
  std::promise<void> queried;
  const std::future<void> first = queried.get_future();
  std::jthread out([&fleet, queried = std::move(queried)](const std::stop_token& stop) mutable {
    fleet.refresh();
    queried.set_value();
    fleet.keep_fresh(stop);
  });
  (void)first.wait_for(std::chrono::seconds(2));
  return out;
}

Outcome<Exit> create_self_signed(const WebhookOptions& options, const Session& session) {
  const std::string& name = options.self_signed.back();
  DAYMARK_TRY(const kubernetes::WebhookCertificate made,
              kubernetes::create_webhook_certificate(options.self_signed.front(), name,
                                                     session.clock()->now()));
  const std::string& certificate = made.files.certificate_file;
  const std::string& key = made.files.key_file;
  session.print(
      {{"certificate", certificate}, {"key", key}, {"ca_bundle", made.ca_bundle}},
      fmt::format("wrote {} and {} for {}\ncaBundle: {}", certificate, key, name, made.ca_bundle));
  return Exit::success;
}

Outcome<Exit> serve_webhook(const WebhookOptions& options, const Session& session) {
  if (!options.self_signed.empty()) return create_self_signed(options, session);
  if (options.tls.certificate_file.empty() || options.tls.key_file.empty()) {
    return refuse(errc::usage_wrong, "gate webhook",
                  "The Kubernetes API server requires TLS. Specify --tls-cert and "
                  "--tls-key. You can create both files with --self-signed.");
  }
  DAYMARK_TRY(kubernetes::WebhookSettings settings, settings_in(options.settings));
  kubernetes::ReviewRules rules;
  rules.names = kubernetes::AcceleratorNames(std::move(settings.names));
  rules.exempt = std::move(settings.exempt);
  rules.gpus_per_node = settings.gpus_per_node;
  DAYMARK_TRY(kubernetes::LimitSources sources,
              kubernetes::limit_sources(home_folder(), options.credential_file));
  kubernetes::FleetCheck fleet(std::move(sources));
  rules.ask = [&](const gate::JobRequest& request) { return fleet.check(request); };
  rules.foresee = [&](const gate::JobRequest& request) { return fleet.foresee(request); };
  rules.ready = [&] { return fleet.ready(); };
  if (const auto api = api_access_of(options.api)) rules.fetch = kubernetes::object_fetcher(*api);
  rules.language = session.language();
  rules.observe = options.observe;
  DAYMARK_TRY(const net::HttpServerOptions how,
              kubernetes::webhook_server_options(options.listen, options.tls));
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen(how, kubernetes::webhook_handler(std::move(rules))));
  const net::StopSignals signals([&] { server.stop(); });
  const std::jthread refresher = start_refreshing(fleet);
  session.log("serving admission reviews at " + server.url() + "/admit");
  server.run();
  return Exit::success;
}

Outcome<Exit> run_kueue_check(const KueueCommand& options, const Session& session) {
  DAYMARK_TRY(const kubernetes::ApiAccess api, api_access_of(options.api));
  DAYMARK_TRY(kubernetes::WebhookSettings settings, settings_in(options.settings));
  kubernetes::KueueOptions how;
  how.check = options.check;
  how.names = kubernetes::AcceleratorNames(std::move(settings.names));
  how.exempt = std::move(settings.exempt);
  how.language = session.language();
  how.observe = options.observe;
  how.gpus_per_node = settings.gpus_per_node;
  DAYMARK_TRY(kubernetes::LimitSources sources,
              kubernetes::limit_sources(home_folder(), options.credential_file));
  kubernetes::FleetCheck fleet(std::move(sources));
  how.ask = [&](const gate::JobRequest& request) { return fleet.check(request); };
  std::stop_source ending;
  const net::StopSignals signals([&] { ending.request_stop(); });
  const std::unique_ptr<Clock> clock = session.clock();
  kubernetes::KueueController controller(
      std::move(how), kubernetes::cluster_calls(api, ending.get_token()), *clock);
  const std::jthread refresher = start_refreshing(fleet);
  session.log("handling the admission check " + options.check + " at " + api.url);
  kubernetes::run_kueue(controller, ending.get_token());
  return Exit::success;
}

void add_kubernetes_options(CLI::App& command, KubernetesOptions& options) {
  kubernetes::ApiAccess& api = options.api;
  command.add_option("--settings", options.settings,
                     "JSON file that lists additional GPU resource names and exempt namespaces");
  command.add_option(
      "--credential", options.credential_file,
      "Credential for reading the fleet's limits from the authority (default: this machine's)");
  command.add_option(
      "--api-server", api.url,
      "URL of the Kubernetes API server, as https://HOST:PORT (default: the in-cluster address)");
  command.add_option("--token-file", api.token_file, "File that contains a service account token");
  command.add_option("--api-ca", api.ca_file, "CA certificate of the API server");
}

}  // namespace

void define_gate_kueue(CLI::App& command, Session& session) {
  auto options = std::make_shared<KueueCommand>();
  add_with_default(command, "--admission-check", options->check, "Name of the AdmissionCheck");
  command.add_flag("--observe", options->observe,
                   "Mark every workload as ready, and only report what would be refused");
  add_kubernetes_options(command, *options);
  command.footer("Example: daymark gate kueue");
  session.on_run(command, [options, &session] { return run_kueue_check(*options, session); });
}

void define_gate_webhook(CLI::App& command, Session& session) {
  auto options = std::make_shared<WebhookOptions>();
  add_with_default(command, "--listen", options->listen, "Address to listen on, as HOST:PORT");
  command.add_option("--tls-cert", options->tls.certificate_file,
                     "Certificate chain (PEM). A renewed certificate is loaded automatically");
  command.add_option("--tls-key", options->tls.key_file,
                     "Private key for the certificate (PEM, mode 0600)");
  command.add_flag("--observe", options->observe,
                   "Admit every workload, and only warn about what would be refused");
  add_kubernetes_options(command, *options);
  command
      .add_option(
          "--self-signed", options->self_signed,
          "Create a self-signed tls.crt and tls.key in DIR for the DNS name NAME, then exit")
      ->type_size(2)
      ->expected(1)
      ->type_name("DIR NAME");
  command.footer(
      "Examples:\n"
      "  daymark gate webhook --self-signed . daymark-gate.daymark.svc\n"
      "  daymark gate webhook --listen 0.0.0.0:8443 --tls-cert tls.crt --tls-key tls.key");
  session.on_run(command, [options, &session] { return serve_webhook(*options, session); });
}

}  // namespace daymark::cli
