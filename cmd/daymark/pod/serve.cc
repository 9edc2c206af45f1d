// daymark pod serve, pod use: the register of a site's pods, and which one this machine asks.
#include <filesystem>

#include "pod/setting.h"
#include "pod/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/gate/cluster/quota_server.h"

namespace daymark::cli {

namespace {

std::string absolute(const std::string& path) {
  std::error_code none;
  return path.empty() ? path : std::filesystem::absolute(path, none).lexically_normal().string();
}

Outcome<Exit> serve_register(cluster::QuotaServerOptions options, const Session& session) {
  options.folder = options.folder.empty() ? home_pod_folder() : absolute(options.folder);
  if (options.socket.empty()) options.socket = options.folder + "/socket";
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_CHECK(
      cluster::serve_pods(options, *clock, [&](const cluster::QuotaServerAddresses& ready) {
        std::string text = "cluster quota service listening at " + ready.socket;
        if (!ready.url.empty())
          text += fmt::format("; other hosts can connect to {} with the credential {}", ready.url,
                              ready.credential);
        session.print({{"socket", ready.socket},
                       {"url", ready.url.empty() ? nlohmann::json() : nlohmann::json(ready.url)},
                       {"credential",
                        ready.url.empty() ? nlohmann::json() : nlohmann::json(ready.credential)}},
                      text);
        (void)std::fflush(stdout);
      }));
  return Exit::success;
}

void add_register(CLI::App& family, Session& session) {
  auto options = std::make_shared<cluster::QuotaServerOptions>();
  CLI::App* command =
      family.add_subcommand("serve", "Run the cluster quota service on a site's head node");
  command->add_option(
      "--dir", options->folder,
      "Directory for the service's data (default: pods in the installation directory)");
  command->add_option("--socket", options->socket,
                      "Path of the socket for local clients (default: DIR/socket)");
  CLI::Option* port = command->add_option("--port", options->port, "HTTP port for other hosts");
  command->add_option("--address", options->address, "Address to listen on")
      ->capture_default_str()
      ->needs(port);
  CLI::Option* certificate =
      command->add_option("--tls-cert", options->tls.certificate_file,
                          "Certificate chain (PEM). Hosts must then use HTTPS");
  CLI::Option* key = command->add_option("--tls-key", options->tls.key_file,
                                         "Private key for the certificate (PEM, mode 0600)");
  certificate->needs(key)->needs(port);
  key->needs(certificate);
  command
      ->add_flag("--allow-public", options->allow_public,
                 "Allow listening on addresses other than loopback")
      ->needs(port);
  command
      ->add_flag("--insecure-cleartext", options->insecure_cleartext,
                 "Allow non-loopback connections without TLS. Anyone on the network path can read "
                 "the credentials")
      ->needs(port);
  command->footer(
      "Example: daymark pod serve\n"
      "Then run `daymark pod use SOCKET-OR-URL` on each host, so that its gates query the "
      "service.");
  session.on_run(*command, [options, &session] { return serve_register(*options, session); });
}

/// The service is queried first, so that a wrong address is noticed now and not by the next job.
Outcome<Exit> use_register(PodSetting setting, const Session& session) {
  if (setting.at == "none") {
    DAYMARK_CHECK(write_pod_setting({}));
    session.print({{"register", nullptr}},
                  "the gates on this machine now use no cluster quota service");
    return Exit::success;
  }
  const bool is_path = !setting.at.starts_with("http://") && !setting.at.starts_with("https://");
  if (is_path) setting.at = absolute(setting.at);
  setting.credential_file = absolute(setting.credential_file);
  setting.trust.ca_file = absolute(setting.trust.ca_file);
  DAYMARK_TRY(const cluster::QuotaClient pods, pod_client_of(setting));
  DAYMARK_TRY([[maybe_unused]] const auto list, pods.list());
  DAYMARK_CHECK(write_pod_setting(setting));
  session.print({{"register", setting.at}},
                "the gates on this machine now use the cluster quota service at " + setting.at);
  return Exit::success;
}

void add_use_register(CLI::App& family, Session& session) {
  auto setting = std::make_shared<PodSetting>();
  CLI::App* command =
      family.add_subcommand("use", "Set the cluster quota service that this machine's gates query");
  command->add_option("register", setting->at, "Socket path or URL of the quota service, or 'none'")
      ->required();
  command->add_option("--credential", setting->credential_file,
                      "Credential file that the quota service created for hosts (mode 0600)");
  command->add_option("--tls-ca", setting->trust.ca_file,
                      "File of CA certificates to trust for HTTPS");
  command->add_option(
      "--tls-pin", setting->trust.pin,
      "SHA-256 of the server's public key for HTTPS, as printed by `daymark authority pin`");
  command->add_flag("--insecure-cleartext", setting->insecure_cleartext,
                    "Allow sending the credential to another machine without TLS");
  command->footer("Example: daymark pod use https://head:7443 --credential node7.credential");
  session.on_run(*command, [setting, &session] { return use_register(*setting, session); });
}

}  // namespace

void add_pod_serve(CLI::App& family, Session& session) {
  add_register(family, session);
  add_use_register(family, session);
}

}  // namespace daymark::cli
