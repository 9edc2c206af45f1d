// Reads and verifies the beacon receipts of a running fleet, for `locate` and `order fence`.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/authority_access.h"
#include "common/session.h"

#include "daymark/locate/gpu/observation.h"

namespace daymark::cli {

class FleetReader {
 public:
  /// If `charter_file` is given, the authority's charter must follow from it by logged amendments.
  /// Errors: those of client_of and client::fetch_charter_history.
  [[nodiscard]] static Outcome<FleetReader> open(const AuthorityAccess& access,
                                                 const std::string& charter_file,
                                                 const Session& session);

  /// The charter in force.
  [[nodiscard]] const order::Charter& charter() const { return charter_->parsed; }

  [[nodiscard]] const authority::AuthorityClient& server() const { return server_; }

  /// Errors: those of resolve_chip and of the client.
  [[nodiscard]] Outcome<locate::Observation> observe(const std::string& chip) const;
  [[nodiscard]] Outcome<std::vector<locate::Observation>> observe_all() const;

 private:
  struct OwnedCharter {
    std::vector<Byte> encoded;
    order::Charter parsed;
  };

  explicit FleetReader(authority::AuthorityClient server) : server_(std::move(server)) {}

  authority::AuthorityClient server_;
  std::shared_ptr<OwnedCharter> charter_ = std::make_shared<OwnedCharter>();
};

}  // namespace daymark::cli
