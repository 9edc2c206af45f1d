// What an authority does without being asked: publishes what waits for witnesses, looks after its
// peers, follows another authority, drafts licences.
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

/// Runs each on a thread of its own for as long as it lives; a replica that does not lead only
/// looks after its peers. Mirrors fetch from the authority meanwhile, so it must be served.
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
