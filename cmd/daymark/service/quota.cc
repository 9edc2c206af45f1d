// daymark service quota: runs the cluster quota service.
#include <filesystem>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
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
  CLI::Option* listen = add_listen_options(command, options->address, options->port);
  listen->default_str("")->description(
      "IP address and port on which to serve other hosts (default: serve only the socket)");
  add_allow_public_option(command, options->allow_public);
  add_tls_server_options(command, options->tls.certificate_file, options->tls.key_file,
                         options->insecure_cleartext);
  for (const char* name : {"--address", "--allow-public", "--tls-cert", "--insecure-cleartext"})
    command.get_option(name)->needs(listen);
  command.footer(
      "Example: daymark service quota\n"
      "Then run `daymark allocation use SOCKET-OR-URL` on each host, so that its gates query the "
      "service.");
  session.on_run(command, [options, &session] { return serve_quota(*options, session); });
}

}  // namespace daymark::cli
