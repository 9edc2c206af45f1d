// daymark stocktake judge.
#include <algorithm>
#include <cmath>

#include "common/arguments.h"
#include "stocktake/judge_files.h"
#include "stocktake/subcommands.h"
#include "stocktake/words.h"

#include "daymark/base/file.h"
#include "daymark/base/progress.h"
#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/working_paper.h"

namespace daymark::cli {

namespace {

struct JudgeArguments {
  std::vector<std::string> files;
  std::vector<std::string> lists;
  std::vector<std::string> tpm_keys;
  std::string before;
  std::string rehearsal_root;
  std::string as_of;
  std::string page;
  std::string csv;
  std::string record;
  std::string tpm_authorities;
  stocktake::WorkingPaper paper;
};

/// The judge of reports: under NVIDIA's root, or under that of a rehearsal.
Outcome<evidence::NvidiaVerifier> make_verifier(const std::string& rehearsal_root) {
  if (rehearsal_root.empty()) return about(evidence::NvidiaVerifier::create(), "stocktake judge");
  DAYMARK_TRY(const std::string pem, read_text(rehearsal_root, evidence::chain_text_max));
  DAYMARK_TRY(evidence::ChainVerifier chains,
              about(evidence::ChainVerifier::create(pem), rehearsal_root));
  return evidence::NvidiaVerifier(std::move(chains));
}

/// Certificates have to be valid when the answers were made: a judgement years later is the same.
UnixMillis default_time(const StocktakeCase& asked, const Session& session) {
  UnixMillis out = session.clock()->now();
  for (const PosedStocktake& one : asked.posed)
    out = std::min(out, one.challenge.until);
  return out;
}

class StocktakeCommand {
 public:
  StocktakeCommand(const JudgeArguments& arguments, const Session& session)
      : arguments_(arguments), session_(session) {}

  Outcome<Exit> run() {
    const stocktake::SamplePlan& plan = arguments_.paper.sample;
    if (std::isnan(plan.confidence + plan.tolerance)) {
      return refuse(errc::usage_wrong, "--confidence, --tolerance",
                    "Both values must be numbers, such as 95 and 5.");
    }
    DAYMARK_TRY(const evidence::NvidiaVerifier verifier, make_verifier(arguments_.rehearsal_root));
    verifier_ = &verifier;
    DAYMARK_TRY(StocktakeCase asked, open_stocktake(arguments_.files, arguments_.lists));
    DAYMARK_CHECK(take_options(asked));
    DAYMARK_TRY(const stocktake::StocktakeResult out, judge(asked, arguments_.record));
    const Language language = session_.language();
    if (!arguments_.page.empty()) {
      DAYMARK_CHECK(
          write_text(arguments_.page, stocktake::render_page(out, arguments_.paper, language)));
    }
    if (!arguments_.csv.empty()) {
      DAYMARK_CHECK(write_text(arguments_.csv, stocktake::to_csv(out, language)));
    }
    session_.print_text(session_.json() ? stocktake::to_json(out, language) : "",
                        stocktake::to_text(out, language));
    return exit_of(stocktake::is_complete(out));
  }

 private:
  /// What the user says goes before what a record says.
  Outcome<void> take_options(StocktakeCase& asked) {
    const bool is_record = asked.head.as_of.value != 0;
    if (!arguments_.as_of.empty()) {
      DAYMARK_TRY(asked.head.as_of, time_argument("--as-of", arguments_.as_of));
    } else if (!is_record) {
      asked.head.as_of = default_time(asked, session_);
    }
    for (const std::string& file : arguments_.tpm_keys) {
      DAYMARK_TRY(std::vector<Byte> key, read_file(file, evidence::tpm_key_file_max));
      DAYMARK_CHECK(about(evidence::TpmKey::parse(key), file));
      asked.head.tpm_keys.push_back(std::move(key));
    }
    if (const std::string& file = arguments_.tpm_authorities; !file.empty()) {
      DAYMARK_TRY(asked.head.tpm_authorities, read_text(file, evidence::authorities_text_max));
      DAYMARK_CHECK(about(evidence::parse_pem_authorities(asked.head.tpm_authorities), file));
    }
    if (!arguments_.before.empty()) {
      DAYMARK_TRY(asked.head.before, read_before());
    }
    return check_root(asked);
  }

  /// A record can't bring its own root: whoever made it could have made the accelerators, too.
  [[nodiscard]] Outcome<void> check_root(StocktakeCase& asked) const {
    const bool is_named = !arguments_.rehearsal_root.empty();
    if (asked.head.rehearsal && !is_named) {
      return refuse(errc::stocktake_rehearsal, arguments_.files.front());
    }
    asked.head.rehearsal = is_named;
    return {};
  }

