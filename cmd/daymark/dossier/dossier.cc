// daymark dossier: answers a form, clause by clause, from a directory of evidence.
#include <algorithm>
#include <filesystem>
#include <map>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "dossier/folder.h"
#include "stocktake/words.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/dossier/answers.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/page.h"
#include "daymark/dossier/summary.h"
#include "daymark/geo/borders.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/inventory_list.h"
#include "daymark/workbook/table_file.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;

struct DossierOptions {
  std::string form;
  std::string from;
  std::string out;
  std::string blank;
  std::string as_of;
  std::string place;
  std::string submitter;
  std::string recipient;
  std::string serials;
  std::string max_age;
  std::vector<std::string> trust;
  bool with_evidence = false;
  bool forms = false;
};

constexpr std::array<const char*, 3> language_tags{"en", "zh-Hans", "zh-Hant"};

Outcome<dossier::Form> form_at(const std::string& path) {
  DAYMARK_TRY(const std::string text, read_text(path, dossier::form_size_max));
  return dossier::parse_form(text, path);
}

bool is_shipped(const std::string& name) {
  return !name.contains('/') && !name.ends_with(".json");
}

Outcome<dossier::Form> form_named(const std::string& name) {
  if (!is_shipped(name)) return form_at(name);
  const std::string path = data_path("dossier/" + name + ".json");
  std::error_code none;
  if (!fs::exists(path, none)) return refuse(errc::dossier_form_unknown, name);
  return form_at(path);
}

Outcome<Exit> list_forms(const Session& session) {
  std::vector<std::string> files;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(data_path("dossier"), error))
    if (entry.path().extension() == ".json") files.push_back(entry.path().string());
  std::ranges::sort(files);
  auto items = nlohmann::ordered_json::array();
  std::string text;
  for (const std::string& file : files) {
    DAYMARK_TRY(const dossier::Form form, form_at(file));
    const std::string& title = form.title.at(static_cast<std::size_t>(session.language()));
    items.push_back({{"name", form.name},
                     {"date", form.date},
                     {"title", title},
                     {"clauses", form.clauses.size()},
                     {"source", form.sources.front().address}});
    text += audit_phrases(session)("{:<20} {}  {} ({} clauses)\n{:<32}{}\n", form.name, form.date,
                                   title, form.clauses.size(), "", form.sources.front().address);
  }
  session.print({{"items", std::move(items)}}, text);
  return Exit::success;
}

Outcome<dossier::DeclaredPlace> country_named(std::string code) {
  std::ranges::transform(code, code.begin(), [](unsigned char c) { return std::toupper(c); });
  DAYMARK_TRY(const geo::Borders borders, geo::load_borders(data_path("borders/countries.txt")));
  const auto country = borders.country(code);
  if (!country) return refuse(errc::dossier_place, "--location", code);
  return dossier::DeclaredPlace{geo::Zone::in(*country), code};
}

/// "SG", or "1.35,103.82,500" in km.
Outcome<dossier::DeclaredPlace> place_named(std::string text) {
  std::erase(text, ' ');
  const std::size_t comma = text.rfind(',');
  if (comma == std::string::npos) return country_named(text);
  const auto centre = geo::LatLon::parse(text.substr(0, comma));
  const char* const number = text.c_str() + comma + 1;
  char* end = nullptr;
  const double km = std::strtod(number, &end);
  const bool is_number = end != number && *end == '\0';
  const auto zone = centre && is_number ? geo::Zone::within(*centre, {km * 1000})
                                        : Result<geo::Zone>(fail(errc::dossier_place));
  if (!zone) return refuse(errc::dossier_place, "--location", text);
  return dossier::DeclaredPlace{*zone, text};
}

/// Under the name that it has in the folder with the evidence, or will have there.
Outcome<dossier::TrustedKey> read_trusted_key(const std::string& path, const std::string& from) {
  constexpr std::size_t key_most = 64UL << 10;
  auto content = read_file(path, key_most);
  if (!content) return refuse(errc::dossier_trust, "--trust", path);
  std::error_code none;
  const fs::path inside = fs::absolute(path).lexically_relative(fs::absolute(from));
  if (!inside.empty() && *inside.begin() != ".." && fs::exists(from / inside, none)) {
    return dossier::TrustedKey{inside.string(), *std::move(content)};
  }
  const std::string name = fs::path(path).filename().string();
  if (fs::exists(fs::path(from) / name, none)) {
    return refuse(
        errc::usage_wrong, "--trust",
        fmt::format("The evidence directory already contains a file named {}. Rename one of them.",
                    name));
  }
  return dossier::TrustedKey{name, *std::move(content)};
}

