// Opens the signing keys that a command line names.
#pragma once

#include <memory>
#include <string>

#include "daymark/base/error_table.h"
#include "daymark/order/charter.h"
#include "daymark/token/key_opener.h"

namespace daymark::cli {

/// The end of the help text of every option that takes a signing key.
inline constexpr const char* signer_help = "key file (mode 0600) or pkcs11: URI";

/// Takes the PIN of an HSM from DAYMARK_TOKEN_PIN if the URI has no pin-source.
class Signers : public token::KeyOpener {
 public:
  Signers();
};

/// The error for a key that the charter does not name. It never contains a PIN.
[[nodiscard]] Failure unknown_key(const std::string& key, const order::Charter& charter,
                                  Language language);

}  // namespace daymark::cli
