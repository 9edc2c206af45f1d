#include "daymark/authority/health/expiries.h"

#include "daymark/base/time.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::authority {

namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/authority/health/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

Translated Expiry::text(UnixMillis now) const {
  const std::string time = to_rfc3339(at);
  switch (kind) {
    case ExpiryKind::charter:
      return (now < at ? phrase::charter_ends : phrase::charter_ended).format_all(time);
    case ExpiryKind::certificate: return phrase::certificate_ends.format_all(time);
    case ExpiryKind::licences: return phrase::licences_end.format_all(time);
    case ExpiryKind::backup: break;
  }
  if (at.value == 0) return phrase::no_backup;
  return phrase::old_backup.format_all(to_rfc3339(at - backup_age_max));
}

Translated Expiry::fix(UnixMillis now) const {
  switch (kind) {
    case ExpiryKind::charter: return now < at ? phrase::fix_charter : phrase::fix_charter_ended;
    case ExpiryKind::certificate: return phrase::fix_certificate;
    case ExpiryKind::licences: return phrase::fix_licences;
    case ExpiryKind::backup: break;
  }
  return phrase::fix_backup;
}

std::vector<Expiry> list_expiries(const ProblemReport& report, const order::Charter& charter) {
  const bool only_meters = order::is_metering_only(charter);
  const UnixMillis end = report.charter_end.value_or(charter.silence.sunset);
  // A fleet that only meters renews its own charter, so nobody must act unless that has failed.
  const Millis lead = only_meters ? days(30) : charter_renewal_lead;
  std::vector<Expiry> out{{ExpiryKind::charter, end, end - lead}};
  if (const auto& last = report.certificate_end)
    out.push_back({ExpiryKind::certificate, *last, *last - certificate_renewal_lead});
  if (report.licences_start && report.licences_end) {
    const Millis quarter{(*report.licences_end - *report.licences_start).value / 4};
    out.push_back({ExpiryKind::licences, *report.licences_end, *report.licences_end - quarter});
  }
  if (report.tracks_backups && !charter.trial && (report.last_backup || !only_meters)) {
    const UnixMillis old = report.last_backup ? *report.last_backup + backup_age_max : UnixMillis{};
    out.push_back({ExpiryKind::backup, old, old + Millis{1}});
  }
  return out;
}

std::vector<ExpiryMetric> metrics_of(std::span<const Expiry> expiries) {
  std::vector<ExpiryMetric> out;
  for (const Expiry& one : expiries)
    out.push_back({name_of(one.kind), one.at, one.due});
  return out;
}

}  // namespace daymark::authority
