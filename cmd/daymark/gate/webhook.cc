// daymark gate webhook, gate kueue: what a Kubernetes cluster may take in.
#include "daymark/gate/kubernetes/webhook.h"

#include <cstdlib>
#include <filesystem>

#include "gate/ask.h"
#include "gate/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/base64.h"
#include "daymark/base/encode.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/kueue_controller.h"
#include "daymark/gate/kubernetes/observe_only_check.h"
#include "daymark/gate/kubernetes/webhook_settings.h"
#include "daymark/net/endpoint.h"
#include "daymark/net/http_client.h"
#include "daymark/net/signals.h"
#include "daymark/net/tls_identity.h"

namespace daymark::cli {

namespace {

struct WebhookOptions {
  std::string listen = "127.0.0.1:8443";
  net::TlsIdentity tls;
  std::string settings;
  std::vector<std::string> made;  ///< The directory and DNS name given to --self-signed.
  kubernetes::ApiAccess cluster;
};

struct KueueCommand {
  std::string check = "daymark";
  std::string settings;
  kubernetes::ApiAccess cluster;
};

Outcome<kubernetes::WebhookSettings> settings_in(const std::string& file) {
  constexpr std::size_t settings_size_max = std::size_t{1} << 20U;
  if (file.empty()) return kubernetes::WebhookSettings();
  DAYMARK_TRY(const std::string text, read_text(file, settings_size_max));
  return kubernetes::parse_webhook_settings(text, file);
}

/// Warnings need chips of this machine; refusals may come from elsewhere.
gate::JobCheck home_foresight() {
  Outcome<std::vector<gate::LocalGovernor>> chips = home_chips();
  if (!chips) return {};
  return [chips = *std::move(chips)](const gate::JobRequest& question) {
    return kubernetes::foresee_chips(question, chips);
  };
}

/// As every pod finds the API server, where nothing else was said.
Outcome<kubernetes::ApiAccess> cluster_of(kubernetes::ApiAccess access) {
  const std::string folder = kubernetes::service_account_folder;
  if (!access.url.empty()) return access;
  // NOLINTBEGIN(concurrency-mt-unsafe): nobody sets them
  const char* const host = std::getenv("KUBERNETES_SERVICE_HOST");
  const char* const port = std::getenv("KUBERNETES_SERVICE_PORT");
  // NOLINTEND(concurrency-mt-unsafe)
  if (host == nullptr || port == nullptr) {
    return refuse(errc::admission_cluster, "KUBERNETES_SERVICE_HOST",
                  "outside a Kubernetes pod, specify --api-server, --token-file and --ca-file");
  }
  const bool ipv6 = std::string_view(host).find(':') != std::string_view::npos;
  access.url = fmt::format("https://{}{}{}:{}", ipv6 ? "[" : "", host, ipv6 ? "]" : "", port);
  if (access.token_file.empty()) access.token_file = folder + "/token";
  if (access.ca_file.empty()) access.ca_file = folder + "/ca.crt";
  return access;
}

/// Outside a cluster there is nobody to fetch from, unless somebody named it.
decltype(kubernetes::ReviewRules::fetch) cluster_fetch(const kubernetes::ApiAccess& named) {
  Outcome<kubernetes::ApiAccess> access = cluster_of(named);
  if (!access) return {};
  access->patience = seconds(3);  // Who asks waits for five.
  return [calls = kubernetes::cluster_calls(*access, {}),
          url = access->url](const std::string& path) -> Outcome<std::string> {
    DAYMARK_TRY(net::HttpResponse answer, calls.get(path));
    return net::body_of(std::move(answer), url + path);
  };
}

Outcome<Exit> make_identity(const WebhookOptions& options, const Session& session) {
  const std::string& folder = options.made.front();
  const std::string certificate = folder + "/tls.crt";
  const std::string key = folder + "/tls.key";
  // Check first, so that we create either both files or neither.
  if (std::error_code none; std::filesystem::exists(certificate, none))
    return refuse(errc::file_exists, certificate);
  DAYMARK_TRY(const net::MadeCertificate made,
              net::make_certificate(options.made.back(), session.clock()->now()));
  DAYMARK_CHECK(make_folder(folder));
  DAYMARK_CHECK(write_new_file(key, bytes_of(made.key), FileMode::secret));
  DAYMARK_CHECK(write_new_file(certificate, bytes_of(made.certificate)));
  const std::string bundle = to_base64(bytes_of(made.certificate));
  session.print({{"certificate", certificate}, {"key", key}, {"ca_bundle", bundle}},
                fmt::format("wrote {} and {} for {}\ncaBundle: {}", certificate, key,
                            options.made.back(), bundle));
  return Exit::success;
}

Outcome<net::HttpServerOptions> listening_at(const WebhookOptions& options) {
  DAYMARK_TRY(const net::Endpoint endpoint, about(net::parse_endpoint(options.listen), "--listen"));
  net::HttpServerOptions out;
  out.address = options.listen.substr(0, options.listen.rfind(':'));
  if (endpoint.ipv6) out.address = out.address.substr(1, out.address.size() - 2);
  out.port = endpoint.port;
  out.allow_public = true;  // The user chose the address explicitly.
  out.tls = options.tls;
  out.body_max = kubernetes::review_size_max;
  out.threads = 4;
  // The API server keeps idle connections for 90 s (util/net/http.go in apimachinery). If we closed
  // them first, a review could be lost.
  out.request_timeout = seconds(100);
  out.connections_max = 2048;
  return out;
}

Outcome<Exit> serve_webhook(const WebhookOptions& options, const Session& session) {
  if (!options.made.empty()) return make_identity(options, session);
  if (options.tls.certificate_file.empty() || options.tls.key_file.empty()) {
    return refuse(errc::usage_wrong, "gate webhook",
                  "The Kubernetes API server requires TLS. Specify --tls-certificate and "
                  "--tls-key. You can create both files with --self-signed.");
  }
  DAYMARK_TRY(kubernetes::WebhookSettings settings, settings_in(options.settings));
  kubernetes::ReviewRules rules;
  rules.names = kubernetes::AcceleratorNames(std::move(settings.names));
  rules.exempt = std::move(settings.exempt);
  DAYMARK_TRY(rules.ask, home_ask(session));
  rules.foresee = home_foresight();
  rules.fetch = cluster_fetch(options.cluster);
  rules.language = session.language();
  DAYMARK_TRY(const net::HttpServerOptions how, listening_at(options));
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen(how, kubernetes::webhook_handler(std::move(rules))));
  const net::StopSignals signals([&] { server.stop(); });
  session.log("serving admission reviews at " + server.url() + "/admit");
  server.run();
  return Exit::success;
}

Outcome<Exit> answer_kueue(const KueueCommand& options, const Session& session) {
  DAYMARK_TRY(const kubernetes::ApiAccess cluster, cluster_of(options.cluster));
  DAYMARK_TRY(kubernetes::WebhookSettings settings, settings_in(options.settings));
  kubernetes::KueueOptions how;
  how.check = options.check;
  how.names = kubernetes::AcceleratorNames(std::move(settings.names));
  how.exempt = std::move(settings.exempt);
  how.language = session.language();
  DAYMARK_TRY(how.ask, home_ask(session));
  std::stop_source ending;
  const net::StopSignals signals([&] { ending.request_stop(); });
  const std::unique_ptr<Clock> clock = session.clock();
  kubernetes::KueueController controller(
      std::move(how), kubernetes::cluster_calls(cluster, ending.get_token()), *clock);
  session.log("handling the admission check " + options.check + " at " + cluster.url);
  kubernetes::run_kueue(controller, ending.get_token());
  return Exit::success;
}

void add_settings_option(CLI::App& command, std::string& file) {
  command.add_option("--settings", file,
                     "JSON file that lists additional GPU resource names and exempt namespaces");
}

void add_cluster_options(CLI::App& command, kubernetes::ApiAccess& cluster) {
  command.add_option(
      "--api-server", cluster.url,
      "URL of the Kubernetes API server, as https://HOST:PORT (default: the in-cluster address)");
  command.add_option("--token-file", cluster.token_file,
                     "File that contains a service account token");
  command.add_option("--ca-file", cluster.ca_file, "CA certificate of the API server");
}

void add_gate_kueue(CLI::App& family, Session& session) {
  auto options = std::make_shared<KueueCommand>();
  CLI::App* command =
      family.add_subcommand("kueue", "Run a controller for a Kueue admission check");
  command->add_option("--check", options->check, "Name of the AdmissionCheck")
      ->capture_default_str();
  add_settings_option(*command, options->settings);
  add_cluster_options(*command, options->cluster);
  command->footer("Example: daymark gate kueue");
  session.on_run(*command, [options, &session] { return answer_kueue(*options, session); });
}

}  // namespace

