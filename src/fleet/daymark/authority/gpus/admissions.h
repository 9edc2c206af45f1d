// The requests to join the fleet: from chips that wait to be enrolled, and from witnesses, mirrors
// and beacons that wait to be named in a charter.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "daymark/authority/access/door.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/protocol/admission.h"
#include "daymark/authority/protocol/helper.h"

namespace daymark::authority {

/// A chip's request ends when nobody has repeated it for this long; that of a witness or beacon,
/// which asks only when it starts, lasts longer.
inline constexpr Millis chip_request_life = days(7);
inline constexpr Millis helper_request_life = days(30);
/// How many chips may wait for one host's credential, and for a credential that covers any chip.
inline constexpr std::size_t host_requests_max = 64;
inline constexpr std::size_t shared_requests_max = 256;

/// The state of a chip's request.
struct AdmissionState {
  ChipId chip;
  bool enrolled = false;  ///< the order is accepted: the chip can fetch it from its stream
};

/// It verifies every request before storing it, whoever posted it. Only `helpers` and `sponsor_of`
/// may run concurrently with other calls. The references must outlive the object.
class Admissions {
 public:
  Admissions(Records& records, OrderDesk& orders, Clock& clock)
      : records_(records), orders_(orders), clock_(clock) {}

  /// Stores a new request or adds to a stored one, and submits the enrolment once its quorum is
  /// met. A different answer from the chip starts the request again. Errors: those of
  /// parse_admission, check_admission and OrderDesk::submit; errc::authority_order_overtaken if the
  /// parties are signing another draft; errc::authority_busy and errc::authority_quota if too many
  /// are waiting; errc::authority_chip_denied for another host's chip.
  [[nodiscard]] Outcome<AdmissionState> take(ByteView message, const Caller& caller = {});
  /// The same for different chips, which are enrolled in one round. The outer error applies to all.
  [[nodiscard]] Outcome<std::vector<Outcome<AdmissionState>>> take_all(
      std::span<const ByteView> messages, const Caller& caller);
  /// The chips that wait, oldest first.
  [[nodiscard]] Outcome<std::vector<Admission>> waiting();

  /// Stores the latest announcement of a witness, mirror or beacon. Errors: those of open_helper,
  /// errc::authority_busy, errc::authority_quota.
  [[nodiscard]] Outcome<Helper> take_helper(ByteView message, const Caller& caller = {});
  /// As signed, oldest first.
  [[nodiscard]] Outcome<std::vector<std::vector<Byte>>> helpers();

  /// The id of the credential that brought a chip or a helper; empty where none is on record.
  [[nodiscard]] Outcome<std::string> sponsor_of(const ChipId& chip, ByteView helper_key = {});
  /// Makes this credential the chip's host.
  [[nodiscard]] Outcome<void> set_host(const ChipId& chip, const std::string& credential);

  /// Removes a request. Errors: errc::authority_not_found where no such chip or helper waits.
  [[nodiscard]] Outcome<void> decline_chip(const ChipId& chip);
  [[nodiscard]] Outcome<void> decline_helper(const crypto::PublicKey& key);

 private:
  struct Group;

  [[nodiscard]] Outcome<AdmissionState> add_to(Group& group, ByteView message,
                                               const Caller& caller);
  [[nodiscard]] Outcome<void> enrol(Group& group);
  [[nodiscard]] Outcome<void> count_waiting();
  [[nodiscard]] Outcome<std::optional<Document>> find(const ChipId& chip);
  [[nodiscard]] Outcome<Admission> merged(const Admission& brought,
                                          const std::optional<Admission>& known);
  [[nodiscard]] Outcome<bool> is_enrolled(const Admission& admission);
  [[nodiscard]] Outcome<bool> was_enrolled(const ChipId& chip, ByteView answer);
  [[nodiscard]] Outcome<void> check_sponsor(const ChipId& chip, const Caller& caller);
  [[nodiscard]] Outcome<void> make_room(const ChipId& chip, const Caller& caller);
  [[nodiscard]] Outcome<std::vector<Document>> open_requests();
  [[nodiscard]] Outcome<void> remove(const Document& request);
  [[nodiscard]] Outcome<void> make_room_for_helper(const Caller& caller, HelperKind kind);
  [[nodiscard]] bool is_named(ByteView announcement) const;
  [[nodiscard]] bool is_over(const Document& request, Millis life) const;

  Records& records_;
  OrderDesk& orders_;
  Clock& clock_;
  /// The credential of each waiting chip, for the limits. It is read again after a minute, because
  /// requests expire and another replica may have led in between.
  std::map<ChipId, std::string> waiting_;
  std::optional<UnixMillis> counted_at_;
};

}  // namespace daymark::authority
