#include <map>

#include "daymark/crypto/key_file.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/places_internal.h"

namespace daymark::dossier::internal {

stocktake::ReaderChoices reader_choices_of(const ExamineOptions& options) {
  stocktake::ReaderChoices out;
  if (options.place) out.query.zone = options.place->zone;
  out.place_names =
      options.place_names ? options.place_names : std::make_shared<const geo::PlaceNames>();
  for (const TrustedKey& file : options.trust.keys) {
    if (const auto keys = crypto::parse_public_keys(text_of(file.content)))
      out.beacons.push_back(keys->sign);
  }
  out.challenges = options.trust.charters;
  return out;
}

MeasuredPlace measured_place_of(const locate::Location& location) {
  if (!location.has_zone) return {errc::dossier_region_unnamed, location.finding};
  const evidence::Basis basis = basis_of(location);
  const bool is_strangers = basis.shown() > 0 && !location.observation.is_trusted;
  return {is_strangers ? errc::dossier_stranger : location.verdict.reason, location.finding, basis};
}

void add_place_findings(const stocktake::StocktakeResult& result, Exhibit& out) {
  const std::vector<std::string> names = stocktake::gpu_names_of(result);
  std::map<std::pair<Errc, Translated>, Finding> findings;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const stocktake::GpuResult& gpu = result.accelerators[i];
    const bool is_collected =
        gpu.is_from_bmc && gpu.timing && gpu.standing != stocktake::GpuStatus::refused;
    const bool missed_audit = result.image && gpu.standing == stocktake::GpuStatus::missing;
    if (!gpu.location && !is_collected && !missed_audit) continue;
    const MeasuredPlace place =
        gpu.location ? measured_place_of(*gpu.location)
                     : MeasuredPlace{is_collected ? errc::dossier_collector : gpu.reason.code, {}};
    Finding& finding =
        findings
            .try_emplace({place.reason, place.sentence},
                         finding_of(Proof::place, Bearing::open, place.reason, Level::host_signed))
            .first->second;
    finding.words = place.sentence;
    support(finding, {names[i]}, place.basis);
  }
  for (auto& [key, finding] : findings)
    out.findings.push_back(std::move(finding));
}

}  // namespace daymark::dossier::internal
