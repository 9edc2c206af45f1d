#include "common/options.h"

namespace daymark::cli {

CLI::Option* add_installation_option(CLI::App& command, std::string& directory) {
  return command.add_option("--dir", directory,
                            "Installation directory (default: $DAYMARK_HOME, or ~/.daymark)");
}

CLI::Option* add_catalog_option(CLI::App& command, std::string& directory) {
  return command.add_option("--catalog", directory, "Directory with the catalogue's CSV files");
}

CLI::Option* add_svg_option(CLI::App& command, std::string& file, const std::string& picture) {
  return command.add_option("--svg", file, "Also write " + picture + " to this SVG file")
      ->type_name("FILE");
}

CLI::Option* add_seed_option(CLI::App& command, std::uint64_t& seed) {
  return add_with_default(command, "--seed", seed,
                          "Random seed; the same seed gives the same results");
}

CLI::Option* add_listen_options(CLI::App& command, std::string& address,
                                const std::function<void(std::uint16_t)>& set_port) {
  command.add_option("--address", address)->group("");
  const auto read = [&address, set_port](const CLI::results_t& values) {
    const std::string& text = values.back();
    const std::size_t colon = text.rfind(':');
    std::uint16_t port = 0;
    if (colon == 0 || !CLI::detail::lexical_cast(text.substr(colon + 1), port)) return false;
    set_port(port);
    if (colon == std::string::npos) return true;
    const bool is_ipv6 = text.starts_with('[') && text[colon - 1] == ']';
    address = is_ipv6 ? text.substr(1, colon - 2) : text.substr(0, colon);
    return is_ipv6 || !address.contains(':');
  };
  return command
      .add_option("--listen", read, "IP address and port to listen on. The port 0 picks a free one")
      ->type_name("[HOST:]PORT");
}

CLI::Option* add_allow_public_option(CLI::App& command, bool& is_allowed) {
  return command.add_flag("--allow-public", is_allowed,
                          "Allow listening on addresses other than loopback");
}

void add_tls_server_options(CLI::App& command, std::string& certificate_file, std::string& key_file,
                            bool& allows_cleartext) {
  CLI::Option* const certificate = command.add_option(
      "--tls-cert", certificate_file, "Certificate chain (PEM). Clients must then use HTTPS");
  CLI::Option* const key =
      command.add_option("--tls-key", key_file, "Private key for the certificate (PEM, mode 0600)");
  certificate->needs(key);
  key->needs(certificate);
  command.add_flag("--insecure-cleartext", allows_cleartext,
                   "Allow non-loopback connections without TLS. Anyone on the network path can "
                   "read the credentials");
}

}  // namespace daymark::cli
