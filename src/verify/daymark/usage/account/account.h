// Turns telemetry into chip time, energy and operations with bounds.
//
// Operations, between two samples:
//   with activity and clock low, high = activity x peak x clock / peak's clock, 10 % less and more
//   with tensor activity    low  = activity x peak x lowest clock ratio
//                           high = activity x peak x highest clock ratio
//   without                 low  = 0, high = peak where a program ran, else 0
//   nothing known, or a gap low  = 0, high = peak
// Where the clock was not recorded activity alone overstates: on three H100 runs of known work
// activity x peak was 13 to 23 % above the truth. `peak` is the catalogue's figure for one
// precision; work at a faster precision (FP8) than the stated one is outside the bounds.
//
// All of it is the host's word: a host that lies here is not found out here.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <ostream>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/level.h"
#include "daymark/base/random.h"
#include "daymark/ledger/record.h"
#include "daymark/usage/gpu_time.h"
#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::usage {

/// The chip's clock as a share of that at which the peak holds.
struct ClockRange {
  double lowest = 0.5;
  double highest = 1.0;
};

struct ChipPeak {
  double tera_ops = 0;   ///< 10^12 operations a second
  double clock_mhz = 0;  ///< at which it has them; 0: unknown
  /// The model's own peak is unknown and at most `tera_ops`, so the lower bound is 0.
  bool is_upper_bound = false;
};

/// The peak of a model by the name that its driver gives it; none for a stranger.
using PeakOfModel = std::function<std::optional<ChipPeak>(const std::string& model)>;

struct AccountOptions {
  /// 10^12 operations a second of one chip.
  double peak_tera_ops = 0;
  /// The clock at which it has that peak; 0: unknown, and recorded clocks say nothing.
  double peak_clock_mhz = 0;
  ClockRange clock;
  /// Span of one record.
  Millis interval = minutes(1);
  /// Samples further apart than this leave the time between them unknown.
  Millis gap = seconds(10);
  /// Asked for each chip whose model a stream or file names; its answer counts in place of the
  /// peak above.
  PeakOfModel peak_of = {};  // NOLINT(readability-redundant-member-init)
  /// As ChipPeak::is_upper_bound, for `peak_tera_ops`.
  bool is_peak_upper_bound = false;
  /// If false, intervals are only added up. That saves memory, and allows 100 times as many.
  bool keeps_intervals = true;
  /// How a stream or file is read.
  TelemetryOptions telemetry = {};  // NOLINT(readability-redundant-member-init)
};

/// The peak as the ledger takes it: rounded up.
[[nodiscard]] ledger::Peak ledger_peak(const AccountOptions& options);

/// What the bounds of operations rest on.
enum class Basis { tensor_activity, utilisation, nothing };

/// A time of which nothing is known: no sample, or sensors that contradict each other.
struct UnknownSpan {
  Millis start;
  Millis end;
};

/// Most of them that an account lists; the sum counts all.
inline constexpr std::size_t unknown_spans_max = 1000;

/// One chip in one interval.
struct UsageInterval {
  unsigned gpu = 0;
  Millis start;
  Millis end;
  ledger::Sums use;
  /// The weakest within the interval.
  Basis basis = Basis::tensor_activity;
  /// Like the energy, it is interpolated between two samples, however far apart they are.
  Activity activity = {};  // NOLINT(readability-redundant-member-init)
};

/// Time without samples, and the energy that was interpolated for it. Energy that a counter
/// measured during that time is not included.
struct GapEstimate {
  Millis time;
  double joules = 0;

  void add(const GapEstimate& more) {
    time = time + more.time;
    joules += more.joules;
  }
};

