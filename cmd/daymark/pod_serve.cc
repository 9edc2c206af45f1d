#include "pod_serve.h"

#include <filesystem>

#include "pod_setting.h"
#include <fmt/format.h>

#include "daymark/admission/pod_server.h"
#include "daymark/base/errors.h"

namespace daymark::cli {

namespace {

std::string absolute(const std::string& path) {
  std::error_code none;
  return path.empty() ? path : std::filesystem::absolute(path, none).lexically_normal().string();
}

Outcome<Exit> serve_register(admission::PodServerOptions options, const Session& session) {
  options.folder = options.folder.empty() ? home_pod_folder() : absolute(options.folder);
  if (options.socket.empty()) options.socket = options.folder + "/socket";
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_CHECK(admission::serve_pods(options, *clock, [&](const admission::PodServerReady& ready) {
    std::string text = "register of pods at " + ready.socket;
    if (!ready.url.empty())
      text += fmt::format(", for other hosts at {} by {}", ready.url, ready.credential);
    session.print(
        {{"socket", ready.socket},
         {"url", ready.url.empty() ? nlohmann::json() : nlohmann::json(ready.url)},
         {"credential", ready.url.empty() ? nlohmann::json() : nlohmann::json(ready.credential)}},
        text);
    (void)std::fflush(stdout);
  }));
  return Exit::success;
}

void add_register(CLI::App& family, Session& session) {
  auto options = std::make_shared<admission::PodServerOptions>();
  CLI::App* command =
      family.add_subcommand("serve", "Keep the register of a site's pods, on its head node");
  command->add_option("--dir", options->folder,
                      "Its folder (default: pods in the folder of `daymark up`)");
  command->add_option("--socket", options->socket, "For this machine (default: DIR/socket)");
  CLI::Option* port = command->add_option("--port", options->port, "For other hosts, by HTTP");
  command->add_option("--address", options->address, "Address")->capture_default_str()->needs(port);
  CLI::Option* certificate = command->add_option("--tls-cert", options->tls.certificate_file,
                                                 "Certificate chain (PEM); hosts use https");
  CLI::Option* key =
      command->add_option("--tls-key", options->tls.key_file, "Its key (PEM, mode 0600)");
  certificate->needs(key)->needs(port);
  key->needs(certificate);
  command->add_flag("--allow-public", options->allow_public, "Listen beyond loopback")->needs(port);
  command
      ->add_flag("--insecure-cleartext", options->insecure_cleartext,
                 "Beyond loopback without TLS: whoever is on the path reads credentials")
      ->needs(port);
  command->footer(
      "Example: daymark pod serve\nThen, on each host: daymark pod use SOCKET-OR-URL, so that its "
      "gates ask it");
  session.on_run(*command, [options, &session] { return serve_register(*options, session); });
}

/// A register that does not answer would refuse the next job: it is asked first.
Outcome<Exit> use_register(PodSetting setting, const Session& session) {
  if (setting.at == "none") {
    DAYMARK_CHECK(write_pod_setting({}));
    session.print({{"register", nullptr}}, "the gates of this machine ask no register of pods");
    return Exit::success;
  }
  const bool is_path = !setting.at.starts_with("http://") && !setting.at.starts_with("https://");
  if (is_path) setting.at = absolute(setting.at);
  setting.credential_file = absolute(setting.credential_file);
  setting.trust.ca_file = absolute(setting.trust.ca_file);
  DAYMARK_TRY(const admission::PodClient pods, pod_client_of(setting));
  DAYMARK_TRY([[maybe_unused]] const auto list, pods.list());
  DAYMARK_CHECK(write_pod_setting(setting));
  session.print({{"register", setting.at}},
                "the gates of this machine ask the register of pods at " + setting.at);
  return Exit::success;
}

void add_use_register(CLI::App& family, Session& session) {
  auto setting = std::make_shared<PodSetting>();
  CLI::App* command =
      family.add_subcommand("use", "Name the register that the gates of this machine ask");
  command->add_option("register", setting->at, "Its socket, its URL, or none")->required();
  command->add_option("--credential", setting->credential_file,
                      "File of the credential that it made for hosts (mode 0600)");
  command->add_option("--tls-ca", setting->trust.ca_file,
                      "For https: file of the certificate authorities that may certify it");
  command->add_option("--tls-pin", setting->trust.pin,
                      "For https: SHA-256 of its public key (daymark authority pin)");
  command->add_flag("--insecure-cleartext", setting->insecure_cleartext,
                    "Send the credential beyond this machine without TLS");
  command->footer("Example: daymark pod use https://head:7443 --credential node7.credential");
  session.on_run(*command, [setting, &session] { return use_register(*setting, session); });
}

}  // namespace

void add_pod_serve(CLI::App& family, Session& session) {
  add_register(family, session);
  add_use_register(family, session);
}

}  // namespace daymark::cli
