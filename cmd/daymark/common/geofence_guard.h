// The checks that every command makes before it drafts, signs or submits an amendment.
#pragma once

#include <string>

#include "common/home.h"
#include "common/session.h"

#include "daymark/authority/client/client.h"
#include "daymark/order/order_file.h"

namespace daymark::cli {

struct GeofenceChoice {
  bool ends = false;  ///< --end-fence
  /// Nothing is signed yet, so an authority that cannot be asked only causes a warning.
  bool is_draft = false;
  std::string home = home_folder();  ///< The installation whose terms and rules count, if any.
};

void add_end_fence_option(CLI::App& command, bool& ends);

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

}  // namespace daymark::cli
