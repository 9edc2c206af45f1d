// A Unix socket on which a scheduler waits until the gate has dealt with a new job.
//
// A client connects after it has created the job's cgroup, and reads. The gate closes the
// connection once it has scanned the cgroups and requested the permits.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::permits {

class StartBarrier {
 public:
  /// A barrier without a socket, which never has clients.
  StartBarrier() = default;

  /// Creates gate.sock in the directory, for root only. Errors: errc::net_not_listening,
  /// errc::net_path_too_long.
  [[nodiscard]] static Outcome<StartBarrier> listen(const std::string& directory);

  /// It is readable when a client waits.
  [[nodiscard]] int descriptor() const { return socket_.get(); }

  /// The waiting clients, which continue when the result is destroyed.
  [[nodiscard]] std::vector<net::Descriptor> take_clients() const;

 private:
  net::Descriptor socket_;
};

}  // namespace daymark::permits
