// Turns the locations from bundles and stocktakes into findings for the check `place`.
#pragma once

#include "daymark/dossier/subject_internal.h"
#include "daymark/inventory/stocktake/claims.h"

namespace daymark::dossier::internal {

/// The declared location, and the beacons and challenges that the reader trusts.
[[nodiscard]] stocktake::ReaderChoices reader_choices_of(const ExamineOptions& options);

struct MeasuredPlace {
  Errc reason{};
  Translated sentence;
  evidence::Basis basis = evidence::Basis::not_shown();
};

/// Without a declared location, the region is named but shows nothing.
[[nodiscard]] MeasuredPlace measured_place_of(const locate::Location& location);

void add_place_findings(const stocktake::StocktakeResult& result, Exhibit& out);

}  // namespace daymark::dossier::internal
