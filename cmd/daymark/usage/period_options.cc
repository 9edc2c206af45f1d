#include "usage/period_options.h"

#include "common/time_zone_option.h"

#include "daymark/base/errors.h"

namespace daymark::cli {

namespace {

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
  add_with_default(command, "--time-zone", zone,
                   "Time zone in which days begin, such as Europe/Berlin or +08:00");
}

Outcome<billing::Period> PeriodOptions::parse() const {
  DAYMARK_TRY(const billing::DateRange dates, dates_of(*this));
  DAYMARK_TRY(const ZoneOffset offset, time_zone_argument(zone.empty() ? "UTC" : zone));
  billing::Period out =
      billing::period_of(dates, equals_ignore_case(zone, "UTC") ? "UTC" : zone, offset);
  if (billing::parse_period(print_period(out))) return out;
  return refuse(errc::usage_wrong, name(),
                "Daymark cannot make a statement for these days in this time zone.");
}

}  // namespace daymark::cli
