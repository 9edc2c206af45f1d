#include "daymark/device/driver.h"

#include "daymark/device/errors.h"

namespace daymark::device {

Outcome<Condition> Driver::condition(unsigned chip) {
  if (chip >= chips()) return std::unexpected(Failure(Error{errc::device_number}));
  return Condition{};
}

Outcome<Inventory> Driver::inventory(unsigned chip) {
  if (chip >= chips()) return std::unexpected(Failure(Error{errc::device_number}));
  return refuse(errc::device_unsupported, std::string(name()));
}

Outcome<std::vector<int>> Driver::processes(unsigned chip) {
  if (chip >= chips()) return std::unexpected(Failure(Error{errc::device_number}));
  return refuse(errc::device_unsupported, std::string(name()));
}

Outcome<std::vector<MigInstance>> Driver::mig_instances(unsigned chip) {
  if (chip >= chips()) return std::unexpected(Failure(Error{errc::device_number}));
  return std::vector<MigInstance>{};
}

Outcome<Attestation> Driver::attest(unsigned chip, const ByteArray<32>& /*nonce*/) {
  if (chip >= chips()) return std::unexpected(Failure(Error{errc::device_number}));
  return refuse(errc::device_unsupported, std::string(name()));
}

}  // namespace daymark::device
