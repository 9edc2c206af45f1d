// Whatever telemetry is accounted, the chip's ledger takes every interval, bounds are in order and
// the intervals add up to the total.
#include <cstdlib>
#include <map>
#include <sstream>
#include <utility>

#include "daymark/ledger/sum_tree.h"
#include "daymark/usage/account/account.h"

namespace {

using namespace daymark;

class NoRandom final : public Random {
 public:
  void fill(MutableBytes out) override {
    for (Byte& byte : out)
      byte = 0;
  }
};

/// Every row is used or skipped, and each GPU's samples are in order.
void check_reader(const std::string& text) {
  std::istringstream input(text);
  auto reader = usage::TelemetryReader::open(input, {});
  if (!reader) return;
  std::map<unsigned, Millis> times;
  while (const std::optional<usage::Sample> sample = reader->next().value()) {
    if (sample->at < std::exchange(times[sample->gpu], sample->at)) std::abort();
  }
  const InputSummary& summary = reader->summary();
  if (summary.rows_used + summary.rows_skipped() != summary.rows_read) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check_reader(std::string(text_of({data, size})));
  std::istringstream input{std::string(text_of({data, size}))};
  usage::AccountOptions options;
  options.peak_tera_ops = 989.4;
  options.interval = hours(1);
  const auto account = usage::account_stream(input, options);
  if (!account) return 0;
  NoRandom random;
  ledger::Sums total;
  for (const auto& record : usage::records_of(account->intervals, {}, random)) {
    if (!ledger::check_plausible(record, usage::ledger_peak(options))) std::abort();
    const auto sum = ledger::add(total, record.use);
    if (!sum) std::abort();
    total = *sum;
  }
  if (total != account->total || usage::to_json(*account, "input").empty()) std::abort();
  return 0;
}
