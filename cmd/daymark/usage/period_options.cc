#include "usage/period_options.h"

#include <cstdlib>
#include <ctime>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"

namespace daymark::cli {

namespace {

/// The C library takes a zone that it does not know for UTC, so its file is looked for first.
Outcome<billing::ZoneOffset> zone_offsets(const std::string& zone) {
  if (equals_ignore_case(zone, "UTC")) return [](UnixMillis) { return Millis{}; };
  const Result<UnixMillis> shifted = from_rfc3339("2000-01-01T00:00:00" + zone);
  if (shifted && (zone.starts_with('+') || zone.starts_with('-'))) {
    const Millis offset = *from_rfc3339("2000-01-01T00:00:00Z") - *shifted;
    if (offset.value % minutes(15).value == 0 && std::abs(offset.value) <= hours(14).value)
      return [offset](UnixMillis) { return offset; };
  }
  const char* const chosen = std::getenv("TZDIR");  // NOLINT(concurrency-mt-unsafe)
  const std::string file =
      std::string(chosen == nullptr ? "/usr/share/zoneinfo" : chosen) + "/" + zone;
  if (zone.contains('.') || !read_text(file).value_or("").starts_with("TZif")) {
    return refuse(errc::usage_wrong, "--time-zone",
                  "Expected a name such as Europe/Berlin or an offset such as +08:00, not " + zone +
                      ". Names are case-sensitive, and need the tzdata package.");
  }
  // NOLINTNEXTLINE(concurrency-mt-unsafe): there is no other thread yet
  ::setenv("TZ", (":" + file).c_str(), 1);
  ::tzset();
  return [](UnixMillis time) {
    const std::time_t second = time.value / 1000;
    std::tm local{};
    ::localtime_r(&second, &local);
    return seconds(local.tm_gmtoff);
  };
}

Outcome<billing::Day> day_argument(const char* option, const std::string& text) {
  const std::optional<billing::DateRange> dates = billing::dates_named(text);
  if (dates && dates->first == dates->last) return dates->first;
  return refuse(errc::usage_wrong, option, "Expected a date such as 2027-03-15, not " + text);
}

Outcome<billing::DateRange> dates_of(const PeriodOptions& options) {
  if (!options.month.empty()) {
    const std::optional<billing::DateRange> dates = billing::dates_named(options.month);
    if (dates && dates->first != dates->last) return *dates;
    return refuse(errc::usage_wrong, "--month",
                  "Expected a month such as 2027-03, not " + options.month);
  }
  if (options.from.empty())
    return refuse(errc::usage_wrong, "--month", "Give a month, or --from and --to.");
  billing::DateRange out;
  DAYMARK_TRY(out.first, day_argument("--from", options.from));
  DAYMARK_TRY(out.last, day_argument("--to", options.to));
  if (out.last < out.first)
    return refuse(errc::usage_wrong, "--to", "The last day is before the first.");
  if (out.last - out.first >= billing::Day{billing::period_days_max})
    return refuse(errc::usage_wrong, "--to", "A statement covers at most 366 days.");
  return out;
}

}  // namespace

void PeriodOptions::add_to(CLI::App& command) {
  CLI::Option* whole = command.add_option("--month", month, "Month to cover, for example 2027-03");
  CLI::Option* first =
      command.add_option("--from", from, "First day to cover, for example 2027-03-01")
          ->excludes(whole);
  first->needs(command.add_option("--to", to, "Last day to cover")->needs(first));
  command
      .add_option("--time-zone", zone,
                  "Time zone in which days begin, such as Europe/Berlin or +08:00")
      ->capture_default_str();
}

Outcome<billing::Period> PeriodOptions::parse() const {
  DAYMARK_TRY(const billing::DateRange dates, dates_of(*this));
  DAYMARK_TRY(const billing::ZoneOffset offset, zone_offsets(zone));
  billing::Period out =
      billing::period_of(dates, equals_ignore_case(zone, "UTC") ? "UTC" : zone, offset);
  if (billing::parse_period(print_period(out))) return out;
  return refuse(errc::usage_wrong, name(),
                "Daymark cannot make a statement for these days in this time zone.");
}

}  // namespace daymark::cli
