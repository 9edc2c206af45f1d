#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_number.h"
#include "daymark/base/text.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/reconcile/accounting_phrases_internal.h"
#include "daymark/usage/reconcile/reconcile_power.h"
#include "daymark/usage/reconcile/reconcile_rows_internal.h"

namespace daymark::usage {

namespace {

/// Ten racks of the largest kind draw less than this.
constexpr double machine_watts_most = 2e6;

/// A machine with a GPU draws more than this, so a log that stays below it is not in watts.
constexpr double machine_watts_least = 20;

/// A cell with a date, or with a number of seconds.
struct PowerLogTime {
  double seconds = 0;
  bool is_date = false;
};

std::optional<PowerLogTime> read_power_time(std::string_view text, TimeParser& dates) {
  std::optional<Millis> date = dates.read(text);
  const std::optional<NumberWithUnit> number = date ? std::nullopt : NumberParser(';').read(text);
  if (!date && (!number || !number->unit.empty() || std::abs(number->number) >= 1e19))
    return std::nullopt;
  if (!date) date = dates.read_serial_date(text, number->number);
  const Millis time = date ? *date : Millis{unix_time_of(std::max(number->number, -1.0)).value};
  return PowerLogTime{static_cast<double>(time.value) / 1000, date.has_value()};
}

/// A row above the values that was not recognised as a header.
struct PowerLogHeading {
  std::uint64_t line = 0;
  std::string text;
  std::vector<std::string> cells;
};

class PowerLogReader {
 public:
  PowerLogReader(DecodingStream& input, const PowerLogOptions& options)
      : options_(options), rows_(input, out_.input), dates_(options.time_zone) {}

  Outcome<PowerLog> read() && {
    out_.input.format = "power log";
    DAYMARK_TRY(bool more, find_columns());
    while (more) {
      DAYMARK_CHECK(take_row());
      DAYMARK_TRY(more, rows_.next());
    }
    if (out_.samples.empty()) return rows_.failure(errc::power_empty);
    DAYMARK_CHECK(finish_times());
    const double most = std::ranges::max(out_.samples, {}, &PowerSample::watts).watts;
    if (most > 0 && most < machine_watts_least && !options_.unit_watts) {
      return refuse(errc::power_unit, "", fmt::format("the highest value is {} W", most));
    }
    if (has_day_numbers()) {
      return refuse(errc::power_value, "",
                    "the times look like a spreadsheet's day numbers; format them as dates");
    }
    if (const std::uint64_t empty = out_.input.rows_skipped(SkipReason::unused); empty > 0) {
      out_.input.add_note(
          {"no_reading",
           accounting_phrase::no_reading.format_all(empty, empty + out_.samples.size()),
           empty > out_.samples.size()});
    }
    return std::move(out_);
  }

 private:
  /// The log is compared with records in UTC, so its times must be unambiguous.
  Outcome<void> finish_times() {
    const TimeGaps& gaps = dates_.gaps();
    if (gaps.date) return refuse(errc::power_value, "", "the times have no date or no year");
    if (gaps.order) return refuse(errc::power_value, "", "the order of day and month is unclear");
    if (gaps.zone_name) {
      return refuse(errc::power_value, "",
                    "the name of the time zone is ambiguous; give the zone with --time-zone");
    }
    if (gaps.zone) out_.input.add_note({"times_as_utc", accounting_phrase::times_as_utc});
    for (PowerSample& sample : out_.samples)
      sample.time = sample.time + dates_.correction();
    return {};
  }

  /// A spreadsheet counts days since 1900. Read as seconds, they are closer together than the
  /// samples of any management controller.
  [[nodiscard]] bool has_day_numbers() const {
    if (has_absolute_times_ || !options_.began) return false;
    constexpr std::int64_t year_2009 = 40'000'000;
    constexpr std::int64_t year_2064 = 60'000'000;
    constexpr std::int64_t interval_millis_least = 50;
    const auto [first, last] = std::ranges::minmax(out_.samples, {}, &PowerSample::time);
    const std::int64_t start = first.time.value - options_.began->value;
    return start >= year_2009 && start < year_2064 &&
           last.time.value - first.time.value <
               interval_millis_least * (std::ssize(out_.samples) - 1);
  }

  /// Goes to the first row of values, and returns false if there is none.
  Outcome<bool> find_columns() {
    // Below a title, a row of values without a header could be about any other quantity.
    bool has_title = false;
    std::optional<PowerLogHeading> above;
    while (out_.input.rows_read < internal::ComparedRows::title_rows_max) {
      DAYMARK_TRY(const bool more, rows_.next());
      if (!more) break;
      const std::vector<std::string_view>& cells = rows_.cells();
      TimeParser probe;
      const bool has_values = cells.size() >= 2 && read_power_time(cells[0], probe);
      if (has_values && !has_title) {
        DAYMARK_TRY(columns_, internal::power_columns_without_header(cells, options_.columns));
        describe_columns({});
        return true;
      }
      if (above && has_values && above->cells.size() == cells.size()) return take_heading(*above);
      if (above) out_.input.skip(SkipReason::title, {above->line}, above->text);
      DAYMARK_TRY(const bool is_header, take_header());
      if (is_header) return rows_.next();
      has_title = has_title || !rows_.is_decoration();
      above = keep_or_skip_row(has_values);
      rows_.forget_separator();
    }
    return refuse(errc::power_header, "");
  }

