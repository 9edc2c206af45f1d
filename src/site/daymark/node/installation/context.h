// client/context.json holds an installation's addresses and file names, so that users don't have to
// pass them to every command.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::authority {
class AuthorityClient;
}  // namespace daymark::authority

namespace daymark::installation {

struct ContextChip {
  std::string name;
  std::string id;           ///< The chip ID, as 32 hexadecimal digits.
  std::string governor;     ///< The path of its socket.
  bool pending = false;     ///< True if its enrolment awaits the parties' signatures. Not stored.
  std::string serial = {};  // NOLINT(readability-redundant-member-init)
};

struct Context {
  std::string authority;  ///< URL
  std::string credential;
  std::string charter;      ///< The path of the charter file.
  std::string fingerprint;  ///< The charter's fingerprint.
  bool trial = false;       ///< True for a trial charter (docs/spec/charter.md).
  std::vector<ContextChip> chips;
  /// The authority's TLS pins, or empty if it is not verified by them.
  std::string tls_pin = {};  // NOLINT(readability-redundant-member-init)
  /// The path of the CA certificates. Without it or a pin, HTTPS uses the system's.
  std::string tls_ca = {};
  std::string key = {};         ///< The path or PKCS#11 URI of the key with which a party logs in.
  std::string advertised = {};  ///< Settings::advertised, as the running services use it.
  std::string directory = {};   ///< Where it was read from. Not stored.
};

[[nodiscard]] std::string print_context(const Context& context);
/// Errors: errc::json_malformed.
[[nodiscard]] Result<Context> parse_context(std::string_view json);

/// Returns the GPUs that match a name, "HOST/NAME" with this machine's host name, a serial number,
/// a chip ID, or at least four leading digits of an ID. An ambiguous text returns several.
[[nodiscard]] std::vector<ContextChip> chips_named(const Context& context, std::string_view text);

/// The name under which this machine's GPUs are known: $DAYMARK_HOST_NAME or else the system's host
/// name, cut to 63 characters, with hyphens in place of characters that the authority refuses.
[[nodiscard]] std::string host_name();

/// Tells the authority this machine's name and the names of its GPUs. `server` must have the
/// agent's credential. Returns false if the authority does not know one of the GPUs yet, so that
/// the call must be repeated. Errors: those of the client.
/// `gate_opening` is empty, or a result of authority::print_gate_opening to report with the names.
[[nodiscard]] Outcome<bool> report_names(const authority::AuthorityClient& server,
                                         std::span<const ContextChip> chips,
                                         std::string_view gate_opening = {});

}  // namespace daymark::installation
