// The page of a stocktake as an auditor's working paper.
#pragma once

#include <string>

#include "daymark/inventory/stocktake/page.h"
#include "daymark/inventory/stocktake/sample.h"

namespace daymark::stocktake {

/// A name that is empty leaves a line to fill in by hand.
struct WorkingPaper {
  std::string auditor;
  std::string audited;
  SamplePlan sample;
};

[[nodiscard]] std::string render_page(const StocktakeResult& judgement, const WorkingPaper& paper,
                                      Language language);

namespace internal {

/// Who counted for whom, and when.
[[nodiscard]] std::string parties_html(const StocktakeResult& judgement, const WorkingPaper& paper,
                                       Language language);
/// Expected, counted and difference by hall and model.
[[nodiscard]] std::string totals_html(const StocktakeResult& judgement, Language language);
[[nodiscard]] std::string sample_html(const StocktakeResult& judgement, const SamplePlan& plan,
                                      Language language);
[[nodiscard]] std::string signatures_html(const WorkingPaper& paper, Language language);

}  // namespace internal

}  // namespace daymark::stocktake