/// One chip over the whole telemetry.
struct ChipAccount {
  unsigned gpu = 0;
  std::uint64_t samples = 0;
  Millis span;
  /// Time in which a program ran, by samples.
  Millis busy;
  /// Time between samples that are too far apart, and time in which a chip draws the power of work
  /// and says that it has none.
  Millis unknown;
  std::vector<UnknownSpan> unknown_spans = {};  // NOLINT(readability-redundant-member-init)
  ledger::Sums use;
  /// Energy from power over time, and from the chip's counter where there is one: two sources of
  /// one fact.
  double integrated_joules = 0;
  std::optional<double> counter_joules;
  /// Time with neither power nor counter: its energy counts as none.
  Millis energy_unknown = {};           // NOLINT(readability-redundant-member-init)
  bool counter_in_millijoules = false;  ///< as power over time shows; it is converted
  /// Times the counter went back.
  std::uint64_t counter_resets = 0;
  Basis basis = Basis::tensor_activity;
  std::string model = {};  // NOLINT(readability-redundant-member-init) where the telemetry has it
  /// What its operations were counted with.
  ChipPeak peak = {};  // NOLINT(readability-redundant-member-init)
  /// From TelemetryReader::name(), if the samples came from a stream or file.
  std::string name = {};  // NOLINT(readability-redundant-member-init)
  /// The upper quartile of the times between two samples, approximately.
  Millis usual_step = {};  // NOLINT(readability-redundant-member-init)
  /// What `use` includes for the times between samples that exceed AccountOptions::gap.
  GapEstimate in_gaps = {};  // NOLINT(readability-redundant-member-init)
  /// The part of `in_gaps` whose gaps are more than about ten usual steps long.
  GapEstimate in_long_gaps = {};  // NOLINT(readability-redundant-member-init)
};

struct Account {
  AccountOptions options;
  std::vector<ChipAccount> chips;
  /// Sorted by chip, then by time.
  std::vector<UsageInterval> intervals;
  ledger::Sums total;
  TelemetryNotes notes = {};  // NOLINT(readability-redundant-member-init)
  /// What became of the rows, if the samples came from a stream or file.
  InputSummary input = {};  // NOLINT(readability-redundant-member-init)
};

/// Most intervals of one account.
inline constexpr std::size_t usage_intervals_max = 1'000'000;

/// Takes samples as they come; those of one chip in order of time, equal times allowed (recorders
/// round). Not thread-safe.
class Accountant {
 public:
  /// Errors: errc::usage_options.
  [[nodiscard]] static Result<Accountant> create(const AccountOptions& options);

  ~Accountant();
  Accountant(const Accountant&) = delete;
  Accountant& operator=(const Accountant&) = delete;
  Accountant(Accountant&&) noexcept;
  Accountant& operator=(Accountant&&) noexcept;

  /// Errors: errc::telemetry_order, errc::usage_intervals.
  [[nodiscard]] Result<void> add(const Sample& sample);

  /// Before a chip's first sample: what it is, for AccountOptions::peak_of.
  void set_model(unsigned gpu, const std::string& model);

  /// The intervals that are complete by now, each handed out once; for a meter that runs on.
  [[nodiscard]] std::vector<UsageInterval> take_complete();

  /// Closes the last intervals. Errors: errc::telemetry_empty, errc::ledger_overflow.
  [[nodiscard]] Result<Account> finish() &&;

 private:
  struct State;

  explicit Accountant(std::unique_ptr<State> state);

  std::unique_ptr<State> state_;
};

/// A whole stream. Errors: those of TelemetryReader and Accountant.
[[nodiscard]] Result<Account> account_stream(std::istream& input, const AccountOptions& options);

/// A whole file of at most 8 GiB. Errors: errc::file_not_opened, errc::telemetry_file_size and
/// those above, with the file as the subject.
[[nodiscard]] Outcome<Account> account_file(const std::string& path, const AccountOptions& options);

/// What telemetry doesn't say and a record needs.
struct RecordContext {
  ChipId chip;
  BootId boot;
  JobId job;
  /// The time of t_s = 0.
  UnixMillis start;
  /// The number of the first record.
  std::uint64_t sequence = 0;
  Level level = Level::host_signed;
};

/// The intervals of one chip as records for its ledger, freshly salted.
[[nodiscard]] std::vector<ledger::UsageRecord> records_of(std::span<const UsageInterval> intervals,
                                                          const RecordContext& context,
                                                          Random& random);

/// One JSON object; sums above 2^53 as strings.
[[nodiscard]] std::string to_json(const Account& account, const std::string& file);
/// Writes the same object without holding all of it in memory.
void write_json(const Account& account, const std::string& file, std::ostream& out);

[[nodiscard]] std::string to_text(const Account& account, const std::string& file);
/// `language` applies to the remark on gaps and to the summary of the input.
[[nodiscard]] std::string to_text(const Account& account, const std::string& file,
                                  Language language);

}  // namespace daymark::usage
