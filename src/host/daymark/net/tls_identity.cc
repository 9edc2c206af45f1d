#include "daymark/net/tls_identity.h"

#include "daymark/net/certificates.h"
#include "daymark/net/errors.h"

namespace daymark::net {

Outcome<MadeCertificate> make_certificate(const std::string& host, UnixMillis now) {
  DAYMARK_TRY(std::string key, make_tls_key());
  Outcome<std::string> certificate = certify_key(key, {&host, 1}, now, now + certificate_life);
  if (!certificate) return refuse(errc::net_tls_identity, host);
  return MadeCertificate{*std::move(certificate), std::move(key)};
}

}  // namespace daymark::net
