// Something that a party must be told.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "daymark/base/units.h"

namespace daymark::watch {

enum class EventKind : std::uint8_t {
  restriction,
  amendment,
  order,
  appeal,
  log,
  licence_terms,
  proposal,
  denial,
  expiry,
  silent_host,
  problem,
  permission,
  contact
};

/// These names appear in notifications and in metrics, so they must not change.
inline constexpr std::array<std::string_view, 13> event_names{
    "restriction", "amendment", "order",       "appeal",  "log",        "licence_terms", "proposal",
    "denial",      "expiry",    "silent_host", "problem", "permission", "contact"};

[[nodiscard]] constexpr std::string_view name_of(EventKind kind) {
  return event_names.at(static_cast<std::size_t>(kind));
}

struct Event {
  EventKind kind = EventKind::log;
  std::string subject;  ///< With the kind, it identifies the event.
  std::string summary;
  std::string action = {};   ///< What the reader should do.
  UnixMillis deadline = {};  ///< 0 if there is none.
  std::string state = {};    ///< A condition is reported again when this changes.
  Millis delay = {};         ///< A condition is reported only once it has lasted this long.
  UnixMillis end = {};       ///< Something that has happened stays current at least until then.
};

}  // namespace daymark::watch
