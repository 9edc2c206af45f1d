#include <fmt/format.h>

#include "daymark/device/errors.h"
#include "daymark/device/library_driver_internal.h"

namespace daymark::device::internal {

Outcome<void> LibraryDriver::check(unsigned chip) const {
  if (chip < chips()) return {};
  return refuse(errc::device_number, fmt::format("{} GPU {}", names_.vendor, chip));
}

std::unexpected<Failure> LibraryDriver::refused(Errc error, unsigned chip, int code) const {
  return refuse(error, fmt::format("{} GPU {}", names_.vendor, chip),
                fmt::format("{} returned {}", names_.library, code));
}

usage::Sample LibraryDriver::begin_sample(unsigned chip, TickMillis now) const {
  usage::Sample out;
  out.gpu = chip;
  out.at = now - start_;
  return out;
}

}  // namespace daymark::device::internal
