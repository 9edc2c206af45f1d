// Opens the signing keys that a command line names.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "daymark/base/error_table.h"
#include "daymark/order/charter.h"
#include "daymark/token/key_opener.h"

namespace daymark::cli {

/// The end of the help text of every option that takes a signing key.
inline constexpr const char* signer_help = "key file (mode 0600) or pkcs11: URI";

/// Adds --key for a signing key. `whose` begins its help, as in "The owner's signing key".
template <class Value>
CLI::Option* add_key_option(CLI::App& command, Value& key, const std::string& whose) {
  return command.add_option("--key", key, whose + ": " + signer_help);
}

/// Adds --key for a command that signs with the installation's keys if none is given.
inline CLI::Option* add_party_keys_option(CLI::App& command, std::vector<std::string>& keys) {
  return add_key_option(
      command, keys,
      "A party's present or spare key (repeatable; default: the keys in the local installation)");
}

/// Takes the PIN of an HSM from DAYMARK_TOKEN_PIN if the URI has no pin-source.
class Signers : public token::KeyOpener {
 public:
  Signers();
};

/// The error for a key that the charter does not name. It never contains a PIN.
[[nodiscard]] Failure unknown_key(const std::string& key, const order::Charter& charter,
                                  Language language);

}  // namespace daymark::cli
