// Whatever an exporter serves, each GPU has its own number, and what was read can be written and is
// read again.
#include <cstdlib>
#include <set>

#include <fmt/format.h>

#include "daymark/base/bytes.h"
#include "daymark/usage/exporter/exporter_page.h"

namespace {

using namespace daymark;

std::string page_of(const std::vector<usage::ExporterChip>& chips) {
  std::string out;
  for (const usage::ExporterChip& chip : chips) {
    const auto put = [&](std::string_view name, const std::optional<double>& value) {
      if (value) out += fmt::format("{}{{gpu=\"{}\"}} {}\n", name, chip.sample.gpu, *value);
    };
    put("DCGM_FI_DEV_POWER_USAGE", chip.sample.watts);
    put("DCGM_FI_PROF_PIPE_TENSOR_ACTIVE", chip.sample.tensor_active);
    put("DCGM_FI_DEV_SM_CLOCK", chip.sample.clock_mhz);
  }
  return out;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto chips = usage::parse_exporter_page(text_of({data, size}));
  if (!chips) return 0;
  std::set<unsigned> numbers;
  for (const usage::ExporterChip& chip : *chips) {
    if (!numbers.insert(chip.sample.gpu).second) std::abort();
  }
  const std::string page = page_of(*chips);
  const auto again = usage::parse_exporter_page(page);
  if (!again || page_of(*again) != page) std::abort();
  return 0;
}
