// daymark service quota: runs the cluster quota service.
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

}  // namespace daymark::cli
