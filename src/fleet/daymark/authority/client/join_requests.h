// Lists, selects and signs the requests of GPUs, witnesses, mirrors and beacons to join a fleet.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/authority/client/amendment.h"
#include "daymark/authority/client/charter_history.h"

namespace daymark::client {

/// The requests as the authority reports them. Their signatures are verified before one is added.
struct JoinRequests {
  std::vector<authority::Admission> chips;
  std::vector<authority::Helper> helpers;    ///< Witnesses, mirrors and beacons that are waiting.
  std::vector<authority::Helper> invited;    ///< Those whose join token named what they offer.
  std::vector<authority::Helper> admitted;   ///< Those that the pending amendment adds.
  std::vector<authority::Helper> announced;  ///< All of them, including those in the charter.
  std::optional<LoggedAmendment> pending;

  [[nodiscard]] bool is_invited(const authority::Helper& helper) const;
};

/// Errors: those of the client.
[[nodiscard]] Outcome<JoinRequests> fetch_join_requests(const authority::AuthorityClient& server,
                                                        const order::Charter& charter);

/// The chip ID in hexadecimal.
[[nodiscard]] std::string chip_id_text(const authority::Admission& admission);

/// What a GPU's request needs next, such as "the maker's voucher".
[[nodiscard]] std::string_view missing_step(const authority::Admission& admission);

enum class Matches : std::uint8_t { exactly_one, any_number };

/// Selects requests by serial number, by a chip ID prefix of at least four digits, or by the name
/// of a witness or beacon. Errors: errc::usage_wrong if a name matches nothing, or too much.
[[nodiscard]] Outcome<JoinRequests> select_requests(const JoinRequests& all,
                                                    std::span<const std::string> names,
                                                    Matches allowed);

/// Removes and returns the witnesses and beacons that were not invited. A witness can veto orders,
/// so one that a host brought along must be admitted by name.
[[nodiscard]] std::vector<authority::Helper> remove_uninvited(JoinRequests& requests);

/// Adds everything that the keys can add to a GPU's request, in the order that the protocol needs,
/// and submits it. Returns true if the GPU is now enrolled. Errors: errc::usage_wrong if the keys
/// can add nothing; those of authority::add_say and of the client.
[[nodiscard]] Outcome<bool> admit_chip(const authority::AuthorityClient& server,
                                       authority::Admission& admission, const Signing& signing);

/// The same for many GPUs. The authority enrols `admission_group_max` of them in each round, and
/// the next group is signed meanwhile. A request that fails does not hold up the others.
[[nodiscard]] std::vector<Outcome<bool>> admit_in_groups(const authority::AuthorityClient& server,
                                                         std::span<authority::Admission> admissions,
                                                         const Signing& signing);

}  // namespace daymark::client
