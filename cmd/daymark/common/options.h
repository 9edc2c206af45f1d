// The options that commands in several directories share. Each has one name and one meaning.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include <CLI/CLI.hpp>

namespace daymark::cli {

/// An option that shows the variable's present value as its default.
template <class Value>
CLI::Option* add_with_default(CLI::App& command, const std::string& name, Value& value,
                              const std::string& description) {
  return command.add_option(name, value, description)->capture_default_str();
}

template <class Value>
CLI::Option* add_required(CLI::App& command, const std::string& name, Value& value,
                          const std::string& description) {
  return command.add_option(name, value, description)->required();
}

/// An option that takes one value each time it is given, so that an argument may follow it.
template <class Values>
CLI::Option* add_repeatable(CLI::App& command, const std::string& name, Values& values,
                            const std::string& description) {
  return command.add_option(name, values, description)->allow_extra_args(false);
}

/// --dir always names the installation. A service's own state is in --data-dir.
CLI::Option* add_installation_option(CLI::App& command, std::string& directory);

/// --catalog
CLI::Option* add_catalog_option(CLI::App& command, std::string& directory);

/// --svg, where `picture` is a phrase such as "a map".
CLI::Option* add_svg_option(CLI::App& command, std::string& file,
                            const std::string& picture = "a chart of the result");

/// --seed
CLI::Option* add_seed_option(CLI::App& command, std::uint64_t& seed);

/// Adds --listen [HOST:]PORT, and the released --address, which is hidden. `address` holds the
/// default. Returns --listen.
CLI::Option* add_listen_options(CLI::App& command, std::string& address,
                                const std::function<void(std::uint16_t)>& set_port);

inline CLI::Option* add_listen_options(CLI::App& command, std::string& address,
                                       std::uint16_t& port) {
  return add_listen_options(command, address, [&port](std::uint16_t given) { port = given; })
      ->default_str(address + ":" + std::to_string(port));
}

/// --allow-public
CLI::Option* add_allow_public_option(CLI::App& command, bool& is_allowed);

/// Adds --tls-cert and --tls-key, which need each other, and a server's --insecure-cleartext.
void add_tls_server_options(CLI::App& command, std::string& certificate_file, std::string& key_file,
                            bool& allows_cleartext);

}  // namespace daymark::cli
