// The one list of what expires in a fleet. `doctor`, the metrics, the inbox and `watch` read it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "daymark/authority/health/metrics.h"
#include "daymark/authority/health/problems.h"
#include "daymark/base/phrase.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

/// The authority proposes a charter's renewal this long before its end.
inline constexpr Millis charter_renewal_lead = days(90);
/// This is less than the 30 days at which ACME clients renew, so that they raise no alarm.
inline constexpr Millis certificate_renewal_lead = days(21);
inline constexpr Millis backup_age_max = days(7);

enum class ExpiryKind : std::uint8_t { charter, certificate, licences, backup };

/// These names appear in JSON output and in metrics, so they must not change.
inline constexpr std::array<std::string_view, 4> expiry_names{"charter", "certificate", "licences",
                                                              "backup"};

[[nodiscard]] constexpr std::string_view name_of(ExpiryKind kind) {
  return expiry_names.at(static_cast<std::size_t>(kind));
}

struct Expiry {
  ExpiryKind kind = ExpiryKind::charter;
  UnixMillis at;   ///< For a backup, when the last one becomes too old, or 0 if there is none.
  UnixMillis due;  ///< From this time on, somebody must act.

  [[nodiscard]] bool is_due(UnixMillis now) const { return due <= now; }

  [[nodiscard]] Translated text(UnixMillis now) const;
  [[nodiscard]] Translated fix(UnixMillis now) const;
};

/// Has at most one entry of each kind. `report` may be empty if the authority is unreachable or of
/// an earlier release. `charter` is the one in force.
[[nodiscard]] std::vector<Expiry> list_expiries(const ProblemReport& report,
                                                const order::Charter& charter);

[[nodiscard]] std::vector<ExpiryMetric> metrics_of(std::span<const Expiry> expiries);

}  // namespace daymark::authority
