// What the commands that amend the charter share. Every command that drafts, signs or submits an
// amendment first checks it with guard_geofences().
#pragma once

#include <string>
#include <vector>

#include "common/home.h"
#include "common/proposing.h"
#include "common/session.h"

#include "daymark/authority/client/client.h"
#include "daymark/order/order_file.h"

namespace daymark::cli {

struct GeofenceChoice {
  bool ends = false;  ///< --end-fence
  /// Nothing is signed yet, so an authority that cannot be reached only causes a warning.
  bool is_draft = false;
  std::string home = home_folder();  ///< The installation whose terms and rules apply, if any.
};

CLI::Option* add_end_fence_option(CLI::App& command, bool& ends);

/// Refuses an amendment to `next` that breaks a geofence, unless the user ends it (PROTOCOL §14.6).
/// It also refuses a new edition that some governor does not know.
/// Sets "ended_geofences" in `document` and logs them, if there are any. Errors: those of
/// client::check_geofences; errc::usage_wrong if the local signer would refuse the licences that
/// follow.
[[nodiscard]] Outcome<void> guard_geofences(const authority::AuthorityClient& server, ByteView next,
                                            const GeofenceChoice& choice,
                                            nlohmann::ordered_json& document,
                                            const Session& session);

/// The same for an order of any kind. Only an amendment is checked.
[[nodiscard]] Outcome<void> guard_order_geofences(const authority::AuthorityClient& server,
                                                  const order::OrderFile& file,
                                                  const GeofenceChoice& choice,
                                                  nlohmann::ordered_json& document,
                                                  const Session& session);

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

/// Adds --profile. `owner_controlled` must outlive the command. `remark` is appended to the help.
CLI::Option* add_profile_option(CLI::App& command, bool& owner_controlled,
                                const std::string& remark = {});

}  // namespace daymark::cli
