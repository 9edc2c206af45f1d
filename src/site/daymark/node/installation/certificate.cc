#include "daymark/node/installation/certificate.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/time.h"
#include "daymark/net/certificates.h"
#include "daymark/net/errors.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/phrases_internal.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

constexpr Millis own_certificate_lead = days(365);

/// Returns nothing if the file does not exist.
Outcome<std::optional<net::CertificateFacts>> present_certificate(const Directory& directory) {
  const std::string file = directory.certificate();
  if (!path_exists(file)) return std::nullopt;
  DAYMARK_TRY(const std::string text, read_text(file, state_file_size_max));
  const Outcome<net::CertificateFacts> facts = net::inspect_certificate(text);
  if (!facts) return refuse(errc::net_tls_identity, file, "it contains no certificate in PEM");
  return *facts;
}

std::vector<std::string> names_of_authority(const Settings& settings) {
  std::vector<std::string> out;
  for (const std::string& text : {settings.public_url(), settings.url()}) {
    const Result<net::Url> url = net::parse_url(text);
    if (url && std::ranges::count(out, url->host) == 0) out.push_back(url->host);
  }
  return out;
}

Outcome<void> write_new_tls_key(const Directory& directory) {
  DAYMARK_TRY(const std::string key, net::make_tls_key());
  return write_text(directory.certificate_key(), key, FileMode::secret);
}

Outcome<void> fit_certificate(const Directory& directory, Settings& settings, UnixMillis now,
                              bool has_moved) {
  if (settings.joined || (settings.tls_pin.empty() && settings.listens_on_loopback())) return {};
  const std::string key_file = directory.certificate_key();
  if (std::error_code none; settings.tls_pin.empty() && !std::filesystem::exists(key_file, none))
    DAYMARK_CHECK(write_new_tls_key(directory));
  DAYMARK_TRY(const std::string key, read_text(key_file, state_file_size_max));
  const Outcome<Digest> pin = net::pin_of_key(key);
  if (!pin) return refuse(errc::net_tls_identity, key_file, "it contains no private key in PEM");
  DAYMARK_TRY(const auto present, present_certificate(directory));
  const bool is_foreign = present && !present->is_own;
  if (is_foreign && present->pin != *pin) {
    return refuse(errc::net_tls_identity, directory.certificate(),
                  "it is not the certificate of " + key_file);
  }
  const UnixMillis real = SystemClock().now();
  const UnixMillis latest = std::max(real, now);
  const bool fits = present && present->pin == *pin && present->end > latest + own_certificate_lead;
  if (!is_foreign && (!fits || has_moved)) {
    DAYMARK_TRY(const std::string certificate,
                net::certify_key(key, names_of_authority(settings), std::min(real, now),
                                 latest + net::certificate_life));
    DAYMARK_CHECK(write_text(directory.certificate(), certificate));
  }
  settings.tls_pin = to_hex(*pin);
  return {};
}

}  // namespace

Outcome<void> refresh_certificate(const Directory& directory, Settings& settings, UnixMillis now) {
  return fit_certificate(directory, settings, now, false);
}

Outcome<void> readdress_certificate(const Directory& directory, Settings& settings,
                                    UnixMillis now) {
  return fit_certificate(directory, settings, now, true);
}

Outcome<Settings> rotate_tls_key(const Directory& directory, UnixMillis now, Language language) {
  DAYMARK_TRY(Settings settings, read_settings(directory));
  if (settings.joined || settings.tls_pin.empty())
    return refuse(errc::usage_wrong, directory.root(), phrase::no_tls_key.format(language));
  DAYMARK_TRY(const auto present, present_certificate(directory));
  if (present && !present->is_own) {
    return refuse(errc::usage_wrong, directory.certificate(),
                  phrase::foreign_certificate.format(language));
  }
  // If this is interrupted after the first step, `daymark up` completes the others.
  DAYMARK_CHECK(write_new_tls_key(directory));
  DAYMARK_CHECK(refresh_certificate(directory, settings, now));
  DAYMARK_CHECK(write_text(directory.settings(), print_settings(settings)));
  return settings;
}

}  // namespace daymark::installation
