// What the commands that amend the charter share.
#pragma once

#include <string>
#include <vector>

#include "common/geofence_guard.h"
#include "common/proposing.h"

namespace daymark::cli {

/// Signs the amendment to `next`, and submits or proposes it. Marks the keys in `choice.home`
/// that it replaces for deletion. Sets "binds_at" and "proposal" in `document`, of which one is
/// null, and returns the text to print. Errors: those of guard_geofences, client::propose_charter
/// and record_handover.
[[nodiscard]] Outcome<std::string> amend_charter(PartyConnection& party, ByteView next,
                                                 nlohmann::ordered_json& document,
                                                 const Session& session,
                                                 const GeofenceChoice& choice = {});

/// Adds --save-charter, and --end-fence as its alternative.
void add_geofence_options(CLI::App& command, std::string& charter_file, bool& ends);

/// Writes `next` for --save-charter, sets "charter" in `document`, and returns the text to print.
[[nodiscard]] Outcome<std::string> save_next_charter(const std::string& file, ByteView next,
                                                     nlohmann::ordered_json& document);

/// The options of a command that replaces one party's keys.
struct KeyChange {
  std::string party;
  std::string key;    ///< A public key file.
  std::string spare;  ///< A public key file, or empty.
  bool keeps_spare = false;
  std::vector<std::string> signing_keys;
  AuthorityAccess authority;
};

/// Adds --key and the authority's options.
void add_key_change_options(CLI::App& command, KeyChange& change);

/// Amends the charter and prints the result.
[[nodiscard]] Outcome<Exit> change_party_keys(const KeyChange& change, const Session& session);

/// Names the witnesses, mirrors and beacons of a charter whose secret keys are in the local
/// installation, if that runs the authority. Sets "not_independent" in `document` and returns a
/// warning. Does nothing for a trial charter, or if there are none.
[[nodiscard]] std::string independence_warning(const order::Charter& charter,
                                               nlohmann::ordered_json& document);

}  // namespace daymark::cli
