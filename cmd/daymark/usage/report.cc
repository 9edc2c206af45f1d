// daymark usage report and export: the GPU usage of this machine.
#include "usage/report.h"

#include <algorithm>

#include "common/commands.h"
#include "common/options.h"
#include "usage/phrases.h"
#include "usage/records.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/ledger/errors.h"
#include "daymark/report/usage_page.h"
#include "daymark/usage/billing/statement.h"
#include "daymark/usage/disclosure/disclosure_choice.h"
#include "daymark/usage/fleet_usage.h"
#include "daymark/usage/statement_columns.h"

namespace daymark::cli {

namespace {

struct ReportOptions {
  StatementShape shape;
  usage::LabelFiles labels;
  std::string proof;
};

usage::StatementOptions statement_options_of(const StatementShape& shape) {
  usage::StatementOptions out;
  for (const usage::StatementColumn& column : usage::statement_columns())
    out.*column.asked = std::ranges::find(shape.by, column.name) != shape.by.end();
  out.month = shape.month;
  return out;
}

std::vector<std::string> column_names(const StatementShape& shape) {
  std::vector<std::string> out;
  for (const usage::StatementColumn& column : usage::statement_columns()) {
    if (shape.has_hosts || column.name != "host") out.emplace_back(column.name);
  }
  return out;
}

/// Writes what a third party needs to verify the report: the records, the signatures and the labels
/// that the report shows. A GPU that lost a record of the month is left out, with a warning.
Outcome<void> write_proof(const std::string& file, const usage::CollectedUsage& home,
                          const usage::StatementOptions& options, const Session& session) {
  std::vector<usage::ShownRecords> shown;
  for (std::size_t i = 0; i < home.chips.size(); ++i) {
    if (const usage::AttestedRecords* const series = home.whole_month(i, options.month)) {
      shown.push_back(usage::choose_whole_month(*series, usage::month_named(options.month)));
    } else {
      session.log(
          usage_phrase::gpu_left_out.format(session.language(), home.chips[i].chip.name, file));
    }
  }
  if (shown.empty()) {
    return refuse(errc::ledger_not_counted, file,
                  usage_phrase::try_another_month.format(session.language()));
  }
  const usage::JobLabels labels = usage::labels_shown(shown, options, home.labels);
  DAYMARK_CHECK(write_usage_proof(file, shown, options.month, labels));
  return {};
}

void log_label_input(const usage::LabelFiles& files, const usage::CollectedUsage& home,
                     const Session& session) {
  if (!home.label_input) return;
  const std::string summary = to_text(*home.label_input, session.language());
  session.log(fmt::format("{}:\n{}", files.sacct, trim_right(summary)));
}

Outcome<Exit> report_usage(const ReportOptions& options, const Session& session) {
  DAYMARK_TRY(const std::optional<usage::Month> month, month_argument(options.shape.month));
  DAYMARK_TRY(const usage::CollectedUsage home, home_usage(options.labels, month));
  log_label_input(options.labels, home, session);
  const auto state = [&](const usage::StatementOptions& how) { return home.statement(how); };
  DAYMARK_TRY(const usage::Statement statement,
              shaped_statement(options.shape, state, session.language()));
  if (!options.proof.empty()) {
    DAYMARK_CHECK(write_proof(options.proof, home, statement.options, session));
    session.log("wrote the signed report to " + options.proof);
  }
  session.print_text(usage::to_json(statement), usage::to_text(statement));
  return Exit::success;
}

Outcome<Exit> export_usage(ReportOptions options, const Session& session) {
  DAYMARK_TRY(const std::optional<usage::Month> month, month_argument(options.shape.month));
  DAYMARK_TRY(const usage::CollectedUsage home, home_usage(options.labels, month));
  log_label_input(options.labels, home, session);
  options.shape.by = column_names(options.shape);
  DAYMARK_CHECK(write_proof(options.proof, home, statement_options_of(options.shape), session));
  session.print({{"file", options.proof}, {"month", options.shape.month}},
                usage_phrase::exported.format(session.language(), options.proof));
  return Exit::success;
}

}  // namespace

Outcome<void> check_report_columns(const StatementShape& shape) {
  const std::vector<std::string> known = column_names(shape);
  for (const std::string& name : shape.by) {
    if (std::ranges::count(known, name) == 0) {
      return refuse(errc::usage_wrong, "--by",
                    "Only the proof of a statement has the column " + name + ".");
    }
  }
  return {};
}

void add_shape_options(CLI::App& command, StatementShape& shape) {
  std::vector<std::string> columns = column_names(shape);
  for (const std::string_view name : billing::column_names) {
    if (shape.takes_statements && std::ranges::count(columns, name) == 0)
      columns.emplace_back(name);
  }
  command.add_option("--month", shape.month,
                     "Month to report (UTC), for example 2026-12 (default: all months)");
  add_with_default(
      command, "--by", shape.by,
      fmt::format("Columns to group by, separated by commas: {}", fmt::join(columns, ", ")))
      ->delimiter(',')
      ->allow_extra_args(!shape.has_hosts)
      ->check(CLI::IsMember(columns));
  command.add_option("--csv", shape.csv, "Also write the report to this CSV file");
  command.add_option("--html", shape.html, "Also write the report to this HTML file, with charts");
}

Outcome<usage::Statement> shaped_statement(const StatementShape& shape,
                                           const StatementBuilder& state, Language language) {
  DAYMARK_CHECK(month_argument(shape.month));
  DAYMARK_TRY(usage::Statement out, state(statement_options_of(shape)));
  if (!shape.csv.empty()) {
    DAYMARK_CHECK(write_text(
        shape.csv, shape.notes.empty() ? usage::to_csv(out) : usage::to_csv(out, shape.notes)));
  }
  if (!shape.html.empty()) {
    usage::StatementOptions plotted;
    plotted.by_chip = true;
    plotted.month = shape.month;
    DAYMARK_TRY(usage::Statement plot, state(plotted));
    DAYMARK_CHECK(write_text(
        shape.html, report::render_usage_page({out, std::move(plot), shape.notes}, language)));
  }
  return out;
}

void define_usage_report(CLI::App& command, Session& session) {
  auto options = std::make_shared<ReportOptions>();
  add_shape_options(command, options->shape);
  add_label_options(command, options->labels);
  command.add_option("--sign", options->proof,
                     "Write the records and the GPUs' signatures to this file. Anyone can then "
                     "verify the report with `daymark verify usage`");
  command.footer(
      "Example: daymark usage report --month 2026-12 --by account,user --csv december.csv --html "
      "december.html --sign december.proof");
  session.on_run(command, [options, &session] { return report_usage(*options, session); });
}

void define_usage_export(CLI::App& command, Session& session) {
  auto options = std::make_shared<ReportOptions>();
  command.add_option("--month", options->shape.month,
                     "Month to export (UTC), for example 2026-12 (default: all months)");
  add_required(command, "--out", options->proof, "File to write");
  add_label_options(command, options->labels);
  command.footer("Example: daymark usage export --month 2026-12 --out node1.proof");
  session.on_run(command, [options, &session] { return export_usage(*options, session); });
}

}  // namespace daymark::cli
