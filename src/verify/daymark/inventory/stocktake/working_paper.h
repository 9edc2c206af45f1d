// The parts of the stocktake page that make it an auditor's working paper.
#pragma once

#include <string>

#include "daymark/inventory/stocktake/page.h"
#include "daymark/inventory/stocktake/sample.h"

namespace daymark::stocktake {

/// An empty name leaves a line to fill in by hand.
struct WorkingPaper {
  std::string auditor;
  std::string audited;
  SamplePlan sample;
};

[[nodiscard]] std::string render_page(const StocktakeResult& judgement, const WorkingPaper& paper,
                                      Language language);

}  // namespace daymark::stocktake
