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

namespace internal {

/// The auditor, the audited party and the time of the count.
[[nodiscard]] std::string parties_html(const StocktakeResult& judgement, const WorkingPaper& paper,
                                       Language language);
/// The expected and counted GPUs and their difference, by site and model.
[[nodiscard]] std::string totals_html(const StocktakeResult& judgement, Language language);
[[nodiscard]] std::string sample_html(const StocktakeResult& judgement, const SamplePlan& plan,
                                      Language language);
[[nodiscard]] std::string signatures_html(const WorkingPaper& paper, Language language);

}  // namespace internal

}  // namespace daymark::stocktake
