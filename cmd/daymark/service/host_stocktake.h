// Answers the challenges of inventory audits in the background of `daymark service host`.
#pragma once

#include <string>
#include <thread>

#include "common/session.h"

namespace daymark::cli {

struct HostStocktakeOptions {
  std::string folder;        ///< The directory to watch. If it is empty, nothing is answered.
  std::string hall;          ///< This host's site. May be empty.
  std::string log;           ///< The log file of `daymark audit answer`.
  std::string installation;  ///< Answers are delayed during `gpu release-driver`.
};

/// Starts a thread that runs inspection::run_answer_service.
[[nodiscard]] std::jthread answer_stocktakes(const HostStocktakeOptions& options,
                                             const Session& session);

}  // namespace daymark::cli