Outcome<void> add_trust(const std::string& text, const std::string& from, dossier::Trust& out) {
  if (const auto charter = from_hex_fixed<sizeof(Digest)>(text)) {
    out.charters.push_back(*charter);
  } else if (const auto chip = from_hex_fixed<ChipId::size>(text)) {
    out.chips.push_back({*chip});
  } else {
    DAYMARK_TRY(dossier::TrustedKey key, read_trusted_key(text, from));
    out.keys.push_back(std::move(key));
  }
  return {};
}

/// Models by serial.
Outcome<std::map<std::string, std::string>> read_serials(const std::string& path) {
  DAYMARK_TRY(const std::string text, workbook::read_table(path, default_file_limit, ""));
  DAYMARK_TRY(const stocktake::InventoryList list, stocktake::parse_shipping_list(text, path));
  if (list.servers > 0) return refuse(errc::dossier_servers, path);
  if (!list.without.empty()) {
    return refuse(errc::shipping_serial, path,
                  fmt::format("line {} names no serial", list.without.front()));
  }
  std::map<std::string, std::string> out;
  for (const stocktake::ExpectedAccelerator& one : list.accelerators)
    out.emplace(one.serial, one.model);
  return out;
}

Outcome<dossier::ExamineOptions> examine_options(const DossierOptions& options,
                                                 const Session& session) {
  dossier::ExamineOptions out;
  out.as_of = session.clock()->now();
  if (!options.as_of.empty()) {
    DAYMARK_TRY(out.as_of, time_argument("--as-of", options.as_of));
  }
  for (const std::string& text : options.trust)
    DAYMARK_CHECK(add_trust(text, options.from, out.trust));
  if (!options.max_age.empty()) {
    DAYMARK_TRY(out.max_age, duration_argument("--max-age", options.max_age));
  }
  if (!options.serials.empty()) {
    DAYMARK_TRY(out.serials, read_serials(options.serials));
  }
  if (options.place.empty()) return out;
  DAYMARK_TRY(out.place, place_named(options.place));
  return out;
}

/// The same page, typed in the folder with the files.
std::string remake_command(const dossier::Dossier& made, const DossierOptions& options,
                           Language language) {
  const std::string form =
      is_shipped(options.form) ? options.form : fs::path(options.form).filename().string();
  std::string out = fmt::format("daymark dossier --form {} --from . --as-of {}",
                                dossier::shell_word(form), to_rfc3339(made.as_of));
  for (const Digest& charter : made.trust.charters)
    out += " --trust " + to_hex(charter);
  for (const ChipId& chip : made.trust.chips)
    out += " --trust " + to_hex(chip.view());
  for (const dossier::TrustedKey& key : made.trust.keys)
    out += " --trust " + dossier::shell_word(key.file);
  if (!made.place.empty()) out += " --location " + dossier::shell_word(made.place);
  const std::string serials = options.serials.empty() ? "" : travelling_serials;
  for (const auto& [option, value] :
       {std::pair("--serials", serials), std::pair("--max-age", options.max_age),
        std::pair("--submitter", made.submitter), std::pair("--recipient", made.recipient)}) {
    if (value.empty()) continue;
    // shell_word would take a leading hyphen for the name of a file.
    out += " " + (option + (value.starts_with('-') ? dossier::shell_word("=" + value)
                                                   : " " + dossier::shell_word(value)));
  }
  return out + fmt::format(" --lang {} --out ../again.html",
                           language_tags.at(static_cast<std::size_t>(language)));
}

Outcome<std::string> write_page(const dossier::Dossier& made, const DossierOptions& options,
                                Language language) {
  if (options.out.empty()) return std::string();
  std::string written = options.out;
  if (options.with_evidence) {
    const std::string own_form = is_shipped(options.form) ? "" : options.form;
    DAYMARK_TRY(const std::string folder,
                write_evidence(made, {options.from, options.out, own_form}));
    written += ", " + folder;
  }
  const dossier::PageFrame frame{language, remake_command(made, options, language)};
  DAYMARK_CHECK(write_text(options.out, dossier::page_of(made, frame)));
  return written;
}

