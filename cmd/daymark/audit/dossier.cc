// daymark audit dossier: answers a form, clause by clause, from a directory of evidence.
#include "audit/translate.h"
#include "common/arguments.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/inventory_input.h"
#include "common/options.h"
#include "verify/options.h"
#include <fmt/ranges.h>

#include "daymark/base/file.h"
#include "daymark/base/phrase.h"
#include "daymark/dossier/evidence_directory.h"
#include "daymark/dossier/inputs.h"
#include "daymark/dossier/prompts.h"
#include "daymark/dossier/summary.h"
#include "daymark/dossier/todo_page.h"
#include "daymark/inventory/stocktake/new_stocktake.h"
#include "daymark/inventory/stocktake/output_files.h"

namespace daymark::cli {

namespace dossier_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "audit/dossier_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace dossier_phrase

namespace {

struct DossierOptions {
  std::string form;
  std::string from;
  std::string out;
  std::string todo;
  std::string blank;
  std::string as_of;
  std::string place;
  std::vector<std::string> not_countries;
  std::string submitter;
  std::string recipient;
  std::string serials;
  InventoryOptions inventory;
  std::string max_age;
  std::string simulation_root;
  std::string ascend_root;
  std::string allow;
  std::vector<std::string> trust;
  bool with_evidence = false;
  bool forms = false;
};

Outcome<Exit> list_forms(const Session& session) {
  DAYMARK_TRY(const std::vector<dossier::Form> forms, dossier::load_forms(data_path("dossier")));
  auto items = nlohmann::ordered_json::array();
  std::string text;
  for (const dossier::Form& form : forms) {
    const std::string& title = in_language(form.title, session.language());
    items.push_back({{"name", form.name},
                     {"date", form.date},
                     {"title", title},
                     {"clauses", form.clauses.size()},
                     {"source", form.sources.front().address}});
    text += audit_phrases(session)(dossier_phrase::form_summary, form.name, form.date, title,
                                   form.clauses.size(), "", form.sources.front().address);
  }
  session.print({{"items", std::move(items)}}, text);
  return Exit::success;
}

Outcome<void> read_request(const DossierOptions& options, const Session& session,
                           dossier::Request& out) {
  out.as_of = session.clock()->now();
  if (!options.as_of.empty()) {
    DAYMARK_TRY(out.as_of, time_argument("--as-of", options.as_of));
  }
  for (const std::string& text : options.trust)
    DAYMARK_CHECK(dossier::add_trust(text, options.from, out.trust));
  DAYMARK_TRY(
      out.files.simulation_root,
      dossier::read_option_file("--simulation-root", options.simulation_root, options.from));
  DAYMARK_TRY(out.files.ascend_root,
              dossier::read_option_file("--ascend-root", options.ascend_root, options.from));
  DAYMARK_TRY(out.files.allow, dossier::read_option_file("--allow", options.allow, options.from));
  if (!options.max_age.empty()) DAYMARK_CHECK(duration_argument("--max-age", options.max_age));
  out.max_age = options.max_age;
  out.location = options.place;
  if (!options.not_countries.empty())
    out.location += fmt::format("; not in {}", fmt::join(options.not_countries, ","));
  out.submitter = options.submitter;
  out.recipient = options.recipient;
  out.language = session.language();
  return {};
}

/// Limits the dossier to the GPUs in --serials.
Outcome<InventoryReport> take_dossier_serials(const DossierOptions& options, const Session& session,
                                              dossier::Request& request) {
  if (options.serials.empty()) return InventoryReport();
  DAYMARK_TRY(const census::ReadOptions reading, read_options_of(options.inventory, session));
  DAYMARK_TRY(const auto list, stocktake::read_inventory_list(options.serials, reading));
  DAYMARK_TRY(request.serials, dossier::serials_of(list, options.serials));
  DAYMARK_CHECK(save_mappings(options.inventory, list.mappings));
  InventoryReport report = report_inventory(options.serials, list.summary, list.mappings, session);
  report.text = options.serials + ":\n" + report.text;
  return report;
}

/// Returns the line that names what was written.
Outcome<std::string> write_dossier(const dossier::Dossier& made, const dossier::Request& request,
                                   const dossier::Folder& folder, const DossierOptions& options,
                                   const Session& session) {
  std::vector<std::string> written{options.out, "", options.todo};
  const auto write_page = [&] {
    return stocktake::write_output(options.out, dossier::page_with_manifest(made, request),
                                   copy_notice(session));
  };
  if (options.with_evidence) {
    DAYMARK_TRY(written[1],
                dossier::write_evidence(made, request, folder, options.out, write_page));
  } else if (!options.out.empty()) {
    DAYMARK_CHECK(write_page());
  }
  if (!options.todo.empty()) {
    DAYMARK_CHECK(stocktake::write_output(
        options.todo, dossier::todo_page_of(made, request.language), copy_notice(session)));
  }
  std::erase(written, "");
  if (written.empty()) return std::string();
  return dossier_phrase::wrote.format(request.language, fmt::to_string(fmt::join(written, ", ")));
}

Outcome<Exit> write_blank(const std::string& file, const dossier::Form& form,
                          const std::vector<dossier::Prompt>& prompts, const Session& session) {
  DAYMARK_CHECK(write_new_file(
      file, bytes_of(dossier::print_template(form.name, prompts, session.language()))));
  session.print({{"file", file}}, audit_phrases(session)(dossier_phrase::wrote_template, file));
  return Exit::success;
}

Outcome<void> check_page_names(const DossierOptions& options) {
  DAYMARK_CHECK(stocktake::check_not_stocktake_file(options.out));
  DAYMARK_CHECK(stocktake::check_not_stocktake_file(options.todo));
  if (options.out.empty() || options.todo.empty()) return {};
  return dossier::check_not_sent(options.todo, options.out);
}

Outcome<Exit> run_dossier(const DossierOptions& options, const Session& session) {
  if (options.forms) return list_forms(session);
  if (options.form.empty()) {
    return refuse(errc::usage_wrong, "--form",
                  "Choose a form with --form. To list the forms, use --forms.");
  }
  const dossier::ShippedData data = dossier::shipped_data_in(
      data_path(""), std::make_shared<const geo::PlaceNames>(shipped_place_names()));
  dossier::Request request;
  DAYMARK_CHECK(dossier::choose_form(options.form, request));
  DAYMARK_TRY(const dossier::Form form, dossier::form_of(request, data));
  if (options.from.empty()) {
    if (!options.blank.empty()) return write_blank(options.blank, form, prompts_of(form), session);
    return refuse(errc::usage_wrong, "--evidence",
                  "Give the directory that contains the evidence with --evidence.");
  }
  DAYMARK_CHECK(check_page_names(options));
  DAYMARK_CHECK(read_request(options, session, request));
  DAYMARK_TRY(const InventoryReport serials, take_dossier_serials(options, session, request));
  DAYMARK_TRY(const dossier::Folder folder, dossier::open_evidence(options.from));
  DAYMARK_TRY(dossier::Dossier made, dossier::make_dossier(request, folder, data));
  if (!options.blank.empty()) return write_blank(options.blank, form, prompts_of(made), session);
  // Only the printed summary has these details, so translating them does not change the page.
  for (dossier::Exhibit& exhibit : made.exhibits)
    exhibit.problem_words = audit_phrases(session).translate(exhibit.problem_words);
  DAYMARK_TRY(const std::string written, write_dossier(made, request, folder, options, session));
  session.print_text(with_input(dossier::to_json(made, session.language()), serials),
                     serials.text + dossier::to_text(made, session.language()) + written);
  return exit_of(dossier::adverse_files(made) == 0);
}

}  // namespace

void define_audit_dossier(CLI::App& command, Session& session) {
  auto options = std::make_shared<DossierOptions>();
  command.add_option("--form", options->form,
                     "Name of a built-in form, or the path of your own (JSON)");
  command.add_flag("--forms", options->forms, "List the built-in forms");
  command.add_option(
      "--evidence", options->from,
      "Directory of evidence that other commands wrote; files are recognised by their content");
  CLI::Option* const out = command.add_option("--out", options->out, "Page to write (HTML)");
  command
      .add_flag("--with-evidence", options->with_evidence,
                "Copy the evidence to a directory beside the page")
      ->needs(out);
  command.add_option("--todo", options->todo, "To-do list to write for the submitter (HTML)");
  add_repeatable(command, "--trust", options->trust,
                 "Signer to trust: a charter's fingerprint, the SHA-256 of your own challenge, a "
                 "nonce that you sent to a cloud, a chip ID or a public key file; can be repeated");
  command.add_option("--location", options->place,
                     "Declared location of the GPUs: country codes such as SG,MY, or LAT,LON,KM");
  command
      .add_option(
          "--not-country", options->not_countries,
          "Countries that the GPUs are declared not to be in, as codes or groups such as D:5,MO")
      ->delimiter(',');
  command.add_option("--as-of", options->as_of,
                     "Time of the dossier, such as 2027-01-31T12:00:00Z; later evidence does not "
                     "count (default: now)");
  command.add_option("--max-age", options->max_age,
                     "Maximum age of evidence that counts (default: 90d)");
  CLI::Option* const serials = command.add_option(
      "--serials", options->serials,
      "List of the GPUs that the dossier covers, as CSV or .xlsx (default: all in the evidence)");
  add_inventory_options(command, options->inventory, serials);
  command.add_option(
      "--allow", options->allow,
      "List of allowed destinations, to compare with the records of outbound traffic");
  add_ascend_root_option(command, options->ascend_root);
  add_simulation_root_option(command, options->simulation_root);
  command.add_option("--submitter", options->submitter,
                     "Name of the submitter, for the cover page");
  command.add_option("--recipient", options->recipient,
                     "Name of the recipient, for the cover page");
  command.add_option(
      "--blank", options->blank,
      "Write a template for written answers; with --evidence, it also lists the differences");
  command.footer(
      "Example: daymark audit dossier --form h20-buyers --evidence evidence --out dossier.html "
      "--with-evidence\nExit status: 1 if evidence is invalid, contradicts an answer or differs "
      "without an explanation; 0 does not mean that anything is proved");
  on_run_translated(session, command,
                    [options, &session] { return run_dossier(*options, session); });
}

}  // namespace daymark::cli
