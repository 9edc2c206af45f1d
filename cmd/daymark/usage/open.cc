// daymark usage open: shows chosen usage records with their proof. daymark usage check: verifies
// such a file, or that of `usage report --sign`, without any installation.
#include <algorithm>
#include <array>
#include <set>

#include "common/arguments.h"
#include "common/home.h"
#include "usage/records.h"
#include "usage/statement.h"
#include "usage/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/evidence/basis.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure_choice.h"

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
  DAYMARK_TRY(const HomeUsage home, home_usage({}));
  std::vector<usage::ShownRecords> shown;
  std::size_t count = 0;
  for (std::size_t i = 0; i < home.chips.size(); ++i) {
    const auto choose = [&](const usage::AttestedRecords& from) {
      return usage::choose_records(from, options.choice, home.labels);
    };
    usage::ShownRecords chosen;
    for (const usage::AttestedRecords& series : home.series[i]) {
      usage::ShownRecords other = choose(series);
      if (other.places.size() > chosen.places.size()) chosen = std::move(other);
    }
    if (chosen.places.size() < choose(home.chips[i]).places.size()) {
      return refuse(errc::ledger_not_counted, home.chips[i].chip.name,
                    "records next to the selected ones are missing or were changed");
    }
    if (chosen.places.empty()) continue;
    count += chosen.places.size();
    shown.push_back(std::move(chosen));
  }
  if (count == 0) return refuse(errc::usage_proof_empty, options.out);
  usage::JobLabels labels;
  if (options.with_label) {
    const usage::StatementOptions all{false, false, true, {}, true, true, true};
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

struct CheckOptions {
  std::string file;
  std::vector<std::string> chips;  ///< ids that the reader trusts
  StatementShape shape;
};

/// How the chips that signed compare with those that the reader named.
struct NamedChips {
  bool names_all = false;            ///< the reader named each chip that signed
  std::vector<std::string> missing;  ///< named, and not in the proof
};

Outcome<NamedChips> compare_chips(const std::vector<std::string>& trusted,
                                  const usage::UsageProof& proof) {
  std::set<std::string> ids;
  for (const std::string& text : trusted) {
    DAYMARK_TRY(const std::string id, chip_id_of(text));
    DAYMARK_TRY(const ChipId chip, chip_argument(id));
    ids.insert(to_hex(chip.view()));
  }
  std::size_t named = 0;
  for (const usage::ProvenRecords& chip : proof.chips)
    named += ids.erase(to_hex(chip.id.view()));
  return NamedChips{named == proof.chips.size(), {ids.begin(), ids.end()}};
}

std::string words_for(const usage::UsageProof& proof, const usage::Statement& statement,
                      const NamedChips& named) {
  std::string out;
  for (const usage::ProvenRecords& chip : proof.chips) {
    out += fmt::format("{} is {}, and signed at level L{} at {} or later.\n", chip.chip.name,
                       to_hex(chip.id.view()), static_cast<unsigned>(chip.level),
                       to_rfc3339(chip.as_of));
  }
  for (const std::string& id : named.missing)
    out += fmt::format("{} is not in this proof.\n", id);
  const usage::StatementOptions& columns = statement.options;
  if (columns.by_user || columns.by_account || columns.by_partition) {
    out +=
        "Users, accounts and partitions are not signed: the sender could have changed them. Job "
        "names and hours are signed.\n";
  }
  if (!named.names_all) {
    return out +
           "consistent: the records match the signatures, but the file can't prove whose GPUs "
           "signed them. Pass the chip IDs that you trust with --chip.";
  }
  out += "verified";
  if (!named.missing.empty()) {
    out += fmt::format(" for {} of the {} GPUs that you named", proof.chips.size(),
                       proof.chips.size() + named.missing.size());
  }
  std::optional<UnixMillis> up_to;
  for (const usage::ChipCoverage& chip : statement.chips)
    if (chip.up_to) up_to = std::min(*chip.up_to, up_to.value_or(*chip.up_to));
  return up_to ? out + " up to " + to_rfc3339(*up_to) : out;
}

/// The host's software holds a chip's key and counts its use, so usage is never more than reported.
evidence::Basis basis_of_usage(const usage::UsageProof& proof, const usage::Statement& statement,
                               const NamedChips& named) {
  using evidence::Basis;
  Basis out = Basis::not_shown().repeated(named.missing.size());
  for (std::size_t i = 0; i < proof.chips.size(); ++i) {
    const Basis one =
        Basis::reported(evidence::Source::host, proof.chips[i].level, proof.chips[i].as_of);
    if (statement.chips[i].up_to) {
      out += Basis::not_shown();
    } else {
      out += named.names_all ? one : one.untrusted();
    }
  }
  return out;
}

std::string usage_topic(const usage::Statement& statement, Language language) {
  constexpr std::array<std::string_view, 3> part{"Part of the usage", "部分使用量", "部分使用量"};
  constexpr std::array<std::string_view, 3> month{"Usage for the whole of {}", "{} 全月使用量",
                                                  "{} 全月使用量"};
  constexpr std::array<std::string_view, 3> all{"Usage up to the time of signing",
                                                "截至签名时的使用量", "截至簽章時的使用量"};
  const auto place = static_cast<std::size_t>(language);
  if (!std::ranges::all_of(statement.chips, &usage::ChipCoverage::is_complete)) {
    return std::string(part.at(place));
  }
  const std::string& asked = statement.options.month;
  return fmt::format(fmt::runtime((asked.empty() ? all : month).at(place)), asked);
}

void print_checked(const usage::UsageProof& proof, const usage::Statement& statement,
                   const NamedChips& named, const Session& session) {
  auto json = nlohmann::ordered_json::parse(usage::to_json(statement));
  json["result"] = named.names_all ? "verified" : "consistent";
  json["missing"] = named.missing;
  const evidence::Basis basis = basis_of_usage(proof, statement, named);
  const Language language = session.language();
  const std::string summary =
      describe(basis, usage_topic(statement, language), language) + evidence::full_stop(language);
  json["summary"] = summary;
  json["basis"] = to_json(basis);
  if (!named.missing.empty()) json["proven"] = false;
  for (std::size_t i = 0; i < proof.chips.size(); ++i) {
    json["chips"][i]["id"] = to_hex(proof.chips[i].id.view());
    json["chips"][i]["level"] = fmt::format("L{}", static_cast<unsigned>(proof.chips[i].level));
    json["chips"][i]["as_of"] = to_rfc3339(proof.chips[i].as_of);
  }
  session.print(json,
                summary + "\n" + usage::to_text(statement) + words_for(proof, statement, named));
}

Outcome<Exit> check_proof(CheckOptions options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.file, usage::usage_proof_max));
  const Result<usage::UsageProof> proof = usage::verify_usage_proof(file);
  if (!proof) {
    session.print(
        {{"result", "refused"}, {"reason", error_json(proof.error().code, session.language())}},
        "refused: this is not a valid usage proof: " +
            describe(Failure(proof.error(), options.file), session.language()));
    return Exit::negative;
  }
  if (options.shape.month.empty()) options.shape.month = proof->month;
  const auto state = [&](const usage::StatementOptions& how) {
    return usage::state_proof(*proof, how);
  };
  DAYMARK_TRY(const usage::Statement statement,
              shaped_statement(options.shape, state, session.language()));
  DAYMARK_TRY(const NamedChips named, compare_chips(options.chips, *proof));
  print_checked(*proof, statement, named, session);
  return named.names_all ? Exit::success : Exit::not_done;
}

}  // namespace

