#include "daymark/node/installation/production/party_access.h"

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::installation {

Outcome<void> check_party_access(const Directory& out) {
  if (!path_exists(out.settings())) return {};
  return refuse(errc::installation_other, out.root(),
                "this directory contains an installation; choose another one with --out");
}

Outcome<void> write_party_access(const Directory& installation, const Context& context,
                                 const Directory& out) {
  DAYMARK_CHECK(check_party_access(out));
  DAYMARK_CHECK(make_folder(out.client()));
  DAYMARK_CHECK(make_folder(out.law()));
  DAYMARK_TRY(const std::vector<Byte> charter, read_file(installation.charter()));
  DAYMARK_CHECK(write_file(out.charter(), charter));
  if (path_exists(installation.rules())) {
    DAYMARK_TRY(const std::string rules, read_text(installation.rules()));
    DAYMARK_CHECK(write_text(out.rules(), rules));
  }
  DAYMARK_TRY(const Settings settings, read_settings(installation));
  DAYMARK_TRY(const RemoteAccess access, remote_access(installation, settings));
  DAYMARK_CHECK(save_trust(out, access));
  Context own = context;
  own.authority = access.url;
  own.tls_pin = access.tls_pin;
  own.tls_ca = access.tls_ca.empty() ? "" : Directory(".").tls_ca();
  own.advertised.clear();
  own.credential.clear();
  own.charter = Directory(".").charter();
  own.trial = false;
  own.chips.clear();
  return write_text(out.context(), print_context(own));
}

}  // namespace daymark::installation
