// daymark locate reach: shows what a single round-trip time from one location proves.
#include "daymark/locate/reach.h"

#include "common/commands.h"
#include "common/options.h"
#include "locate/options.h"

#include "daymark/workbook/table_file.h"

namespace daymark::cli {

namespace {

struct ReachOptions {
  std::string from;
  std::string places;
  std::string borders;
  std::vector<double> delays;
};

Outcome<Exit> show_reach(const ReachOptions& options, const Session& session) {
  locate::ReachRequest request;
  DAYMARK_TRY(request.from, about(geo::LatLon::parse(options.from), "--location"));
  request.delays_ms = options.delays;
  if (!options.places.empty()) {
    DAYMARK_TRY(const std::string text, workbook::read_table(options.places));
    DAYMARK_TRY(const locate::NodeTable table, locate::NodeTable::parse(text, options.places));
    request.places = table.nodes();
  }
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(options.borders));
  DAYMARK_TRY(const locate::Reach reach, locate::reach_of(request, borders));
  session.print_text(locate::to_json(reach), locate::to_text(reach));
  return Exit::success;
}

}  // namespace

void define_locate_reach(CLI::App& command, Session& session) {
  auto options = std::make_shared<ReachOptions>();
  add_required(command, "--location", options->from,
               "Where the delays are measured from, as LAT,LON");
  add_required(command, "--ms", options->delays, "Delays in ms, separated by commas")
      ->delimiter(',');
  command.add_option("--locations", options->places,
                     "CSV file of locations to compare, with the columns id,lat,lon,city,country");
  add_borders_option(command, options->borders);
  command.footer(
      "Example: daymark locate reach --location 24.8104,113.5976 --ms 10,5,3 --locations "
      "data/rtt/places-shaoguan.csv");
  session.on_run(command, [options, &session] { return show_reach(*options, session); });
}

}  // namespace daymark::cli
