// Keeps the meaning of the fleet's geofences while its charter is amended (PROTOCOL §14.6).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/orders/charter_chain.h"
#include "daymark/authority/protocol/fence_terms.h"
#include "daymark/authority/storage/records.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

/// A licence has room for neither a zone nor a charter, so the authority stores these facts:
///  - the zone of each geofence that it has read, and the amendment that it is prepared for;
///  - the charter under which it first read a geofence with positions, whose beacons it keeps;
///  - the amendments whose proposers have chosen to end a geofence.
/// An object serves one request or draft. The references must outlive it. Errors: errc::store_*.
class Geofences {
 public:
  Geofences(Records& records, const CharterChain& chain, UnixMillis now)
      : records_(records), chain_(chain), now_(now) {}

  /// Parses licence terms, and stores the facts about their geofences. A geofence that a logged
  /// amendment has ended is left out. Errors: also those of parse_terms.
  [[nodiscard]] Outcome<BatchTerms> read_terms(std::string_view json);

  /// Describes a geofence in the terms that has been ended, or that GPUs cannot meet under the
  /// newest logged charter. The result is empty if there is none. Errors: those of read_terms.
  [[nodiscard]] Outcome<std::string> problem_in(std::string_view json);

  /// Like order::amendment_conflict from the charter in force, but it accepts a geofence that is
  /// prepared for `next`, and refuses one that could no longer be issued under it.
  [[nodiscard]] Outcome<std::string> conflict(const order::Fence& fence,
                                              const order::Charter& next);

  /// Leaves the geofence out of all licences once the amendment to this charter is logged.
  [[nodiscard]] Outcome<void> end_with(const order::Fence& fence, const Digest& next_charter);

  /// The "zone" fields of a geofence as a JSON array, with null for an alternative that has none.
  /// Errors: errc::authority_not_found.
  [[nodiscard]] Outcome<std::string> zones(const Digest& fence_id);

  /// A name for messages, such as `geofence 1f0c9a2b (not in CN)`.
  [[nodiscard]] std::string name_of(const order::Fence& fence);

 private:
  enum class Fact : Byte { zones = 1, prepared_for = 2, positions = 3, endings = 4 };

  [[nodiscard]] Outcome<void> load();
  [[nodiscard]] ByteView stored(Fact fact, const Digest& subject) const;
  [[nodiscard]] Outcome<void> store(Fact fact, const Digest& subject, ByteView body);
  [[nodiscard]] Outcome<std::optional<order::Fence>> read_fence(const JsonNode& field);
  [[nodiscard]] bool is_ended(const order::Fence& fence) const;
  [[nodiscard]] std::string conflict_between(const order::Fence& fence, const order::Charter& from,
                                             const order::Charter& to) const;
  void note_problem(const order::Fence& fence);

  Records& records_;
  const CharterChain& chain_;
  UnixMillis now_;
  std::vector<order::Charter> charters_;  ///< All logged ones, oldest first. Empty until load().
  std::size_t in_force_ = 0;              ///< An index into `charters_`.
  std::map<std::vector<Byte>, std::vector<Byte>> facts_;  ///< By the subject of their document.
  std::string problem_;
};

struct HeldFence {
  order::Fence fence;
  std::uint64_t gpus = 0;
  /// Set if the geofence is only announced to some of these GPUs: the latest of its starts.
  std::optional<UnixMillis> starts;
};

struct HeldFences {
  std::map<Digest, HeldFence> fences;  ///< By order::fence_id.
  std::optional<std::uint64_t> next;   ///< The first slot of the next page, if there is one.
};

/// Finds the geofences that GPUs will hold after a notice period. It replays the recent licences of
/// a page of GPUs, beginning at `first_slot`, through the reference model, and assumes that each
/// GPU has received the first answer to each of its requests. A geofence is left out if other terms
/// replace it within the notice period. Errors: those of the records and the archive.
[[nodiscard]] Outcome<HeldFences> find_held_fences(Records& records, LeafArchive& archive,
                                                   std::uint64_t first_slot, UnixMillis now,
                                                   const order::Charter& charter);

}  // namespace daymark::authority