void add_gate_webhook(CLI::App& family, Session& session) {
  auto options = std::make_shared<WebhookOptions>();
  CLI::App* command = family.add_subcommand(
      "webhook", "Run a Kubernetes admission webhook that checks GPU workloads");
  command->add_option("--listen", options->listen, "Address to listen on, as HOST:PORT")
      ->capture_default_str();
  command->add_option("--tls-certificate", options->tls.certificate_file,
                      "Certificate chain (PEM). A renewed certificate is loaded automatically");
  command->add_option("--tls-key", options->tls.key_file,
                      "Private key for the certificate (PEM, mode 0600)");
  add_settings_option(*command, options->settings);
  add_cluster_options(*command, options->cluster);
  command
      ->add_option(
          "--self-signed", options->made,
          "Create a self-signed tls.crt and tls.key in DIR for the DNS name NAME, then exit")
      ->type_size(2)
      ->expected(1)
      ->type_name("DIR NAME");
  command->footer(
      "Examples:\n"
      "  daymark gate webhook --self-signed . daymark-gate.daymark.svc\n"
      "  daymark gate webhook --listen 0.0.0.0:8443 --tls-certificate tls.crt --tls-key tls.key");
  session.on_run(*command, [options, &session] { return serve_webhook(*options, session); });
  add_gate_kueue(family, session);
}

}  // namespace daymark::cli
