// Notices when the hosts of a large fleet return from an outage all at once.
#pragma once

#include <algorithm>
#include <optional>

#include "daymark/authority/protocol/sync_message.h"
#include "daymark/base/units.h"

namespace daymark::authority::sync {

/// A host that has lost contact sends its licence requests together with its attestations and
/// names.
class ReturnSurge {
 public:
  /// Returns whether so many such hosts have just arrived that their licences may not be out yet.
  bool note(const Request& request, TickMillis now) {
    const auto has = [&](Kind kind) {
      return std::ranges::count(request.statements, kind, &Statement::kind) != 0;
    };
    if (has(Kind::renewal) && has(Kind::attestation) && has(Kind::name)) {
      if (!window_end_ || now >= *window_end_) {
        window_end_ = now + window;
        arrivals_ = 0;
      }
      if (++arrivals_ >= arrivals_min) until_ = now + time_for_licences;
    }
    return until_ && now < *until_;
  }

 private:
  static constexpr Millis window = seconds(5);
  /// In a healthy fleet of 12,500 hosts, about three ask for licences within a window.
  static constexpr unsigned arrivals_min = 100;
  static constexpr Millis time_for_licences = seconds(30);

  std::optional<TickMillis> window_end_;
  std::optional<TickMillis> until_;
  unsigned arrivals_ = 0;
};

}  // namespace daymark::authority::sync
