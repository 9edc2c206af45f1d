// daymark audit census: compares the imported lists with the GPUs that the authority knows.
#include "audit/census.h"

#include <chrono>
#include <thread>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"
#include "common/options.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/inventory/census/census_print.h"
#include "daymark/inventory/census/read_custody.h"
#include "daymark/node/installation/directory.h"

namespace daymark::cli {

namespace {

struct CensusOptions {
  AuthorityAccess authority;
  std::string at;
  std::string within = "7d";
  double yearly_percent = 0;  ///< With 0, the rate is read from the data directory.
  std::string csv;
  std::string html;
  std::size_t rows = 20;
  bool keep = false;
  bool locations = false;
};

/// Up to this number of GPUs, locations are checked by default. That takes a few seconds.
constexpr std::size_t small_fleet_max = 256;

Outcome<void> write_files(const CensusOptions& options, const census::Census& census,
                          Language language) {
  if (!options.csv.empty()) DAYMARK_CHECK(write_text(options.csv, census::to_csv(census)));
  if (!options.html.empty())
    DAYMARK_CHECK(write_text(options.html, census::to_page(census, language)));
  return {};
}

census::AuthorityApi api_of(const authority::AuthorityClient& client) {
  return {client.url(), [&client](const std::string& path) { return client.get(path); },
          errc::authority_refused,
          [](Millis span) { std::this_thread::sleep_for(std::chrono::milliseconds(span.value)); }};
}

Outcome<void> check_fleet_locations(const authority::AuthorityClient& client,
                                    census::Custody& custody) {
  DAYMARK_TRY(const std::vector<Byte> encoded, client.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), client.url()));
  return census::check_locations(api_of(client), charter, custody);
}

Outcome<Exit> count_fleet(const CensusOptions& options, const Session& session) {
  census::CensusInput input;
  input.at = session.clock()->now();
  if (!options.at.empty()) {
    DAYMARK_TRY(input.at, time_argument("--as-of", options.at));
  }
  DAYMARK_TRY(input.within, duration_argument("--max-age", options.within));
  DAYMARK_TRY(input.rate, failure_rate_of(options.yearly_percent));
  DAYMARK_TRY(auto packed, fleet_store().read_lists());
  std::vector<census::List> lists;
  std::ranges::transform(std::exchange(packed, {}), std::back_inserter(lists), census::unpack);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(census::Custody custody, census::read_custody(api_of(client)));
  const bool checks_locations = options.locations || custody.chips.size() <= small_fleet_max;
  if (checks_locations) DAYMARK_CHECK(check_fleet_locations(client, custody));
  DAYMARK_TRY(const auto last, fleet_store().read_baseline_before(input.at));
  input.lists = lists;
  input.custody = &custody;
  input.last = last ? &*last : nullptr;
  const census::Census census = census::take_census(input);
  DAYMARK_CHECK(write_files(options, census, session.language()));
  std::string notes;
  if (!checks_locations)
    notes = "Beacon measurements were not checked. Add --check-locations to check them.\n";
  if (options.keep) {
    DAYMARK_TRY(const std::string file, fleet_store().write_baseline(census::baseline_of(census)));
    notes += "Saved as the baseline for the next census: " + file + "\n";
  }
  const bool json = session.json();
  session.print_text(json ? census::to_json(census) : "",
                     json ? "" : census::to_text(census, options.rows) + notes);
  return exit_of(census.is_normal());
}

}  // namespace

census::FleetStore fleet_store() {
  return census::FleetStore(installation::Directory(home_folder()).part("fleet"));
}

void add_yearly_failures_option(CLI::App& command, double& yearly_percent) {
  command
      .add_option(
          "--yearly-failures", yearly_percent,
          "Expected percentage of GPUs that fail per year (default: from data/fleet/failures.csv)")
      ->check(CLI::Range(0.001, 100.0));
}

Outcome<census::FailureRate> failure_rate_of(double yearly_percent) {
  constexpr double whole = 100;
  if (yearly_percent > 0) return census::known_rate(yearly_percent / whole);
  const std::string file = data_path("fleet/failures.csv");
  DAYMARK_TRY(const std::string table, read_text(file));
  return census::read_failure_rate(table, file);
}

void define_audit_census(CLI::App& command, Session& session) {
  auto options = std::make_shared<CensusOptions>();
  command.add_option("--as-of", options->at,
                     "Take the census as of this time (RFC 3339; default: now)");
  add_with_default(command, "--max-age", options->within,
                   "Maximum age of a GPU's latest attestation before the GPU counts as silent");
  command.add_flag("--keep", options->keep, "Save this census as the baseline for the next one");
  add_yearly_failures_option(command, options->yearly_percent);
  command.add_flag("--check-locations", options->locations,
                   "Use beacon measurements to find keys that are in two locations, even in a "
                   "fleet of more than 256 GPUs (checks about 100 GPUs per second)");
  add_with_default(command, "--max-listed", options->rows,
                   "Maximum number of GPUs to list by name");
  command.add_option("--csv", options->csv, "Also write all GPUs to this CSV file");
  command.add_option("--html", options->html, "Also write a report to this HTML file");
  add_authority_options(command, options->authority,
                        "URL of the authority (default: the one started by `daymark up`)");
  command.footer("Example: daymark audit census --keep --csv december.csv --html december.html");
  session.on_run(command, [options, &session] { return count_fleet(*options, session); });
}

}  // namespace daymark::cli
