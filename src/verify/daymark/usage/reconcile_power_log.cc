#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/reconcile_power.h"
#include "daymark/usage/telemetry_cells_internal.h"

namespace daymark::usage {

namespace {

using Cells = std::vector<std::string_view>;

/// Years of a value a second.
constexpr std::size_t power_log_max = std::size_t{1} << 30U;

/// Ten racks of the largest kind.
constexpr double machine_watts_most = 2e6;

struct PowerColumns {
  std::size_t time = 0;
  std::size_t watts = 1;
  bool has_names = false;
};

bool is_time(std::string_view name) {
  return name == "t_s" || name.contains("time") || name.contains("date");
}

bool is_power(std::string_view name) {
  return name.contains("power") || name.contains("watt") || name.ends_with("_w");
}

/// By the names in the first line; a line of values has none.
Result<PowerColumns> columns_in(const Cells& first) {
  if (first.size() >= 2 && internal::read_time(first[0])) return PowerColumns{};
  std::vector<std::string> names;
  std::ranges::transform(first, std::back_inserter(names),
                         [](std::string_view name) { return ascii_lower(name); });
  const auto time = std::ranges::find_if(names, is_time);
  const auto watts = std::ranges::find_if(names, is_power);
  if (time == names.end() || watts == names.end()) return fail(errc::power_header);
  return PowerColumns{static_cast<std::size_t>(time - names.begin()),
                      static_cast<std::size_t>(watts - names.begin()), true};
}

class PowerLog {
 public:
  PowerLog(const std::string& text, std::optional<UnixMillis> began)
      : input_(text), table_(input_), began_(began) {}

  Result<std::vector<PowerSample>> read() {
    std::vector<PowerSample> out;
    DAYMARK_TRY(bool more, find_columns());
    while (more) {
      DAYMARK_CHECK(add_line(out));
      DAYMARK_TRY(more, table_.next(cells_));
    }
    if (out.empty()) return fail(errc::power_empty);
    return out;
  }

  [[nodiscard]] std::uint64_t line() const { return table_.line(); }

  /// The line, and its cells of time and watts where `error` is about them.
  [[nodiscard]] std::string where(Errc error) const {
    std::string out = fmt::format("line {}", line());
    if (error != errc::power_value) return out;
    for (const std::size_t column : {columns_.time, columns_.watts})
      if (column < cells_.size()) out += fmt::format(", \"{}\"", cells_[column]);
    return out;
  }

 private:
  /// Goes to the first line of values, which may stand below a title and names; false where there
  /// is none.
  Result<bool> find_columns() {
    constexpr int title_lines = 20;
    for (int line = 0; line < title_lines; ++line) {
      DAYMARK_TRY(const bool more, table_.next(cells_));
      if (!more) break;
      const Result<PowerColumns> found = columns_in(cells_);
      // Below a title a line of values could be one of any other quantity.
      if (found && (found->has_names || line == 0)) {
        columns_ = *found;
        return columns_.has_names ? table_.next(cells_) : true;
      }
      table_.forget_separator();
    }
    return fail(errc::power_header);
  }

  Result<void> add_line(std::vector<PowerSample>& out) {
    if (cells_.size() <= std::max(columns_.time, columns_.watts)) return fail(errc::power_value);
    const internal::Cell watts =
        internal::read_number(cells_[columns_.watts], 1, table_.separator() == ';');
    if (watts.kind == internal::CellKind::missing) return ok();
    const auto time = internal::read_time(cells_[columns_.time]);
    const bool is_possible = watts.value >= 0 && watts.value <= machine_watts_most;
    if (watts.kind == internal::CellKind::wrong || !is_possible || !time) {
      return fail(errc::power_value);
    }
    DAYMARK_TRY(const UnixMillis at, moment(*time));
    out.push_back({at, watts.value});
    return ok();
  }

  /// No log began before 2001: a smaller number counts from its start.
  [[nodiscard]] Result<UnixMillis> moment(const internal::ReadTime& time) const {
    constexpr double year_2001 = 1e9;
    constexpr double year_9999 = 2.5e11;
    const bool is_absolute = time.is_date || time.seconds >= year_2001;
    const bool is_known = (is_absolute || began_) && time.seconds >= 0 && time.seconds < year_9999;
    if (!is_known) return fail(errc::power_value);
    const Millis since{static_cast<std::int64_t>(time.seconds * 1000)};
    return (is_absolute ? UnixMillis{} : *began_) + since;
  }

  std::istringstream input_;
  TableReader table_;
  std::optional<UnixMillis> began_;
  PowerColumns columns_;
  Cells cells_;
};

}  // namespace

Result<std::vector<PowerSample>> parse_power_log(const std::string& text,
                                                 std::optional<UnixMillis> began) {
  PowerLog log(text, began);
  Result<std::vector<PowerSample>> out = log.read();
  if (out) return out;
  return fail(out.error().code, field::line, static_cast<std::uint32_t>(log.line()));
}

Outcome<std::vector<PowerSample>> read_power_log(const std::string& path,
                                                 std::optional<UnixMillis> began) {
  DAYMARK_TRY(const std::string text, read_text(path, power_log_max));
  PowerLog log(text, began);
  Result<std::vector<PowerSample>> out = log.read();
  if (out) return *std::move(out);
  return refuse(out.error().code, path, log.where(out.error().code));
}

}  // namespace daymark::usage
