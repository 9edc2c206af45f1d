// What the third edition adds to the terms and the allowance of licences (PROTOCOL §14.1, §14.2).
// judge.h declares enter_terms and promote, which serve every edition.
#pragma once

#include "daymark/governor/judge.h"

namespace daymark::governor {

/// Switches the licences to the rules of the third edition or back. No term starts sooner than it
/// was announced, and the allowance that is left stays until the current licence ends.
void adopt_licence_rules(State& state, const order::Charter& charter);

/// Records the allowance of a new licence. `notice_end` is one notice period after it was logged.
void add_allowance_cap(State& state, const order::Leaf& leaf, UnixMillis notice_end);

/// Lowers what is left to the largest allowance that still counts. True if anything changed.
[[nodiscard]] bool cap_allowance(State& state, const ClockReading& clock);

}  // namespace daymark::governor
