// An Authority with the store that it serves from.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/authority.h"
#include "daymark/authority/server.h"
#include "daymark/store/postgres_url.h"

namespace daymark::authority {

/// What a service is built from, in whichever store; references outlive it.
struct ServiceParts {
  const ServerOptions& options;
  Clock& clock;
  Random& random;
  const PeerWatch& watch;
  std::vector<Byte> charter;  ///< the fleet's first
  tlog::NoteSigner log;
  PeerAccess peers;
};

/// Holds its store until it is destroyed. Safe from several threads once it has begun.
class Service {
 public:
  virtual ~Service() = default;

  [[nodiscard]] virtual Authority& authority() = 0;
  [[nodiscard]] virtual GrantSource& grants() = 0;

  /// Starts what it does in the background; `url` is where it is served. Once, before any request.
  [[nodiscard]] virtual Outcome<void> begin(const std::string& url) = 0;

  /// Whether a move is waiting for the store, or has already moved the fleet away.
  [[nodiscard]] virtual bool must_leave() = 0;
};

/// Chooses between a directory and a database, either of which may be empty. It takes the only one
/// given, or the one that contains the fleet, and a new fleet starts in the database. Returns
/// nothing for the directory. Errors: those of PostgresUrl::parse and folder_state;
/// errc::authority_store_taken if both contain a fleet.
[[nodiscard]] Outcome<std::optional<store::PostgresUrl>> database_in_use(const std::string& folder,
                                                                         const std::string& store);

/// Opens that store. Errors: those of run_authority.
[[nodiscard]] Outcome<std::unique_ptr<Service>> open_service(const ServiceParts& parts);

/// The service of `options.folder`. Errors: those of run_authority.
[[nodiscard]] Outcome<std::unique_ptr<Service>> open_folder_service(const ServiceParts& parts);

inline constexpr const char* unfair_charter_warning =
    "The charter is not marked as a trial and fails daymark charter check, so one party or machine "
    "could stop the chips. Amend it: daymark charter amend --mark-trial yes, or add the witnesses "
    "and beacons that the check names, with --faults 1, in one amendment.";

/// PROTOCOL §1.2: a second-edition charter is a trial or passes the check. A new fleet is refused
/// under one that does neither; a fleet that has begun goes on, with a warning. Errors: the first
/// finding.
[[nodiscard]] Outcome<void> check_fairness(const order::Charter& charter, bool is_new_fleet);

/// Opens the log, or creates it if the records have no order. Otherwise a missing log is an error,
/// because a new one would start a second history. Errors: those of both functions,
/// errc::log_missing.
[[nodiscard]] Outcome<tlog::LogStore> open_or_create_log(
    Records& records, const std::function<Outcome<tlog::LogStore>()>& open,
    const std::function<Outcome<tlog::LogStore>()>& create);

}  // namespace daymark::authority
