// The summary of one GPU's usage on one UTC day (docs/spec/statements.md).
//
// A day has 24 hours, and an hour is a list of shares. Shares either have the same time, which they
// fill together, or do not overlap. The hash of an hour covers the time and size of each share in
// the clear and the rest as a hash, so a reader who is shown one share can see that no other share
// has its time. The GPU signs the hash of the day's head, which links to the day before.
#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/ids.h"
#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/usage/gpu_time.h"
#include "daymark/usage/job_labels.h"

namespace daymark::billing {

inline constexpr std::size_t label_text_max = 512;
inline constexpr std::size_t labels_max = 8192;

/// A text is empty if it is unknown.
struct Label {
  ByteArray<16> salt{};
  std::string job;
  std::string user = {};
  std::string account = {};
  std::string partition = {};
  std::string program = {};
  std::string pod_namespace = {};
  std::string workload = {};
  bool from_first_step = false;  ///< As in usage::JobLabel.

  friend bool operator==(const Label&, const Label&) = default;
};

/// A job whose label is lost is named by its ID. The result is the same for the same arguments.
[[nodiscard]] Label label_of(const JobId& job, const usage::JobLabels& labels);

/// Labels as they were read, each with the hash of its encoding.
struct HashedLabels {
  std::vector<Label> labels;
  std::vector<Digest> hashes;
};

[[nodiscard]] std::vector<Byte> print_label(const Label& label);
[[nodiscard]] Digest label_hash(const Label& label);

/// A CBOR array of labels. Errors: errc::cbor_*.
[[nodiscard]] std::vector<Byte> print_labels(std::span<const Label> labels);
[[nodiscard]] Result<HashedLabels> parse_labels(ByteView encoded);

using usage::Activity;
using usage::GpuTime;
using usage::TimeRange;

/// Days since 1970 in UTC.
using Day = std::int64_t;

/// The last day of the year 9999.
inline constexpr Day day_max = 2'932'896;
inline constexpr std::size_t hours_per_day = 24;
inline constexpr std::size_t metered_ranges_max = 4096;
/// These are far above what a GPU does in an hour.
inline constexpr std::uint64_t share_amount_max = std::uint64_t{1} << 40U;

[[nodiscard]] constexpr Day day_of(UnixMillis time) {
  return std::clamp<Day>(time.value / days(1).value, 0, day_max);
}

[[nodiscard]] constexpr TimeRange range_of_day(Day day) {
  return {UnixMillis{} + days(day), UnixMillis{} + days(day + 1)};
}

[[nodiscard]] constexpr TimeRange range_of_hour(Day day, std::size_t hour) {
  const UnixMillis start = range_of_day(day).start + hours(static_cast<std::int64_t>(hour));
  return {start, start + hours(1)};
}

/// The usage of a job, or of free time. Operations are in units of 10^12. Sums saturate.
struct Use {
  Millis held;
  std::uint64_t joules = 0;
  std::uint64_t ops_low = 0;
  std::uint64_t ops_high = 0;
  Activity activity = {};

  friend bool operator==(const Use&, const Use&) = default;

  void add(const Use& more);
};

/// As usage::prorate.
[[nodiscard]] Use prorate(const Use& use, const TimeRange& whole, const TimeRange& part);

/// How much of `range` the `ranges` cover. They are in order and do not overlap.
[[nodiscard]] Millis length_within(std::span<const TimeRange> ranges, const TimeRange& range);

/// A job had the same fraction of the GPU throughout `time`: `use.held` divided by its length.
struct Share {
  TimeRange time;
  std::uint32_t job = 0;  ///< 0 for free time, and otherwise one more than the index of its label.
  Use use;
  std::optional<Digest> hidden = {};  ///< If this is set, only `time` and `use.held` are known.

  friend bool operator==(const Share&, const Share&) = default;
};

struct Hour {
  std::vector<Share> shares;
  std::optional<Digest> hidden;  ///< If this is set, there are no `shares`.

  friend bool operator==(const Hour&, const Hour&) = default;
};

using Hours = std::array<Hour, hours_per_day>;

/// The part of a day's summary that has no information about jobs.
struct SummaryHead {
  ChipId chip;
  Day day = 0;
  /// The GPU will report no more usage before this time. It lies within the day or at its end.
  UnixMillis until;
  /// `until` and the hash of the GPU's previous summary. They are zero if there is none.
  UnixMillis previous_until;
  Digest previous{};
  std::vector<TimeRange> metered;  ///< The time that the shares fill, in order.
  Digest hours{};

  friend bool operator==(const SummaryHead&, const SummaryHead&) = default;

  [[nodiscard]] Millis metered_within(const TimeRange& range) const;
};

/// A head as it was read. Nothing in it is verified.
struct HashedHead {
  SummaryHead head;
  Digest hash{};
};

/// A complete summary, which only its host has.
struct Summary {
  SummaryHead head;
  std::vector<Label> labels;
  Hours hours;

  friend bool operator==(const Summary&, const Summary&) = default;
};

// The parsers accept only what the printers write, and check all ranges. Errors: errc::cbor_*.
[[nodiscard]] std::vector<Byte> print_head(const SummaryHead& head);
[[nodiscard]] Result<HashedHead> parse_head(ByteView encoded);
[[nodiscard]] Digest head_hash(ByteView encoded);

[[nodiscard]] std::vector<Byte> print_hours(const Hours& hours, Day day);
/// `labels` is the number of labels that the shares may refer to.
[[nodiscard]] Result<Hours> parse_hours(ByteView encoded, Day day, std::size_t labels);

[[nodiscard]] std::vector<Byte> print_summary(const Summary& summary);
[[nodiscard]] Result<Summary> parse_summary(ByteView encoded);

/// `labels` are the hashes of the labels that the shares refer to.
[[nodiscard]] Digest share_hash(const Share& share, std::span<const Digest> labels);
[[nodiscard]] Digest hour_hash(const Hour& hour, std::span<const Digest> labels);
[[nodiscard]] Digest hours_hash(const Hours& hours, std::span<const Digest> labels);

/// Checks that the hours are those of the head, and that the shares of each hour that is shown fill
/// its metered time exactly (PROTOCOL §15.2). Errors: errc::ledger_not_counted,
/// errc::ledger_chip_time, errc::usage_proof_order.
[[nodiscard]] Result<void> check_hours(const SummaryHead& head, const Hours& hours,
                                       std::span<const Digest> labels);

}  // namespace daymark::billing
