// The board's timer, sleep and reset.
#pragma once

#include "machine.h"

#include "daymark/base/units.h"

namespace daymark::firmware {

/// The time since power-on. It never decreases.
[[nodiscard]] TickMillis tick_now();

/// Lets interrupt `number` end a sleep.
void wake_on(unsigned number);

/// Sleeps until an enabled interrupt or `deadline`. Returns the interrupt's number, or 0 at the
/// deadline. Acknowledge the interrupt at the device before calling `finish_interrupt`.
[[nodiscard]] unsigned sleep_until(TickMillis deadline);
void finish_interrupt(unsigned number);

/// Resets the machine. This is how unrecoverable errors are handled.
[[noreturn]] void reset_machine();

}  // namespace daymark::firmware
