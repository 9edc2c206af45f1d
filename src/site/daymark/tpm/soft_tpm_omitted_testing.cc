// Defines SoftTpm in a build without tpm2-tss (DAYMARK_REDUCED), so that its tests are skipped.
#include <stdexcept>

#include "daymark/tpm/soft_tpm_testing.h"

namespace daymark::tpm::testing {

std::string SoftTpm::missing() {
  return "this build has no tpm2-tss";
}

std::string SoftTpm::authorities() {
  throw std::runtime_error(missing());
}

SoftTpm::SoftTpm(Make) {
  throw std::runtime_error(missing());
}

SoftTpm::~SoftTpm() = default;

void SoftTpm::restart() {}

void SoftTpm::extend(unsigned) {}

}  // namespace daymark::tpm::testing
