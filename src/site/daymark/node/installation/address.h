// Changes the address of a fleet's authority, on its own machine and on those that use it.
#pragma once

#include <functional>
#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/tls.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// Sets the address and port from HOST:PORT. A host name is looked up, and also becomes the
/// advertised one. Errors: those of net::resolve_endpoint, errc::usage_wrong for a port that leaves
/// no room for the other services.
[[nodiscard]] Outcome<void> set_listen_address(const std::string& listen, Language language,
                                               Settings& settings);

/// Sets the advertised URL from HOST, HOST:PORT or a URL, or clears it for "off". Errors:
/// errc::usage_wrong.
[[nodiscard]] Outcome<void> set_advertised(const std::string& text, Language language,
                                           Settings& settings);

/// Checks that other machines could use the listening and the advertised address together, and that
/// the advertised name exists. Errors: errc::usage_wrong, those of net::resolve_endpoint.
[[nodiscard]] Outcome<void> check_addresses(const Settings& settings, Language language);

/// Checks, without sending a credential, that the server passes `trust` and knows the charter that
/// this machine trusts. Errors: errc::installation_other, those of AuthorityClient.
[[nodiscard]] Outcome<void> check_same_fleet(const Directory& directory, const std::string& url,
                                             const net::TlsTrust& trust);

/// An empty value keeps the present one.
struct AddressRequest {
  std::string address;  ///< HOST:PORT on the authority's machine, and a URL on any other.
  std::string tls_pin;  ///< Only on other machines.
  Language language = Language::english;
  std::string advertise = {};  ///< Only on the authority's machine.
  std::string tls_ca =
      {};  ///< As for read_ca_option. On the authority's machine, "off" returns to the pin.
};

struct AddressChange {
  std::string url;  ///< With `tls_pin`, how other machines reach the authority.
  std::string tls_pin;
  bool is_authority = false;  ///< True on the authority's own machine.
  bool changed = false;       ///< False if the machine already used this address.
  Verification verification = Verification::pin;
  /// Set if the running authority did not respond at its new advertised URL. A router may not let a
  /// machine reach its own public address, so this is no error.
  std::optional<Failure> unconfirmed = {};
};

/// Saves the new address, and changes nothing after an error. The authority keeps its TLS key, and
/// gets one when it first leaves loopback. The directory may also be a party's, which has only a
/// charter and client/. Errors: errc::installation_none, errc::installation_port,
/// errc::usage_wrong, those of set_listen_address and check_same_fleet.
[[nodiscard]] Outcome<AddressChange> change_address(const Directory& directory,
                                                    const AddressRequest& request);

/// Makes commands use the saved address and trust. A running `daymark up` restarts its services
/// when they change, and this waits for that. Returns whether it is running. Errors:
/// errc::installation_part if it exits instead, errc::installation_slow, errc::file_not_written.
[[nodiscard]] Outcome<bool> apply_address(const Directory& directory,
                                          const std::function<void(Millis)>& sleep);

/// Explains why the port at `offset` cannot be used. `remedy` is the option or command that chooses
/// another address.
[[nodiscard]] Failure port_failure(const Settings& settings, unsigned offset, const char* remedy,
                                   Language language);

/// Checks that the installation's ports are free. A joined machine needs one for each
/// service. Errors: errc::installation_port.
[[nodiscard]] Outcome<void> check_ports(const Settings& settings, const char* remedy,
                                        Language language);

}  // namespace daymark::installation
