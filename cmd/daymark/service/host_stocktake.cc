#include "service/host_stocktake.h"

#include "daymark/audit/inspection/answer_service.h"
#include "daymark/device/isolation/driver_release.h"

namespace daymark::cli {

std::jthread answer_stocktakes(const HostStocktakeOptions& options, const Session& session) {
  if (options.folder.empty()) return {};
  // This path runs the same program even after an upgrade has replaced its file.
  inspection::AnswerServiceOptions service{"/proc/self/exe",     options.folder,
                                           options.hall,         options.log,
                                           session.clock_file(), options.installation};
  return std::jthread([service, &session](const std::stop_token& stop) mutable {
    const std::unique_ptr<Clock> clock = session.clock();
    service.is_paused = [&] {
      return !device::check_not_released(service.installation, clock->now());
    };
    inspection::run_answer_service(service, *clock, stop);
  });
}

}  // namespace daymark::cli
