// A second implementation of PROTOCOL §14.1 to §14.3. It follows the leaves that a chip accepted,
// and says which terms and how much allowance the chip should have.
#pragma once

#include <array>
#include <cstdint>

#include "daymark/governor/state.h"

namespace daymark::explore {

/// The value of a term, as the set of what it permits.
using Permitted = std::uint64_t;

[[nodiscard]] constexpr bool includes(Permitted wider, Permitted narrower) {
  return (narrower & ~wider) == 0;
}

/// The terms that the explorer varies: cluster size, link speed and job classes.
inline constexpr std::size_t modelled_terms = 3;

/// Numbers that have the same highest bit count as equal, so the explorer uses no two such numbers.
[[nodiscard]] std::array<Permitted, modelled_terms> permitted_by(const order::Leaf& leaf);

struct TermSchedule {
  struct Announcement {
    Permitted value = 0;
    UnixMillis start;
  };

  Permitted in_force = ~Permitted{0};
  std::size_t count = 0;
  std::array<Announcement, 2> announced{};

  /// The value in force once the chip's `earliest` is `time`, if no other licence arrives.
  [[nodiscard]] Permitted at(UnixMillis time) const;
  void announce(Permitted value, UnixMillis start);
};

/// It has no pointers, because it is copied as part of a machine's bytes.
struct LicenceModel {
  std::array<TermSchedule, modelled_terms> terms{};
  /// For each size of allowance, the time until which it counts. Unused entries are zero.
  std::array<governor::AllowanceCap, governor::allowance_caps_max> allowances{};
  TeraOps last_allowance;
  UnixMillis heard_at;  ///< when the last leaf was logged

  void accept(const order::Leaf& leaf, UnixMillis logged_at, Millis notice);
  /// Starts the announcements and ends the allowances that `earliest` has passed.
  void advance(UnixMillis earliest);
  /// The most that the chip may have left.
  [[nodiscard]] TeraOps cap() const;
};

/// Reads a chip's state as a model. For a state of an older edition, the result is what the chip
/// must have after an amendment to the third. `validity` is the length of every explored licence.
[[nodiscard]] LicenceModel model_of(const governor::State& state, Millis validity);

}  // namespace daymark::explore
