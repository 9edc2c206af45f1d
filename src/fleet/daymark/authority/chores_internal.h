// The authority's background tasks, such as publishing pending orders, checking witnesses and
// mirrors, following another authority and drafting licences.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "daymark/authority/authority.h"
#include "daymark/authority/server.h"

namespace daymark::authority {

struct ChoreParts {
  Authority& authority;
  const ServerOptions& options;
  PeerWatch& watch;
  const std::atomic<bool>& stopping;
  std::string origin;  ///< of the log
};

/// Runs each task on its own thread until it is destroyed. A replica that is not the leader only
/// checks its peers. Mirrors fetch from the authority meanwhile, so it must already be serving.
class Chores {
 public:
  /// References outlive the chores.
  explicit Chores(const ChoreParts& parts);
  Chores(const Chores&) = delete;
  Chores& operator=(const Chores&) = delete;
  Chores(Chores&&) = delete;
  Chores& operator=(Chores&&) = delete;
  ~Chores();

  /// Runs every chore and waits for it, as net::ClockFollower::CatchUp describes.
  [[nodiscard]] std::string run_now(const std::stop_token& stop);

 private:
  struct Loops;
  std::unique_ptr<Loops> loops_;
};

}  // namespace daymark::authority
