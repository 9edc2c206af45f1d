// Stocktakes that `daymark host run` answers beside its service.
#pragma once

#include <string>
#include <thread>

#include "common/session.h"

namespace daymark::cli {

struct HostStocktakeOptions {
  std::string folder;  ///< where challenges appear; empty: none is answered
  std::string hall;    ///< where this host stands; may be empty
  std::string log;     ///< of the answers
};

/// Looks for challenges until the thread is stopped. Each is answered by `daymark stocktake answer`
/// in a process of its own: a driver that hangs stops nothing here, and libraries of vendors take
/// one user a process.
[[nodiscard]] std::jthread answer_stocktakes(const HostStocktakeOptions& options,
                                             const Session& session);

}  // namespace daymark::cli
