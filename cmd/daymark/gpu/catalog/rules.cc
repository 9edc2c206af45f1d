#include "gpu/catalog/rules.h"

#include "audit/translate.h"
#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/catalog/rule_judge.h"
#include "daymark/catalog/summary.h"

namespace daymark::cli {

namespace {

struct RulesOptions {
  std::string folder;
  std::string rules;
  std::string on;
  std::vector<std::string> chips;
};

/// The date given with --on, or every date on which the rules changed.
Outcome<std::vector<std::string>> days_asked(const std::string& on,
                                             const std::vector<catalog::ExportRule>& rules) {
  if (on.empty()) return catalog::days_of_change(rules);
  DAYMARK_TRY(const std::string day, day_argument(on));
  return std::vector{day};
}

Outcome<Exit> tell_rules(const RulesOptions& options, const Session& session) {
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.folder));
  DAYMARK_TRY(const std::vector<catalog::ExportRule> rules, catalog::load_rules(options.rules));
  DAYMARK_TRY(const std::vector<std::string> days, days_asked(options.on, rules));
  std::vector<catalog::ChipStandings> items;
  nlohmann::ordered_json document;
  document["items"] = nlohmann::ordered_json::array();
  for (const std::string& name : options.chips) {
    catalog::ChipStandings& item = items.emplace_back();
    DAYMARK_TRY(item.chip, loaded.named_chip(name));
    for (const std::string& day : days) {
      item.verdicts.push_back(
          catalog::judge_chip_of(item.chip->vendor, rules, catalog::measure(*item.chip), day));
    }
    document["items"].push_back(printed_json(catalog::to_json(item)));
  }
  document["notice"] = rules_notice;
  const std::string last_change = catalog::days_of_change(rules).back();
  document["last_change"] = last_change;
  const Language language = session.language();
  const Phrasebook say = audit_phrases(session);
  const std::string notices =
      say(catalog_phrase::rules_date, last_change) + "\n" + say(catalog_phrase::rules_notice);
  print_summarized(catalog::summary_of(items, language), document,
                   catalog::to_text(items, language) + "\n" + notices + "\n", session);
  return Exit::success;
}

}  // namespace

Outcome<std::string> day_argument(const std::string& text) {
  std::string day = catalog::day_in(text);
  if (day.empty())
    return refuse(errc::usage_wrong, "--on", "Expected a date such as 2025-04-09, not " + text);
  return day;
}

void add_rules_option(CLI::App& command, std::string& file) {
  file = data_path("catalog/rules.csv");
  command
      .add_option("--rules", file,
                  "CSV table of export rules by date (default: the built-in table)")
      ->type_name("FILE");
}

void define_gpu_catalog_rules(CLI::App& command, Session& session) {
  auto options = std::make_shared<RulesOptions>();
  options->folder = data_path("catalog");
  command.add_option("chip", options->chips, "Chips, e.g. H20 H100 910C")->required();
  command
      .add_option("--as-of", options->on,
                  "Date to check (default: every date on which the rules changed)")
      ->type_name("YYYY-MM-DD");
  add_rules_option(command, options->rules);
  command.add_option("--catalog", options->folder, "Directory with the catalogue's CSV files");
  command.footer(std::string("Example: daymark gpu catalog rules H20 H100 --as-of 2025-05-01\n") +
                 rules_notice);
  on_run_translated(session, command,
                    [options, &session] { return tell_rules(*options, session); });
}

}  // namespace daymark::cli
