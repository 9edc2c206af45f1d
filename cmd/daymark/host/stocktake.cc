#include "host/stocktake.h"

#include "daymark/audit/inspection/answer_service.h"

namespace daymark::cli {

std::jthread answer_stocktakes(const HostStocktakeOptions& options, const Session& session) {
  if (options.folder.empty()) return {};
  // This path runs the same program even after an upgrade has replaced its file.
  const inspection::AnswerServiceOptions service{"/proc/self/exe", options.folder, options.hall,
                                                 options.log, session.clock_file()};
  return std::jthread([service, &session](const std::stop_token& stop) {
    inspection::run_answer_service(service, *session.clock(), stop);
  });
}

}  // namespace daymark::cli
