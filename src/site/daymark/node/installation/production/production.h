// Plans the one amendment that turns a trial into a production fleet, and lists what it still
// lacks.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/client/join_requests.h"
#include "daymark/node/installation/production/secret_keys.h"

namespace daymark::installation {

struct ProductionRequest {
  /// The directory with NAME.pub and NAME-spare.pub for each party. If it is empty, the parties
  /// keep their keys.
  std::string parties;
  /// How many beacon operators may lie. The default is as many as the beacons allow.
  std::optional<std::uint32_t> faults;
  /// The default is `observe` for an owner-controlled charter, and otherwise `lapse`.
  std::optional<order::OnSilence> silence = std::nullopt;
  /// Makes the charter owner-controlled. One that already is stays so without this.
  bool owner_controlled = false;
};

/// The state of the fleet. The referenced objects must outlive it.
struct FleetFacts {
  const order::Charter& charter;  ///< The charter in force.
  const client::JoinRequests& requests;
  std::span<const LocalKey> local_keys;  ///< The secret keys in the authority's installation.
  std::string authority;                 ///< URL
  /// Whether the witness or mirror with this URL responds, and has this verifier key.
  std::function<bool(const std::string& url, const std::string& vkey)> responds;
  /// Whether a beacon responds at HOST:PORT.
  std::function<bool(const std::string& address)> beacon_responds;
  UnixMillis now;
  bool issues_licences = true;
};

struct ChecklistItem {
  std::string item;  ///< A stable name, such as "witnesses".
  bool met = false;
  std::string text;
  std::string fix;  ///< Empty if the item is met.
};

struct ProductionPlan {
  std::vector<ChecklistItem> checklist;
  std::vector<std::string> notes;
  std::vector<std::string> summary;  ///< What the amendment does, besides handing over keys.
  std::vector<Byte> charter;         ///< The next charter. It is empty unless every item is met.
};

/// Changes nothing. The witnesses, mirrors and beacons on the authority's machine are left out of
/// the next charter. The same facts always give the same charter. Errors: errc::usage_wrong if the
/// parties' directory does not exist; those of client::change_helpers.
[[nodiscard]] Outcome<ProductionPlan> plan_production(const ProductionRequest& request,
                                                      const FleetFacts& facts, Random& random);

/// FleetFacts::responds over HTTP.
[[nodiscard]] bool cosigner_responds(const std::string& url, const std::string& vkey);

}  // namespace daymark::installation
