#include "daymark/agent/metering/metering_state.h"

#include "daymark/base/error_table.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/device/errors.h"

namespace daymark::agent {

std::string_view metering_state_name(const Outcome<void>& state) {
  if (state) return "ok";
  switch (state.error().error.code) {
    case errc::device_hanging: return "hanging";
    case errc::device_lost: return "lost";
    case errc::device_absent: return "absent";
    case errc::device_denied: return "denied";
    case errc::device_library_missing: return "library_missing";
    case errc::device_library_old: return "library_old";
    case errc::device_library_refused:
    case errc::device_process_failed: return "library_failed";
    case errc::device_released: return "released";
    case errc::device_extra_entry: return "extra";
    default: return "failed";
  }
}

bool is_metering_fault(const Outcome<void>& state) {
  return !state && state.error().error.code != errc::device_released &&
         state.error().error.code != errc::device_extra_entry;
}

void log_metering_state(std::string_view gpu, const Outcome<void>& state) {
  write_log(is_metering_fault(state) ? LogLevel::warning : LogLevel::info, gpu,
            state ? "The GPU is being metered again."
                  : "The GPU is not being metered. " + sanitise(describe(state.error())));
}

}  // namespace daymark::agent
