#include "common/signers.h"

#include <cstdlib>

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

}  // namespace daymark::cli
