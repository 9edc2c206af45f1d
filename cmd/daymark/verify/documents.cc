// daymark verify dossier|order|signed: documents that no other command verifies.
#include <filesystem>

#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "verify/phrases.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/dossier/evidence_directory.h"
#include "daymark/dossier/inputs.h"
#include "daymark/dossier/summary.h"
#include "daymark/inventory/census/board_return.h"
#include "daymark/order/appeal.h"
#include "daymark/order/check_order.h"

namespace daymark::cli {

namespace {

struct DocumentOptions {
  std::string file;
  std::string evidence;
  std::string charter;
};

std::string page_check_text(const dossier::PageCheck& check, const std::string& file,
                            Language language) {
  const Phrase& verdict = check.is_same   ? verify_phrase::dossier_same
                          : check.dossier ? verify_phrase::dossier_differs
                                          : verify_phrase::dossier_incomplete;
  std::string out = verdict.format(language, sanitise(file));
  if (check.dossier) {
    out +=
        verify_phrase::dossier_trust.format(language) + dossier::to_text(*check.dossier, language);
  }
  const auto list = [&](const Phrase& line, const std::vector<std::string>& names) {
    for (const std::string& name : names)
      out += line.format(language, sanitise(name));
  };
  list(verify_phrase::missing_file, check.missing);
  list(verify_phrase::changed_file, check.changed);
  list(verify_phrase::unused_file, check.unused);
  return out;
}

Outcome<Exit> verify_dossier_page(DocumentOptions options, const Session& session) {
  constexpr std::size_t page_size_max = std::size_t{256} << 20U;
  const Language language = session.language();
  DAYMARK_TRY(const std::string page, read_text(options.file, page_size_max));
  if (options.evidence.empty())
    options.evidence = std::filesystem::path(options.file).replace_extension(".files");
  if (!path_exists(options.evidence)) {
    return refuse(errc::usage_wrong, "--evidence",
                  verify_phrase::dossier_needs_evidence.format(language, options.evidence));
  }
  DAYMARK_TRY(const dossier::Folder evidence, dossier::open_evidence(options.evidence));
  const dossier::ShippedData data = dossier::shipped_data_in(
      data_path(""), std::make_shared<const geo::PlaceNames>(shipped_place_names()));
  DAYMARK_TRY(const dossier::PageCheck check, dossier::verify_page(page, evidence, data));
  session.print(
      {{"same", check.is_same},
       {"missing", check.missing},
       {"changed", check.changed},
       {"unused", check.unused},
       {"dossier", printed_json(check.dossier ? dossier::to_json(*check.dossier, language) : "")}},
      page_check_text(check, options.file, language));
  return exit_of(check.is_same && dossier::adverse_files(*check.dossier) == 0);
}

Exit print_unverified(const std::string& file, Error reason, const Session& session) {
  const Language language = session.language();
  session.print({{"verified", false}, {"reason", error_json(reason.code, language)}},
                verify_phrase::refused.format(language, describe(Failure(reason, file), language)));
  return Exit::negative;
}

Outcome<Exit> verify_order_file(const DocumentOptions& options, const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const auto content, read_file(options.file, order::order_file_size_max));
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(options.charter, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  const Result<order::OrderFile> file = order::parse_order_file(content);
  if (!file) return print_unverified(options.file, file.error(), session);
  const Outcome<OrderSummary> summary = summarise_order(*file, charter, std::nullopt, language);
  if (!summary) return print_unverified(options.file, summary.error().error, session);
  const Outcome<order::Lawful> lawful = order::check_signed_order(*file, charter);
  nlohmann::ordered_json document{{"verified", lawful.has_value()}, {"order", summary->json}};
  if (!lawful) document["reason"] = error_json(lawful.error().error.code, language);
  const std::string verdict =
      lawful ? verify_phrase::order_verified.format(language)
             : verify_phrase::refused.format(language, describe(lawful.error(), language));
  session.print(document, summary->text + verdict);
  return exit_of(lawful.has_value());
}

Outcome<Exit> verify_signed_file(const DocumentOptions& options, const Session& session) {
  DAYMARK_TRY(const auto content, read_file(options.file, census::board_return_size_max));
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(options.charter, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  if (order::read_appeal_entry(content)) {
    const Result<order::Appeal> appeal = order::verify_appeal(content, charter);
    if (!appeal) return print_unverified(options.file, appeal.error(), session);
    const std::string order = to_hex(appeal->order);
    session.print(
        {{"verified", true}, {"kind", "appeal"}, {"order", order}, {"text", appeal->text}},
        fmt::format("The owner signed this appeal against the suspension {}: {}\nThis "
                    "does not show that the appeal is in the log.",
                    order, sanitise(appeal->text)));
    return Exit::success;
  }
  const Result<census::SignedReturn> opened = census::open_board_return(content, charter);
  if (!opened) return print_unverified(options.file, opened.error(), session);
  const census::BoardReturn& board = opened->record();
  session.print({{"verified", true},
                 {"kind", "board_return"},
                 {"signer", opened->signer()},
                 {"serial", board.serial},
                 {"successor", board.successor},
                 {"returned", to_rfc3339(board.returned)}},
                fmt::format("The party {} signed that the board {} was returned on {}.",
                            opened->signer(), sanitise(board.serial), to_rfc3339(board.returned)));
  return Exit::success;
}

}  // namespace

void define_verify_dossier(CLI::App& command, Session& session) {
  auto options = std::make_shared<DocumentOptions>();
  add_required(command, "file", options->file, "Page from `daymark audit dossier`");
  command.add_option("--evidence", options->evidence,
                     "Directory of evidence (default: NAME.files beside the page)");
  command.footer(
      "The exit status is 1 if the page differs, or if its evidence is invalid or contradicts it.\n"
      "Example: daymark verify dossier.html");
  session.on_run(command, [options, &session] { return verify_dossier_page(*options, session); });
}

void define_verify_order(CLI::App& command, Session& session) {
  auto options = std::make_shared<DocumentOptions>();
  add_required(command, "file", options->file, "Order file");
  add_required(command, "--charter", options->charter, "Charter file that you trust");
  command.footer("Example: daymark verify suspend.order --charter fleet.charter");
  session.on_run(command, [options, &session] { return verify_order_file(*options, session); });
}

void define_verify_signed(CLI::App& command, Session& session) {
  auto options = std::make_shared<DocumentOptions>();
  add_required(command, "file", options->file,
               "File from `daymark order appeal` or `daymark gpu return`");
  add_required(command, "--charter", options->charter, "Charter file that you trust");
  command.footer("Example: daymark verify gpu3.returned --charter fleet.charter");
  session.on_run(command, [options, &session] { return verify_signed_file(*options, session); });
}

}  // namespace daymark::cli
