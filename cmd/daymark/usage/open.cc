// daymark usage open: shows chosen usage records with their proof.
#include "common/commands.h"
#include "common/options.h"
#include "usage/records.h"
#include <fmt/format.h>

#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure_choice.h"

namespace daymark::cli {

namespace {

struct OpenOptions {
  usage::RecordChoice choice;
  std::string month;
  bool with_label = false;
  std::string out;
};

Outcome<Exit> open_records(OpenOptions options, const Session& session) {
  DAYMARK_TRY(options.choice.month, month_argument(options.month));
  DAYMARK_TRY(const usage::CollectedUsage home, home_usage({}));
  DAYMARK_TRY(const std::vector<usage::ShownRecords> shown, home.select(options.choice));
  std::size_t count = 0;
  for (const usage::ShownRecords& chip : shown)
    count += chip.places.size();
  if (count == 0) return refuse(errc::usage_proof_empty, options.out);
  usage::JobLabels labels;
  if (options.with_label) {
    const usage::StatementOptions all{false, false, true, {}, true, true, true, true};
    labels = usage::labels_shown(shown, all, home.labels);
  }
  DAYMARK_TRY(const std::size_t bytes,
              write_usage_proof(options.out, shown, options.month, labels));
  session.print(
      {{"file", options.out}, {"records", count}, {"labels", labels.size()}, {"bytes", bytes}},
      fmt::format("{}: {} records with their proof, {} bytes, {}", options.out, count, bytes,
                  labels.empty() ? "without job names" : "with job names"));
  return Exit::success;
}

}  // namespace

void define_usage_open(CLI::App& command, Session& session) {
  auto options = std::make_shared<OpenOptions>();
  command.add_option("--job", options->choice.job,
                     "Export only this job, given by name (slurm:1234) or ID");
  command.add_option("--month", options->month,
                     "Export only this month (UTC), for example 2026-12");
  command.add_option("--gpu", options->choice.chip, "Export only this GPU, for example gpu0");
  command
      .add_option("--number", options->choice.numbers,
                  "Export only the records at these positions in a GPU's ledger (comma-separated, "
                  "starting at 0)")
      ->delimiter(',');
  command.add_flag("--with-label", options->with_label,
                   "Include each job's name, program, user, account and partition");
  add_required(command, "--out", options->out, "File to write");
  command.footer("Example: daymark usage open --job slurm:1234 --with-label --out job.proof");
  session.on_run(command, [options, &session] { return open_records(*options, session); });
}

}  // namespace daymark::cli