void add_usage_open(CLI::App& family, Session& session) {
  auto options = std::make_shared<OpenOptions>();
  CLI::App* command = family.add_subcommand(
      "open", "Export selected usage records, with proof that the GPUs counted them");
  command->add_option("--job", options->choice.job,
                      "Export only this job, given by name (slurm:1234) or ID");
  command->add_option("--month", options->month,
                      "Export only this month (UTC), for example 2026-12");
  command->add_option("--chip", options->choice.chip, "Export only this GPU, for example gpu0");
  command
      ->add_option("--number", options->choice.numbers,
                   "Export only the records at these positions in a GPU's ledger (comma-separated, "
                   "starting at 0)")
      ->delimiter(',');
  command->add_flag("--with-label", options->with_label,
                    "Include each job's name, user, account and partition");
  command->add_option("--out", options->out, "File to write")->required();
  command->footer("Example: daymark usage open --job slurm:1234 --with-label --out job.proof");
  session.on_run(*command, [options, &session] { return open_records(*options, session); });
}

void add_usage_check(CLI::App& family, Session& session) {
  auto options = std::make_shared<CheckOptions>();
  CLI::App* command = family.add_subcommand(
      "check", "Verify a proof from `usage report --sign` or `usage open`, offline");
  command->add_option("file", options->file, "Proof file")->required();
  command
      ->add_option("--chip", options->chips,
                   "Chip IDs that you trust, separated by commas. Without them, the best possible "
                   "result is 'consistent'")
      ->delimiter(',');
  add_shape_options(*command, options->shape);
  command->footer("Example: daymark usage check december.proof --by account --chip 5c1f…,77ab…");
  session.on_run(*command, [options, &session] { return check_proof(*options, session); });
}

}  // namespace daymark::cli