Outcome<Exit> write_blank(const DossierOptions& options, const dossier::Form& form,
                          const Session& session) {
  DAYMARK_CHECK(
      write_new_file(options.blank, bytes_of(dossier::blank_answers(form, session.language()))));
  session.print({{"file", options.blank}},
                audit_phrases(session)("wrote {}: fill in \"by\", \"date\" and the answers, then "
                                       "put it in the evidence directory",
                                       options.blank));
  return Exit::success;
}

Outcome<Exit> run_dossier(const DossierOptions& options, const Session& session) {
  if (options.forms) return list_forms(session);
  if (options.form.empty()) {
    return refuse(errc::usage_wrong, "--form",
                  "Choose a form with --form. To list the forms, use --forms.");
  }
  DAYMARK_TRY(dossier::Form form, form_named(options.form));
  if (!options.blank.empty()) return write_blank(options, form, session);
  if (options.from.empty()) {
    return refuse(errc::usage_wrong, "--from",
                  "Give the directory that contains the evidence with --from.");
  }
  DAYMARK_TRY(const dossier::ExamineOptions how, examine_options(options, session));
  DAYMARK_TRY(const dossier::Folder folder, folder_at(options.from));
  DAYMARK_TRY(dossier::Dossier made, dossier::make_dossier(std::move(form), folder, how));
  made.submitter = options.submitter;
  made.recipient = options.recipient;
  const Phrasebook say = audit_phrases(session);
  for (dossier::Exhibit& exhibit : made.exhibits)
    exhibit.problem_words = say.translate(exhibit.problem_words);
  DAYMARK_TRY(const std::string written, write_page(made, options, session.language()));
  session.print_text(dossier::to_json(made, session.language()),
                     dossier::to_text(made, session.language()) +
                         (written.empty() ? "" : say("wrote {}", written)));
  return exit_of(dossier::adverse_files(made) == 0);
}

}  // namespace

void add_dossier(CLI::App& app, Session& session) {
  auto options = std::make_shared<DossierOptions>();
  CLI::App* command = app.add_subcommand(
      "dossier", "Answer a regulator's questions, clause by clause, from a directory of evidence");
  command->add_option("--form", options->form,
                      "Name of a built-in form, or the path of your own (JSON)");
  command->add_flag("--forms", options->forms, "List the built-in forms");
  command->add_option(
      "--from", options->from,
      "Directory of evidence that other commands wrote; files are recognised by their content");
  CLI::Option* const out = command->add_option("--out", options->out, "Page to write (HTML)");
  command
      ->add_flag("--with-evidence", options->with_evidence,
                 "Copy the evidence to a directory beside the page")
      ->needs(out);
  command
      ->add_option("--trust", options->trust,
                   "Signer to trust: a charter's fingerprint, a chip ID or a public key file; can "
                   "be repeated")
      ->allow_extra_args(false);
  command->add_option("--location,--place", options->place,
                      "Declared location of the GPUs: a country code such as SG, or LAT,LON,KM");
  command->add_option("--as-of", options->as_of,
                      "Time of the dossier, such as 2027-01-31T12:00:00Z; later evidence does not "
                      "count (default: now)");
  command->add_option("--max-age", options->max_age,
                      "Maximum age of evidence that counts (default: 90d)");
  command->add_option(
      "--serials", options->serials,
      "List of the GPUs that the dossier covers, as CSV or .xlsx (default: all in the evidence)");
  command->add_option("--submitter", options->submitter,
                      "Name of the submitter, for the cover page");
  command->add_option("--recipient", options->recipient,
                      "Name of the recipient, for the cover page");
  command->add_option("--blank", options->blank,
                      "Write a template to this file for the answers that a person must give");
  command->footer(
      "Example: daymark dossier --form h20-buyers --from evidence --out dossier.html "
      "--with-evidence\nExit status: 1 if evidence is invalid or contradicts an answer; 0 does not "
      "mean "
      "that anything is proved");
  on_run_translated(session, *command,
                    [options, &session] { return run_dossier(*options, session); });
}

}  // namespace daymark::cli