  /// Returns the current row if it may turn out to be the header, and skips it otherwise.
  std::optional<PowerLogHeading> keep_or_skip_row(bool has_values) {
    if (has_values || rows_.is_decoration() || rows_.separator() == ' ') {
      rows_.skip(has_values ? SkipReason::damaged : SkipReason::title);
      return std::nullopt;
    }
    const std::vector<std::string_view>& cells = rows_.cells();
    return PowerLogHeading{rows_.line(), std::string(rows_.text()), {cells.begin(), cells.end()}};
  }

  /// Uses the row directly above the values as the header, although it names no time or no power.
  Outcome<bool> take_heading(const PowerLogHeading& heading) {
    const std::vector<std::string_view> names(heading.cells.begin(), heading.cells.end());
    DAYMARK_TRY(auto found, internal::power_columns_in_header(names, options_.columns, true));
    if (!found) {
      const Error error{errc::power_header, no_field, static_cast<std::uint32_t>(heading.line)};
      return std::unexpected(Failure(
          error, "",
          fmt::format("line {} has the columns \"{}\"", heading.line, fmt::join(names, "\", \""))));
    }
    columns_ = *std::move(found);
    describe_columns(names);
    out_.input.skip(SkipReason::header, {heading.line}, heading.text);
    return true;
  }

  Outcome<bool> take_header() {
    // A title such as "Power over time" splits at its spaces, and must not pass for a header.
    const std::vector<std::string_view>& cells = rows_.cells();
    const bool is_sentence =
        rows_.separator() == ' ' && std::ranges::any_of(cells, [](std::string_view word) {
          return word == "of" || word == "by" || word == "for" || word == "over" || word == "$";
        });
    if (is_sentence) return false;
    DAYMARK_TRY(auto found, internal::power_columns_in_header(cells, options_.columns));
    if (!found) return false;
    columns_ = *std::move(found);
    describe_columns(cells);
    rows_.skip(SkipReason::header);
    return true;
  }

  /// `names` is empty if there is no header.
  void describe_columns(std::span<const std::string_view> names) {
    const auto add = [&](std::string_view meaning, std::size_t i) {
      out_.input.add_column(meaning,
                            names.empty() ? fmt::format("#{}", i + 1) : std::string(names[i]));
    };
    width_ = rows_.cells().size();
    if (columns_.date) add("date", *columns_.date);
    add("time", columns_.time);
    for (const internal::PowerColumn& column : columns_.power)
      add("power", column.index);
    if (columns_.power.size() > 1 && options_.columns.empty()) {
      out_.input.add_note({"supplies_summed", accounting_phrase::supplies_summed});
    }
  }

  [[nodiscard]] std::string_view cell(std::size_t index) const {
    return index < rows_.cells().size() ? rows_.cells()[index] : std::string_view();
  }

  /// A short row may be truncated within a number, and a long one has its cells in other columns.
  [[nodiscard]] bool has_all_cells() const {
    const std::vector<std::string_view>& cells = rows_.cells();
    std::size_t last_power = 0;
    for (const internal::PowerColumn& column : columns_.power)
      last_power = std::max(last_power, column.index);
    if (cells.size() <= width_) return cells.size() == width_ || cells.size() > last_power + 1;
    return std::ranges::all_of(std::span(cells).subspan(width_), [](std::string_view extra) {
      return extra.empty() || unit_factor(Dimension::power, extra) == 1;
    });
  }

  [[nodiscard]] std::optional<PowerLogTime> time_of_row() {
    const std::string_view time = cell(columns_.time);
    if (columns_.date && time.contains(':')) {
      const auto joined = read_power_time(fmt::format("{} {}", cell(*columns_.date), time), dates_);
      if (joined) return joined;
    }
    // A time without a date among whole ones is the remainder of a damaged line.
    const bool is_fragment = has_absolute_times_ && !dates_.gaps().date && time.find(':') <= 2;
    return is_fragment ? std::nullopt : read_power_time(time, dates_);
  }

  [[nodiscard]] CellValue watts_of_row() const {
    constexpr double usual_watts_min = 100;
    CellValue sum{CellKind::value, 0};
    for (const internal::PowerColumn& column : columns_.power) {
      const double unit = options_.unit_watts.value_or(column.unit_watts);
      const CellValue one =
          NumberParser(rows_.separator())
              .measure(cell(column.index), {Dimension::power, unit, usual_watts_min});
      if (one.kind == CellKind::wrong || one.value < 0) return {CellKind::wrong};
      if (one.kind == CellKind::missing) sum.kind = one.kind;
      sum.value += one.value;
    }
    return sum.value > machine_watts_most ? CellValue{CellKind::wrong} : sum;
  }

