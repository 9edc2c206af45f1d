// Replaces dns.cc in a build without ldns (DAYMARK_REDUCED).
#include "daymark/base/errors.h"
#include "daymark/locate/probes/dns.h"

namespace daymark::probes {

Outcome<void> check_dns_support() {
  return refuse(errc::feature_not_built, "ldns");
}

Result<std::string> challenge_in_query(ByteView /*query*/) {
  return fail(errc::feature_not_built);
}

std::string answer_in_reply(ByteView /*reply*/) {
  return {};
}

std::vector<Byte> reply_to(ByteView /*query*/,
                           const std::function<std::string(std::string_view)>& /*answer*/) {
  return {};
}

}  // namespace daymark::probes