  /// As JSON, whatever it was.
  Outcome<std::string> read_before() {
    const std::string& file = arguments_.before;
    if (!is_stocktake_record(file)) return read_text(file, stocktake::record_size_max);
    DAYMARK_TRY(StocktakeCase asked, open_stocktake({file}, {}));
    DAYMARK_CHECK(check_root(asked));
    DAYMARK_TRY(const stocktake::StocktakeResult out, judge(asked, {}));
    return stocktake::to_json(out);
  }

  Outcome<stocktake::StocktakeResult> judge(const StocktakeCase& asked, const std::string& record) {
    stocktake::CompareOptions options{asked.head.as_of,     verifier_,
                                      asked.head.rehearsal, nullptr,
                                      asked.head.tpm_keys,  asked.head.tpm_authorities};
    std::optional<stocktake::StocktakeResult> before;
    if (!asked.head.before.empty()) {
      DAYMARK_TRY(before,
                  about(stocktake::parse_judgement(asked.head.before),
                        arguments_.before.empty() ? arguments_.files.front() : arguments_.before));
      options.before = &*before;
    }
    DAYMARK_TRY(stocktake::InventoryComparison judge, make_judge(asked, options));
    DAYMARK_CHECK(take_answers(asked, record, judge));
    return std::move(judge).finish();
  }

  static Outcome<stocktake::InventoryComparison> make_judge(
      const StocktakeCase& asked, const stocktake::CompareOptions& options) {
    const PosedStocktake& first = asked.posed.front();
    stocktake::InventoryComparison out(first.challenge, first.digest, first.list, options);
    for (std::size_t i = 1; i < asked.posed.size(); ++i) {
      const PosedStocktake& next = asked.posed[i];
      DAYMARK_CHECK(about(out.add(next.challenge, next.digest, next.list), next.challenge.title));
    }
    return out;
  }

  static Outcome<void> take_answers(const StocktakeCase& asked, const std::string& record,
                                    stocktake::InventoryComparison& judge) {
    PosixCalls calls;
    stocktake::RecordWriter writer(calls, record);
    if (!record.empty()) DAYMARK_CHECK(writer.open(asked.head, asked.answers));
    Progress progress("stocktake", asked.answers);
    std::uint64_t done = 0;
    const auto take = [&](const std::string& name, ByteView content) -> Outcome<void> {
      if (!record.empty()) DAYMARK_CHECK(writer.add(name, content));
      judge.take(name, content);
      progress.advance_to(++done);
      return {};
    };
    DAYMARK_CHECK(asked.each_answer(take));
    return record.empty() ? Outcome<void>() : writer.finish();
  }

  const JudgeArguments& arguments_;
  const Session& session_;
  const evidence::NvidiaVerifier* verifier_ = nullptr;
};

void add_page_options(CLI::App& command, JudgeArguments& arguments) {
  CLI::Option* const page = command.add_option(
      "--page", arguments.page, "Write a working paper (HTML) with totals and a sample to inspect");
  const auto add = [&](const char* name, auto& value, const char* words) {
    return command.add_option(name, value, words)->needs(page);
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

void add_stocktake_judge(CLI::App& family, Session& session) {
  auto arguments = std::make_shared<JudgeArguments>();
  CLI::App* command = family.add_subcommand(
      "judge",
      "Compare the answers with the inventory list and show what is proved or only reported");
  const auto add = [&](const char* name, auto& value, const char* words) {
    return command->add_option(name, value, words);
  };
  add("files", arguments->files,
      "One or more challenges with overlapping windows, followed by answers or directories of "
      "answers; or a single record file")
      ->required();
  add("--list", arguments->lists,
      "List file that stocktake new wrote (default: NAME.list beside the challenge)")
      ->allow_extra_args(false);
  add("--before", arguments->before,
      "Previous result (from --record or --json), to find GPUs that have moved");
  add("--tpm-key", arguments->tpm_keys,
      "Public key file of a TPM that you know, which lets its host's report reach L2; can be "
      "repeated")
      ->allow_extra_args(false);
  add("--tpm-authorities", arguments->tpm_authorities,
      "Certificates of the TPM makers that you trust (PEM), to check endorsement certificates");
  add("--simulation-root,--rehearsal-root", arguments->rehearsal_root,
      "For simulations: verify reports against this root certificate (PEM), not NVIDIA's");
  add("--as-of", arguments->as_of,
      "Time at which certificates must be valid, such as 2027-01-31T12:00:00Z (default: the end of "
      "the window, or now if that is earlier)");
  add_page_options(*command, *arguments);
  add("--csv", arguments->csv, "Also write a CSV file with one row for each GPU");
  add("--record", arguments->record,
      "Also write the challenge, list and answers to one file that others can verify again");
  command->footer(
      "Example: daymark stocktake judge site.challenge *.answer --page site.html --record "
      "site.record\nExit status: 0 if every listed GPU signed and nothing else was found, "
      "otherwise 1");
  on_run_translated(session, *command,
                    [arguments, &session] { return StocktakeCommand(*arguments, session).run(); });
}

}  // namespace daymark::cli
