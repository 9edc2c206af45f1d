#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/verdicts_internal.h"
#include "daymark/evidence/basis.h"
#include "daymark/evidence/errors.h"

namespace daymark::dossier::internal {

using evidence::EvidenceVerdict;

namespace {

/// A valid report does not count on its own, because nothing shows whose it is or how old it is.
Finding finding_of_report(Proof proof, Bearing bearing, Errc reason, Level level) {
  if (bearing == Bearing::proves)
    return finding_of(proof, Bearing::open, errc::dossier_unbound, level);
  return finding_of(proof, bearing, reason, level);
}

Bearing bearing_of(evidence::Finding finding) {
  if (finding == evidence::Finding::held) return Bearing::proves;
  return finding == evidence::Finding::failed ? Bearing::denies : Bearing::open;
}

}  // namespace

Bearing bearing_of_known(const evidence::Answer& known) {
  if (known.finding == evidence::Finding::held) return Bearing::proves;
  return evidence::contradicts_references(known) ? Bearing::denies : Bearing::open;
}

std::string words_of(const EvidenceVerdict& verdict) {
  if (!verdict.device) return {};
  std::string out = verdict.device->certified.model;
  if (!verdict.device->driver.empty()) out += ", driver " + verdict.device->driver;
  if (!verdict.device->vbios.empty()) out += ", VBIOS " + verdict.device->vbios;
  return out;
}

void add_device_findings(const EvidenceVerdict& verdict, FindingMerger& merger) {
  const std::string what = words_of(verdict);
  const Errc reason =
      verdict.genuine.reason.code == Errc{} ? verdict.reason.code : verdict.genuine.reason.code;
  // The report was malformed, so its signature was never checked.
  const bool unread = verdict.genuine.finding == evidence::Finding::not_judged;
  const Bearing genuine = unread ? Bearing::denies : bearing_of(verdict.genuine.finding);
  merger.add(finding_of_report(Proof::genuine, genuine, reason, verdict.level), what);
  if (genuine != Bearing::proves) return;
  const bool asked = verdict.known.finding != evidence::Finding::not_judged;
  const Errc known = asked ? verdict.known.reason.code : errc::dossier_no_references;
  merger.add(
      finding_of_report(Proof::firmware, bearing_of_known(verdict.known), known, verdict.level),
      what);
}

}  // namespace daymark::dossier::internal
