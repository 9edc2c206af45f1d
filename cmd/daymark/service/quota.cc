// daymark service quota and daymark allocation use: run the cluster quota service, and select one
// for this machine.
#include <filesystem>

#include "common/commands.h"
#include "common/home.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/gate/cluster/quota_server.h"
#include "daymark/gate/cluster/quota_settings.h"

namespace daymark::cli {

namespace {

std::string absolute(const std::string& path) {
  std::error_code none;
  return std::filesystem::absolute(path, none).lexically_normal().string();
}

Outcome<Exit> serve_quota(cluster::QuotaServerOptions options, const Session& session) {
  options.folder = options.folder.empty() ? cluster::default_service_directory(home_folder())
                                          : absolute(options.folder);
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

Outcome<Exit> use_quota_service(cluster::QuotaSettings settings, const Session& session) {
  if (settings.address == "none") {
    DAYMARK_CHECK(cluster::clear_quota_settings(home_folder()));
    session.print({{"register", nullptr}},
                  "the gates on this machine now use no cluster quota service");
    return Exit::success;
  }
  DAYMARK_TRY(settings, cluster::select_quota_service(home_folder(), settings));
  session.print(
      {{"register", settings.address}},
      "the gates on this machine now use the cluster quota service at " + settings.address);
  return Exit::success;
}

}  // namespace

void define_service_quota(CLI::App& command, Session& session) {
  auto options = std::make_shared<cluster::QuotaServerOptions>();
  command.add_option(
      "--data-dir", options->folder,
      "Directory for the service's data (default: pods in the installation directory)");
  command.add_option("--socket", options->socket,
                     "Path of the socket for local clients (default: DIR/socket)");
  CLI::Option* port = command.add_option("--port", options->port, "HTTP port for other hosts");
  command.add_option("--address", options->address, "Address to listen on")
      ->capture_default_str()
      ->needs(port);
  CLI::Option* certificate =
      command.add_option("--tls-cert", options->tls.certificate_file,
                         "Certificate chain (PEM). Hosts must then use HTTPS");
  CLI::Option* key = command.add_option("--tls-key", options->tls.key_file,
                                        "Private key for the certificate (PEM, mode 0600)");
  certificate->needs(key)->needs(port);
  key->needs(certificate);
  command
      .add_flag("--allow-public", options->allow_public,
                "Allow listening on addresses other than loopback")
      ->needs(port);
  command
      .add_flag("--insecure-cleartext", options->insecure_cleartext,
                "Allow non-loopback connections without TLS. Anyone on the network path can read "
                "the credentials")
      ->needs(port);
  command.footer(
      "Example: daymark service quota\n"
      "Then run `daymark allocation use SOCKET-OR-URL` on each host, so that its gates query the "
      "service.");
  session.on_run(command, [options, &session] { return serve_quota(*options, session); });
}

void define_allocation_use(CLI::App& command, Session& session) {
  auto settings = std::make_shared<cluster::QuotaSettings>();
  command
      .add_option("register", settings->address,
                  "Socket path or URL of the quota service, or 'none'")
      ->required();
  command.add_option("--credential", settings->credential_file,
                     "Credential file that the quota service created for hosts (mode 0600)");
  command.add_option("--tls-ca", settings->trust.ca_file,
                     "File of CA certificates to trust for HTTPS");
  command.add_option(
      "--tls-pin", settings->trust.pin,
      "SHA-256 of the server's public key for HTTPS, as printed by `daymark fleet pin`");
  command.add_flag("--insecure-cleartext", settings->insecure_cleartext,
                   "Allow sending the credential to another machine without TLS");
  command.footer("Example: daymark allocation use https://head:7443 --credential node7.credential");
  session.on_run(command, [settings, &session] { return use_quota_service(*settings, session); });
}

}  // namespace daymark::cli
