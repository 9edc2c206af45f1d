// daymark audit compare: compares the answers with the inventory list.
#include <cmath>

#include "audit/translate.h"
#include "common/arguments.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "locate/options.h"
#include "verify/options.h"

#include "daymark/base/errors.h"
#include "daymark/inventory/stocktake/compare_files.h"
#include "daymark/inventory/stocktake/input_files.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/inventory/stocktake/working_paper.h"

namespace daymark::cli {

namespace {

struct CompareArguments {
  stocktake::CompareFilesOptions input;
  std::string as_of;
  std::string page;
  std::string csv;
  stocktake::WorkingPaper paper;
  LocateOptions location;
};

Outcome<Exit> compare_answers(CompareArguments arguments, const Session& session) {
  const stocktake::SamplePlan& plan = arguments.paper.sample;
  if (std::isnan(plan.confidence + plan.tolerance)) {
    return refuse(errc::usage_wrong, "--confidence, --tolerance",
                  "Both values must be numbers, such as 95 and 5.");
  }
  if (!arguments.as_of.empty()) {
    DAYMARK_TRY(arguments.input.as_of, time_argument("--as-of", arguments.as_of));
  }
  DAYMARK_CHECK(stocktake::check_not_stocktake_file(arguments.page));
  DAYMARK_CHECK(stocktake::check_not_stocktake_file(arguments.csv));
  if (!stocktake::is_stocktake_record(arguments.input.record))
    DAYMARK_CHECK(stocktake::check_not_stocktake_file(arguments.input.record));
  DAYMARK_TRY(arguments.input.reader.query, query_of(arguments.location));
  arguments.input.reader.place_names =
      std::make_shared<const geo::PlaceNames>(shipped_place_names());
  const stocktake::CopyNotice notice = copy_notice(session);
  arguments.input.on_copy = notice;
  DAYMARK_TRY(const stocktake::StocktakeResult result,
              stocktake::compare_files(arguments.input, session.clock()->now()));
  const Language language = session.language();
  if (!arguments.page.empty()) {
    DAYMARK_CHECK(stocktake::write_output(
        arguments.page, stocktake::render_page(result, arguments.paper, language), notice));
  }
  if (!arguments.csv.empty()) {
    DAYMARK_CHECK(
        stocktake::write_output(arguments.csv, stocktake::to_csv(result, language), notice));
  }
  session.print_text(session.json() ? stocktake::to_json(result, language) : "",
                     stocktake::to_text(result, language));
  return exit_of(stocktake::passes(result));
}

void add_page_options(CLI::App& command, CompareArguments& arguments) {
  CLI::Option* const page = command.add_option(
      "--html", arguments.page, "Write a working paper (HTML) with totals and a sample to inspect");
  const auto add = [&](const char* name, auto& value, const char* help) {
    return command.add_option(name, value, help)->needs(page);
  };
  stocktake::WorkingPaper& paper = arguments.paper;
  add("--auditor", paper.auditor, "Name of the auditor, for the working paper");
  add("--audited", paper.audited, "Name of the audited party, for the working paper");
  add("--confidence", paper.sample.confidence, "Confidence level of the sample, in percent")
      ->check(CLI::Range(50.0, 99.99))
      ->capture_default_str();
  add("--tolerance", paper.sample.tolerance,
      "Share of absent GPUs that the sample must detect, in percent")
      ->check(CLI::Range(0.01, 50.0))
      ->capture_default_str();
}

}  // namespace

void define_audit_compare(CLI::App& command, Session& session) {
  auto arguments = std::make_shared<CompareArguments>();
  add_required(command, "files", arguments->input.files,
               "One or more challenges with overlapping windows, followed by answers of hosts or "
               "clouds, collateral, or directories of these; or a single record file");
  add_repeatable(command, "--list", arguments->input.lists,
                 "List file from `daymark audit new` (default: NAME.list beside the challenge)");
  command.add_option(
      "--before", arguments->input.before,
      "Previous result (from --save-record or --json), to find GPUs that have moved");
  add_repeatable(command, "--tpm-key", arguments->input.tpm_keys,
                 "Public key file of a TPM that you know, which lets its host's report reach L2; "
                 "can be repeated");
  command.add_option(
      "--tpm-authorities", arguments->input.tpm_authorities,
      "Certificates of the TPM makers that you trust (PEM), to check endorsement certificates");
  add_simulation_root_option(command, arguments->input.simulation_root);
  add_ascend_root_option(command, arguments->input.ascend_root);
  command.add_option("--as-of", arguments->as_of,
                     "Time at which certificates must be valid, such as 2027-01-31T12:00:00Z "
                     "(default: the end of the window, or now if that is earlier)");
  add_repeatable(command, "--trust", arguments->input.trust,
                 "Public key file of a beacon that you trust, or the SHA-256 of your own "
                 "challenge; can be repeated");
  add_country_options(command, arguments->location);
  add_page_options(command, *arguments);
  command.add_option("--csv", arguments->csv, "Also write a CSV file with one row for each GPU");
  command.add_option("--save-record", arguments->input.record,
                     "Also write the challenge, list and answers to one file that others can "
                     "verify again; the record of another audit is kept as a numbered copy");
  command.footer(
      "Example: daymark audit compare site.challenge *.answer --html site.html --save-record "
      "site.record\nExit status: 0 if every listed GPU signed and nothing else was found, and "
      "trusted beacons confirm any countries that you gave; otherwise 1. With the audit image, a "
      "GPU that a confirmed machine reports need not sign.");
  on_run_translated(session, command,
                    [arguments, &session] { return compare_answers(*arguments, session); });
}

}  // namespace daymark::cli
