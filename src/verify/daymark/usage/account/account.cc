#include "daymark/usage/account/account.h"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <map>
#include <set>

#include "daymark/base/text.h"
#include "daymark/usage/account/chip_meter_internal.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/recording_file.h"

namespace daymark::usage {

namespace {

constexpr double peak_max = 1e9;
constexpr double clock_ratio_max = 2;

Result<void> check(const AccountOptions& options) {
  const auto wrong = [](FieldId field) { return fail(errc::usage_options, field); };
  const double peak = options.peak_tera_ops;
  const bool peak_known = peak > 0 && peak <= peak_max;  // false for what is no number
  if (!peak_known) return wrong(field::peak);
  const ClockRange& clock = options.clock;
  const bool ordered = clock.lowest >= 0 && clock.lowest <= clock.highest;
  const bool bounded = clock.highest <= clock_ratio_max;
  if (!ordered || !bounded) return wrong(field::clock_range);
  if (options.interval < seconds(1) || options.interval > days(31)) return wrong(field::interval);
  if (options.gap < Millis{1}) return wrong(field::interval);
  return ok();
}

Result<Account> account_samples(TelemetryReader& reader, Accountant accountant) {
  std::set<unsigned> gpus;
  while (true) {
    DAYMARK_TRY(const auto sample, reader.next());
    if (!sample) break;
    const bool is_first = gpus.insert(sample->gpu).second;
    if (is_first) accountant.set_model(sample->gpu, reader.model(sample->gpu));
    DAYMARK_CHECK(accountant.add(*sample));
  }
  DAYMARK_TRY(Account out, std::move(accountant).finish());
  out.notes = reader.notes();
  out.input = reader.summary();
  for (ChipAccount& chip : out.chips) {
    chip.name = reader.name(chip.gpu);
    gpus.erase(chip.gpu);
  }
  if (!gpus.empty()) {
    const std::string first = reader.name(*gpus.begin());
    out.input.add_note(
        {"single_samples", recording_phrase::single_samples.format_all(gpus.size(), first), true});
  }
  return out;
}

}  // namespace

ledger::Peak ledger_peak(const AccountOptions& options) {
  return {{static_cast<std::uint64_t>(std::ceil(options.peak_tera_ops))}};
}

struct Accountant::State {
  explicit State(const AccountOptions& chosen) : options(chosen) {}

  /// With the peak of the chip's model, where that is known.
  [[nodiscard]] AccountOptions options_for(unsigned gpu) const {
    const auto named = models.find(gpu);
    AccountOptions out = options;
    if (named == models.end() || !options.peak_of) return out;
    if (const std::optional<ChipPeak> peak = options.peak_of(named->second)) {
      out.peak_tera_ops = peak->tera_ops;
      out.peak_clock_mhz = peak->clock_mhz;
      out.is_peak_upper_bound = peak->is_upper_bound;
    }
    return out;
  }

  AccountOptions options;
  std::map<unsigned, std::string> models;
  std::map<unsigned, ChipMeter> chips;
  std::vector<UsageInterval> complete;
  std::size_t intervals = 0;
};

Accountant::Accountant(std::unique_ptr<State> state) : state_(std::move(state)) {}

Accountant::~Accountant() = default;
Accountant::Accountant(Accountant&&) noexcept = default;
Accountant& Accountant::operator=(Accountant&&) noexcept = default;

Result<Accountant> Accountant::create(const AccountOptions& options) {
  DAYMARK_CHECK(check(options));
  return Accountant(std::make_unique<State>(options));
}

Result<void> Accountant::add(const Sample& sample) {
  const auto at = state_->chips.find(sample.gpu);
  if (at == state_->chips.end()) {
    state_->chips.try_emplace(sample.gpu, state_->options_for(sample.gpu), sample);
    return ok();
  }
  const std::size_t before = state_->complete.size();
  // One step may close many intervals, so they are counted before they are made.
  const std::size_t more = at->second.intervals_until(sample.at);
  const bool keeps = state_->options.keeps_intervals;
  const std::size_t most = keeps ? usage_intervals_max : 100 * usage_intervals_max;
  if (state_->intervals + more > most) return fail(errc::usage_intervals);
  // Growing a large vector would need its memory twice, but unused capacity takes none.
  if (before + more > usage_intervals_max / 8) state_->complete.reserve(usage_intervals_max);
  DAYMARK_CHECK(at->second.add(sample, state_->complete));
  state_->intervals += state_->complete.size() - before;
  if (!keeps) state_->complete.clear();
  return ok();
}

void Accountant::set_model(unsigned gpu, const std::string& model) {
  if (!model.empty()) state_->models[gpu] = model;
}

std::vector<UsageInterval> Accountant::take_complete() {
  state_->intervals -= state_->complete.size();
  return std::exchange(state_->complete, {});
}

Result<Account> Accountant::finish() && {
  Account out;
  out.options = state_->options;
  out.intervals = std::move(state_->complete);
  for (auto& [gpu, meter] : state_->chips) {
    if (meter.summary().samples < 2) continue;
    meter.close(out.intervals);
    out.chips.push_back(meter.summary());
    out.chips.back().model = state_->models[gpu];
    DAYMARK_TRY(out.total, ledger::add(out.total, out.chips.back().use));
  }
  if (out.chips.empty()) return fail(errc::telemetry_empty);
  if (!out.options.keeps_intervals) out.intervals.clear();
  std::sort(out.intervals.begin(), out.intervals.end(),
            [](const UsageInterval& a, const UsageInterval& b) {
              return std::pair(a.gpu, a.start) < std::pair(b.gpu, b.start);
            });
  return out;
}

Result<Account> account_stream(std::istream& input, const AccountOptions& options) {
  DAYMARK_TRY(auto accountant, Accountant::create(options));
  auto reader = TelemetryReader::open(input, options.telemetry);
  if (!reader) return std::unexpected(reader.error().error);
  return account_samples(*reader, std::move(accountant));
}

Outcome<Account> account_file(const std::string& path, const AccountOptions& options) {
  DAYMARK_TRY(auto accountant, Accountant::create(options));
  std::ifstream input;
  DAYMARK_TRY(auto reader, open_recording(path, options.telemetry, input));
  return about(account_samples(reader, std::move(accountant)), path);
}

std::vector<ledger::UsageRecord> records_of(std::span<const UsageInterval> intervals,
                                            const RecordContext& context, Random& random) {
  std::vector<ledger::UsageRecord> out;
  for (const UsageInterval& interval : intervals) {
    ledger::UsageRecord record;
    record.chip = context.chip;
    record.boot = context.boot;
    record.sequence = context.sequence + out.size();
    record.start = context.start + interval.start;
    record.end = context.start + interval.end;
    record.use = interval.use;
    record.level = context.level;
    record.job = context.job;
    record.salt = random.draw<16>();
    out.push_back(record);
  }
  return out;
}

}  // namespace daymark::usage
