// Creates, renews and replaces the TLS key and the certificate of an installation's authority.
#pragma once

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// Makes law/tls.pem fit law/tls.key, and sets the pin in `settings`, which the caller saves. An
/// authority gets a key when it first leaves loopback. A certificate that Daymark made is renewed a
/// year before it expires, and any other is left alone. `now` is the protocol's time, and the
/// certificate is valid by the system clock too. Errors: errc::net_tls_identity with the file that
/// is wrong, those of reading and writing the two files.
[[nodiscard]] Outcome<void> refresh_certificate(const Directory& directory, Settings& settings,
                                                UnixMillis now);

/// The same after a change of address, which puts the new names into a certificate that Daymark
/// made.
[[nodiscard]] Outcome<void> readdress_certificate(const Directory& directory, Settings& settings,
                                                  UnixMillis now);

/// Replaces the key and the certificate, and saves the settings with the new pin. Errors:
/// errc::usage_wrong if this machine has no TLS key, or a certificate from a CA; those of
/// read_settings and refresh_certificate.
[[nodiscard]] Outcome<Settings> rotate_tls_key(const Directory& directory, UnixMillis now,
                                               Language language);

}  // namespace daymark::installation
