// daymark verify usage: verifies a statement's proof or a host's, without any installation.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "usage/phrases.h"
#include "usage/report.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/text.h"
#include "daymark/evidence/basis.h"
#include "daymark/order/errors.h"
#include "daymark/report/statement_page.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/billing/proof_format.h"
#include "daymark/usage/billing/proof_verifier.h"
#include "daymark/usage/disclosure/proof_signers.h"

namespace daymark::cli {

namespace {

struct CheckOptions {
  std::string file;
  std::vector<std::string> chips;  ///< Chip IDs that the user trusts.
  std::string trust;
  std::string prices;
  StatementShape shape;
};

Exit print_refused_proof(const Failure& why, const std::string& text, const Session& session) {
  session.print({{"result", "refused"},
                 {"reason", error_json(why.error.code, session.language())},
                 {"entry", why.subject}},
                "refused: " + text);
  return Exit::negative;
}

Outcome<std::optional<Digest>> trusted_fingerprint(const std::string& text) {
  if (text.empty()) return std::nullopt;
  const Result<Digest> out = from_hex_fixed<sizeof(Digest)>(ascii_lower(trim(text)));
  if (out) return *out;
  return refuse(errc::usage_wrong, "--trust",
                "Expected the fleet's fingerprint, which has 64 hexadecimal digits.");
}

Exit print_checked_statement(const billing::Statement& statement, bool is_trusted,
                             const Session& session) {
  const Language language = session.language();
  if (session.json()) {
    nlohmann::ordered_json json{{"result", is_trusted ? "verified" : "consistent"}};
    json.update(printed_json(to_json(statement, language)));
    session.print(json, "");
  } else {
    const Phrase& trusted =
        statement.is_complete() ? usage_phrase::check_verified : usage_phrase::check_incomplete;
    session.print_text(
        "", to_text(statement, language) +
                (is_trusted ? trusted : usage_phrase::check_consistent).format(language));
  }
  return is_trusted && statement.is_complete() ? Exit::success : Exit::not_done;
}

/// Verifies the rest of a proof whose `billing::proof_magic` has been read from `input`.
Outcome<Exit> check_statement(std::istream& input, const CheckOptions& options,
                              const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const std::optional<Digest> trusted, trusted_fingerprint(options.trust));
  DAYMARK_TRY(const std::optional<billing::PriceList> prices, optional_prices(options.prices));
  billing::StatementRequest request{{}, prices ? &*prices : nullptr};
  DAYMARK_TRY(request.tables.emplace_back(), statement_columns(options.shape.by));
  const Outcome<billing::ProvenStatement> proven = verify_proof_items(input, std::move(request));
  if (!proven) {
    const Failure& why = proven.error();
    if (why.error.code == errc::price_list_wrong || why.error.code == errc::file_not_read)
      return std::unexpected(why);
    return print_refused_proof(
        why, usage_phrase::check_damaged.format(language, options.file, describe(why, language)),
        session);
  }
  const billing::Statement& statement = proven->statement();
  if (trusted && std::ranges::count(statement.charters, *trusted) == 0) {
    return print_refused_proof(
        {errc::order_charter, "--trust"},
        usage_phrase::check_other_fleet.format(language, to_hex(statement.charters.back())),
        session);
  }
  if (!options.shape.csv.empty()) DAYMARK_CHECK(write_text(options.shape.csv, to_csv(statement)));
  if (!options.shape.html.empty()) {
    const std::string proof = std::filesystem::path(options.file).filename().string();
    DAYMARK_CHECK(
        write_text(options.shape.html, report::render_statement_page(statement, proof, language)));
  }
  return print_checked_statement(statement, trusted.has_value(), session);
}

Outcome<std::vector<ChipId>> trusted_chips(const std::vector<std::string>& arguments) {
  std::vector<ChipId> out;
  for (const std::string& text : arguments) {
    DAYMARK_TRY(const std::string id, chip_id_of(text));
    DAYMARK_TRY(const ChipId chip, chip_argument(id));
    out.push_back(chip);
  }
  return out;
}

std::string usage_topic(const usage::Statement& statement, Language language) {
  if (!std::ranges::all_of(statement.chips, &usage::ChipCoverage::is_complete))
    return usage_phrase::partial_usage.format(language);
  const std::string& month = statement.options.month;
  return month.empty() ? usage_phrase::usage_until_signing.format(language)
                       : usage_phrase::usage_of_month.format(language, month);
}

void print_checked(const usage::UsageProof& proof, const usage::Statement& statement,
                   const usage::SignerComparison& signers, const Session& session) {
  auto json = printed_json(usage::to_json(statement));
  json["result"] = signers.all_trusted ? "verified" : "consistent";
  json["missing"] = signers.missing;
  const evidence::Basis basis = usage::basis_of(proof, statement, signers);
  const Language language = session.language();
  std::string summary =
      describe(basis, usage_topic(statement, language), language) + evidence::full_stop(language);
  if (statement.time && statement.time->unmetered != Millis{}) {
    summary = usage_phrase::with_unmetered.format(language, summary,
                                                  usage::hours_in(statement.time->unmetered),
                                                  usage::hours_in(statement.time->in_fleet()));
  }
  json["summary"] = summary;
  json["basis"] = to_json(basis);
  if (!signers.missing.empty()) json["proven"] = false;
  for (std::size_t i = 0; i < proof.chips.size(); ++i) {
    json["chips"][i]["id"] = to_hex(proof.chips[i].id.view());
    json["chips"][i]["level"] = level_name(proof.chips[i].level);
    json["chips"][i]["as_of"] = to_rfc3339(proof.chips[i].as_of);
  }
  session.print(json, summary + "\n" + usage::to_text(statement) +
                          usage::verification_text(proof, statement, signers));
}

Outcome<Exit> check_host_proof(ByteView file, CheckOptions options, const Session& session) {
  const Result<usage::UsageProof> proof = usage::verify_usage_proof(file);
  if (!proof) {
    session.print(
        {{"result", "refused"}, {"reason", error_json(proof.error().code, session.language())}},
        "refused: this is not a valid usage proof: " +
            describe(Failure(proof.error(), options.file), session.language()) +
            " The proof of a statement is the file that ends in .proof.");
    return Exit::negative;
  }
  if (!options.trust.empty() || !options.prices.empty()) {
    return refuse(errc::usage_wrong, options.trust.empty() ? "--prices" : "--trust",
                  "This option is for the proof of a statement. For a host's proof, pass the chip "
                  "IDs with --trust-gpu.");
  }
  if (options.shape.by.empty()) options.shape.by = {"month"};
  DAYMARK_CHECK(check_report_columns(options.shape));
  if (options.shape.month.empty()) options.shape.month = proof->month;
  const auto state = [&](const usage::StatementOptions& how) {
    return usage::state_proof(*proof, how);
  };
  DAYMARK_TRY(const usage::Statement statement,
              shaped_statement(options.shape, state, session.language()));
  DAYMARK_TRY(const std::vector<ChipId> trusted, trusted_chips(options.chips));
  const usage::SignerComparison signers = usage::compare_signers(*proof, trusted);
  print_checked(*proof, statement, signers, session);
  return signers.all_trusted ? Exit::success : Exit::not_done;
}

/// The first bytes tell the two kinds apart. The file may be a pipe, so it is opened only once.
Outcome<Exit> check_proof(const CheckOptions& options, const Session& session) {
  std::ifstream file;
  if (options.file != "-") file.open(options.file, std::ios::binary);
  std::istream& input = options.file == "-" ? std::cin : file;
  if (!input)
    return refuse(errc::file_not_opened, options.file, std::generic_category().message(errno));
  std::string content;
  const auto read = [&](std::size_t size) {
    const std::size_t done = content.size();
    content.resize(done + size);
    input.read(content.data() + done, static_cast<std::streamsize>(size));
    content.resize(done + static_cast<std::size_t>(input.gcount()));
  };
  read(billing::proof_magic.size());
  if (content == billing::proof_magic) {
    if (options.chips.empty() && options.shape.month.empty())
      return check_statement(input, options, session);
    return refuse(errc::usage_wrong, options.chips.empty() ? "--month" : "--trust-gpu",
                  "The proof of a statement names its own period and GPUs. Leave this option out.");
  }
  std::error_code is_pipe;
  const std::uintmax_t size = std::filesystem::file_size(options.file, is_pipe);
  if (!is_pipe && size > usage::usage_proof_max) return refuse(errc::file_too_large, options.file);
  while (input && content.size() <= usage::usage_proof_max)
    read(std::size_t{1} << 20U);
  if (input) return refuse(errc::file_too_large, options.file);
  if (input.bad())
    return refuse(errc::file_not_read, options.file, std::generic_category().message(errno));
  return check_host_proof(bytes_of(content), options, session);
}

}  // namespace

void define_verify_usage(CLI::App& command, Session& session) {
  auto options = std::make_shared<CheckOptions>();
  add_required(
      command, "file", options->file,
      "Proof from `usage statement`, `usage export`, `usage report --sign` or `usage open`");
  command.add_option("--trust", options->trust,
                     "For a statement: the fleet's fingerprint. Without it, the best possible "
                     "result is 'consistent'");
  command.add_option("--prices", options->prices, prices_help);
  command
      .add_option("--trust-gpu", options->chips,
                  "For a host's proof: chip IDs that you trust, separated by commas. Without them, "
                  "the best possible result is 'consistent'")
      ->delimiter(',');
  options->shape.by.clear();
  options->shape.takes_statements = true;
  add_shape_options(command, options->shape);
  command.footer(
      "The exit status is 1 if the proof is refused, and 3 if it is only consistent or its "
      "statement is incomplete.\n"
      "Example: daymark verify usage usage-2027-03.proof --trust 9f2c…");
  session.on_run(command, [options, &session] { return check_proof(*options, session); });
}

}  // namespace daymark::cli