  void skip_damaged_row() {
    rows_.skip_damaged(errc::power_value, fmt::format(R"(, "{}", "{}")", cell(columns_.time),
                                                      cell(columns_.power.front().index)));
  }

  Outcome<void> take_row_without_time() {
    // Only a row of the table's shape is another header. An error message can have the same words.
    if (rows_.cells().size() > 1 && rows_.separator() != ' ') {
      DAYMARK_TRY(const bool is_header, take_header());
      if (is_header) return {};
    }
    if (rows_.is_decoration()) {
      rows_.skip(SkipReason::title);
    } else if (rows_.is_total()) {
      rows_.skip(SkipReason::total);
    } else {
      skip_damaged_row();
    }
    return {};
  }

  /// Averaging the rows of several hosts or sensors would give the power of none of them.
  Outcome<void> check_one_series() {
    std::string series;
    for (const std::size_t index : columns_.series)
      series.append(series.empty() ? "" : " ").append(cell(index));
    if (out_.samples.empty()) series_ = series;
    if (series == series_) return {};
    return rows_.failure(errc::power_series, fmt::format(R"(: "{}" and "{}")", series_, series));
  }

  Outcome<void> take_row() {
    // No log began before 2001, so a smaller number counts from the start of the log.
    constexpr double year_2001 = 1e9;
    constexpr double year_9999 = 2.5e11;
    const std::optional<PowerLogTime> time = time_of_row();
    if (!time) return take_row_without_time();
    const bool is_absolute = time->is_date || time->seconds >= year_2001;
    const double seconds = time->seconds * (is_absolute ? 1 : columns_.unit_seconds);
    const CellValue watts = watts_of_row();
    const bool is_valid =
        has_all_cells() && watts.kind != CellKind::wrong && seconds >= 0 && seconds < year_9999;
    // A small number among absolute times is the remainder of a damaged line.
    if (!is_valid || (!is_absolute && has_absolute_times_)) {
      skip_damaged_row();
    } else if (watts.kind == CellKind::missing) {
      rows_.skip(SkipReason::unused);
    } else if (!is_absolute && !options_.began) {
      return rows_.failure(errc::power_value,
                           ": if the times are seconds since the start, pass --power-began");
    } else {
      DAYMARK_CHECK(check_one_series());
      has_absolute_times_ = is_absolute;
      const UnixMillis origin = is_absolute ? UnixMillis{} : *options_.began;
      out_.samples.push_back({origin + Millis{std::llround(seconds * 1000)}, watts.value});
      out_.input.use();
    }
    return {};
  }

  const PowerLogOptions& options_;
  PowerLog out_;
  internal::ComparedRows rows_;
  TimeParser dates_;
  internal::PowerColumns columns_;
  std::size_t width_ = 0;  ///< The number of cells in the header or the first row.
  std::string series_;     ///< The host or sensor of the first sample.
  bool has_absolute_times_ = false;
};

Outcome<PowerLog> read_power_stream(std::istream& input, const PowerLogOptions& options) {
  DAYMARK_TRY(const auto decoded, DecodingStream::open(input, options.encoding));
  return PowerLogReader(*decoded, options).read();
}

const SkippedRow* first_damaged_power_row(const PowerLog& log) {
  const auto rows = std::ranges::find(log.input.skipped, SkipReason::damaged, &SkippedRows::reason);
  return rows == log.input.skipped.end() ? nullptr : &rows->examples.front();
}

}  // namespace

Outcome<PowerLog> load_power_log(const std::string& path, const PowerLogOptions& options) {
  DAYMARK_TRY(const auto file, internal::open_compared_file(path));
  Outcome<PowerLog> out = read_power_stream(*file, options);
  if (!out) return refuse(out.error().error.code, path, out.error().detail);
  return out;
}

Result<PowerLog> parse_power_text(const std::string& text, const PowerLogOptions& options) {
  std::istringstream input(text);
  Outcome<PowerLog> out = read_power_stream(input, options);
  if (out) return *std::move(out);
  return fail(out.error().error.code, field::line, out.error().error.offset);
}

Result<std::vector<PowerSample>> parse_power_log(const std::string& text,
                                                 std::optional<UnixMillis> began) {
  DAYMARK_TRY(PowerLog log, parse_power_text(text, {.began = began}));
  if (const SkippedRow* const row = first_damaged_power_row(log)) {
    return fail(errc::power_value, field::line, static_cast<std::uint32_t>(row->line));
  }
  return std::move(log.samples);
}

Outcome<std::vector<PowerSample>> read_power_log(const std::string& path,
                                                 std::optional<UnixMillis> began) {
  DAYMARK_TRY(PowerLog log, load_power_log(path, {.began = began}));
  if (const SkippedRow* const row = first_damaged_power_row(log)) {
    return refuse(errc::power_value, path, fmt::format("line {}, \"{}\"", row->line, row->text));
  }
  return std::move(log.samples);
}

}  // namespace daymark::usage
