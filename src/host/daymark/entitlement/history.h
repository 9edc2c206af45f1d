// The input of the reference model: what was signed for one GPU, and what happened to that GPU.
#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <variant>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/order/charter.h"

namespace daymark::entitlement {

inline constexpr UnixMillis never{std::numeric_limits<std::int64_t>::max()};

/// The parts of a charter that decide what a GPU may do.
struct Rules {
  int edition = 2;  ///< The rules of the first edition are those of the second here.
  order::Bounds bounds;
  order::Silence silence;
};

/// The terms that have a notice period of their own (PROTOCOL §14.2).
enum class Term : std::uint8_t {
  licence_required,  ///< 0 until the terms of the first licence begin, and then 1
  cluster,           ///< the most GPUs in one job
  link,              ///< megabytes per second
  level,             ///< the lowest assurance level
  job_classes,       ///< a bit for each permitted class
  programs,          ///< the caller's number for a list of programs, or 0 for any program
  geofence,          ///< the caller's number for a geofence, or 0 for anywhere
};
inline constexpr std::array all_terms{
    Term::licence_required, Term::cluster,  Term::link,    Term::level,
    Term::job_classes,      Term::programs, Term::geofence};
inline constexpr std::uint64_t unlimited = std::numeric_limits<std::uint32_t>::max();

/// A value for each term. The default restricts nothing.
struct Terms {
  std::array<std::uint64_t, all_terms.size()> values{0, unlimited, unlimited, 0, unlimited, 0, 0};

  std::uint64_t& operator[](Term term) { return values.at(static_cast<std::size_t>(term)); }

  std::uint64_t operator[](Term term) const { return values.at(static_cast<std::size_t>(term)); }

  friend auto operator<=>(const Terms&, const Terms&) = default;
};

/// An order is either for the whole fleet or for named GPUs, and the two never replace each other.
enum class Scope : std::uint8_t { fleet, gpu };

// What the parties sign. An order's `id` is any number that the caller chooses, except 0.

struct Licence {
  UnixMillis not_before;
  UnixMillis not_after;
  TeraOps allowance;
  Terms terms;  ///< The model sets Term::licence_required itself.
  friend auto operator<=>(const Licence&, const Licence&) = default;
};

/// A leaf that withholds the licence.
struct Denial {
  std::uint64_t id = 0;  ///< of its finding
  friend auto operator<=>(const Denial&, const Denial&) = default;
};

/// A logged finding that denies. The event's `issued` is the time of the decision.
struct Finding {
  std::uint64_t id = 0;
};

/// Ends the denials that were decided no later than it was issued.
struct Restoration {};

struct Suspension {
  std::uint64_t id = 0;
  Scope scope = Scope::gpu;
  UnixMillis until;
};

struct Resume {
  Scope scope = Scope::gpu;
};

struct Appeal {
  std::uint64_t suspension = 0;
};

struct Confirmation {
  std::uint64_t suspension = 0;
};

struct Policy {
  std::uint64_t id = 0;
  std::set<std::uint64_t> programs;  ///< the caller's numbers for single programs
  std::uint64_t level = 0;
  UnixMillis until;
};

struct Amendment {
  Rules rules;
  std::set<std::uint64_t> ends;  ///< the suspensions, policies and findings that it names
};

struct Release {};

struct EmergencyGrant {
  Millis grace;
};

// What happens to the GPU.

struct Work {
  TeraOps used;
};

/// The GPU's circumstances until the next such event. The default is a healthy GPU.
struct Circumstances {
  bool is_on = true;
  bool knows_time = true;              ///< Its signed time is younger than `time_age`.
  std::set<std::uint64_t> not_inside;  ///< the geofences that its receipts do not satisfy
};

struct Event {
  std::variant<Licence, Denial, Suspension, Resume, Appeal, Confirmation, Policy, Amendment,
               Release, EmergencyGrant, Finding, Restoration, Work, Circumstances>
      what;
  UnixMillis received;    ///< when the GPU got the order, or when the event happened
  UnixMillis logged;      ///< T (PROTOCOL §2.6)
  UnixMillis issued;      ///< Of each kind of order, the latest issued counts.
  UnixMillis not_before;  ///< the earliest start that the order asks for
};

/// The life of one GPU in one fleet. A transfer starts a new history.
struct History {
  Rules rules;  ///< at the enrolment
  TeraOps peak_per_second;
  std::vector<Event> events;  ///< in the order of `received`
};

}  // namespace daymark::entitlement
