#include "common/signers.h"

#include <cstdlib>

#include "common/phrases.h"

#include "daymark/authority/client/inbox_item.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace {

constexpr const char* pin_variable = "DAYMARK_TOKEN_PIN";

std::optional<std::string> pin_in_environment() {
  const char* const pin = std::getenv(pin_variable);  // NOLINT(concurrency-mt-unsafe): one thread
  if (pin == nullptr) return std::nullopt;
  return std::string(pin);
}

}  // namespace

Signers::Signers() : KeyOpener(pin_in_environment()) {}

Failure unknown_key(const std::string& key, const order::Charter& charter, Language language) {
  // A PKCS#11 URI may have the PIN in its query.
  const std::string name = key.starts_with("pkcs11:") ? key.substr(0, key.find('?')) : key;
  return {errc::order_signer_unknown, name,
          common_phrase::key_not_in_charter.format(
              language, charter.revision, client::names_text(charter, ~tlog::MemberSet{0}))};
}

}  // namespace daymark::cli
