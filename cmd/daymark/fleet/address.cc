// daymark fleet address|rotate-tls|pin: changes the authority's address, replaces its TLS key, and
// prints the pin of a certificate.
#include "daymark/node/installation/address.h"

#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include "up/up.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/net/tls.h"
#include "daymark/node/installation/certificate.h"

namespace daymark::cli {

namespace {

Outcome<Exit> rotate_tls(const std::string& chosen_directory, const Session& session) {
  const installation::Directory directory(home_folder(chosen_directory));
  DAYMARK_TRY(const installation::Settings settings,
              installation::rotate_tls_key(directory, session.clock()->now(), session.language()));
  DAYMARK_TRY(const bool running, installation::apply_address(directory, sleep_for));
  session.print({{"tls_pin", settings.tls_pin}, {"running", running}},
                up_phrase::key_rotated.format(session.language(), settings.tls_pin));
  return Exit::success;
}

Outcome<Exit> set_authority_address(const std::string& chosen_directory,
                                    installation::AddressRequest request, const Session& session) {
  const Language language = session.language();
  if (request.address.empty() && request.advertise.empty() && request.tls_ca.empty())
    return refuse(errc::usage_wrong, {}, "Specify an address, --advertise or --tls-ca.");
  request.language = language;
  const installation::Directory directory(home_folder(chosen_directory));
  DAYMARK_TRY(const installation::AddressChange change,
              installation::change_address(directory, request));
  DAYMARK_TRY(const bool running, installation::apply_address(directory, sleep_for));
  std::string command = "daymark fleet address " + change.url;
  if (!change.tls_pin.empty()) command += " --tls-pin " + change.tls_pin;
  if (change.verification == installation::Verification::system) command += " --tls-ca system";
  if (change.verification == installation::Verification::ca_file) command += " --tls-ca CA";
  std::string text = up_phrase::address_set.format(language, change.url);
  if (change.unconfirmed) {
    text +=
        up_phrase::address_unconfirmed.format(language, describe(*change.unconfirmed, language));
  }
  if (change.is_authority) {
    if (!running) text += up_phrase::address_needs_start.format(language);
    text += up_phrase::address_for_others.format(language, command);
  }
  session.print({{"authority", change.url},
                 {"tls_pin", change.tls_pin},
                 {"command", command},
                 {"changed", change.changed},
                 {"running", running}},
                text);
  return Exit::success;
}

Outcome<Exit> print_pin(const std::string& file, const Session& session) {
  DAYMARK_TRY(const std::string pem, read_text(file, 1UL << 20));
  const Outcome<Digest> pin = net::certificate_pin(pem);
  if (!pin) return refuse(pin.error().error.code, file);
  session.print({{"pin", to_hex(*pin)}}, to_hex(*pin));
  return Exit::success;
}

}  // namespace

void define_fleet_address(CLI::App& command, Session& session) {
  auto directory = std::make_shared<std::string>();
  auto request = std::make_shared<installation::AddressRequest>();
  command.add_option("address", request->address,
                     "On the authority's machine, HOST:PORT to listen on; the next four ports are "
                     "also used. On any other machine, the authority's new URL");
  command.add_option(
      "--advertise", request->advertise,
      "On the authority's machine, HOST, HOST:PORT or URL at which the others reach it, or off");
  command.add_option("--tls-pin", request->tls_pin,
                     "On other machines, the authority's TLS pin, or several separated by commas "
                     "(default: keep the present trust)");
  command.add_option(
      "--tls-ca", request->tls_ca,
      "File of CA certificates, or system, to verify the authority with in place of its pin. On "
      "the authority's machine, this goes into new join tokens, and off returns to the pin");
  add_installation_option(command, *directory);
  command.footer("Example: daymark fleet address 192.0.2.7:7100");
  session.on_run(command, [directory, request, &session] {
    return localised_outcome(session.language(),
                             set_authority_address(*directory, *request, session));
  });
}

void define_fleet_rotate_tls(CLI::App& command, Session& session) {
  auto directory = std::make_shared<std::string>();
  add_installation_option(command, *directory);
  command.footer("Example: daymark fleet rotate-tls");
  session.on_run(command, [directory, &session] {
    return localised_outcome(session.language(), rotate_tls(*directory, session));
  });
}

void define_fleet_pin(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  add_required(command, "certificate", *file, "Certificate file (PEM)");
  command.footer("Example: daymark fleet pin tls.pem");
  session.on_run(command, [file, &session] { return print_pin(*file, session); });
}

}  // namespace daymark::cli
