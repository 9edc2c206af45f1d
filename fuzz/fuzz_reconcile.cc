// For any accounting file or power log, every row is used or skipped, and every comparison has a
// number and, if it is a difference, a cause.
#include <cmath>
#include <cstdlib>

#include "daymark/usage/reconcile/reconcile_power.h"

namespace {

void check_rows(const daymark::InputSummary& input) {
  if (input.rows_used + input.rows_skipped() != input.rows_read) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark;
  const std::string text(text_of({data, size}));
  if (auto log = usage::parse_power_text(text, {.began = UnixMillis{}})) {
    check_rows(log->input);
    if (usage::compare_power_log({}, *log, "")) std::abort();
  }
  const auto accounting = usage::parse_sacct(text, {.node = "n2", .recorded_jobs = {{"7"}}});
  if (!accounting) return 0;
  check_rows(accounting->input);
  usage::Statement statement;
  statement.lines.resize(1);
  statement.lines[0].job = "slurm:7";
  statement.lines[0].use = {{}, {}, {3600}, {3'600'000}};
  for (const usage::Comparison& one : usage::compare_jobs(statement, *accounting)) {
    if (std::isnan(one.told.value_or(0)) || one.agrees() != one.cause.empty()) std::abort();
  }
  return 0;
}
