// A model that is read is written to a text that reads the same, and its answers are probabilities.
#include <cmath>
#include <cstdlib>
#include <numeric>

#include "daymark/base/bytes.h"
#include "daymark/usage/workload/similarity.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark;
  const auto model = workload::parse_model(text_of({data, size}));
  if (!model) return 0;
  const std::string text = workload::to_json(*model);
  const auto again = workload::parse_model(text);
  if (!again || workload::to_json(*again) != text) std::abort();
  for (const double share : {0.0, 0.3, 1.0}) {
    const auto likeness = workload::likeness_of({share, share}, model->runs, model->variety);
    const double sum = std::accumulate(likeness.begin(), likeness.end(), 0.0);
    if (!(std::abs(sum - 1) < 1e-6)) std::abort();
  }
  return 0;
}
