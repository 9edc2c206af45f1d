// daymark simulate licence: checks whether a request complies with a licence.

#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "gpu/catalog/rules.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/catalog/compare.h"
#include "daymark/catalog/licence_request.h"
#include "daymark/catalog/summary.h"
#include "daymark/report/plot.h"

namespace daymark::cli {

namespace {

struct LicenceOptions {
  catalog::LicenceRequest request;
  catalog::LicenceLimits limits;
  std::string chip;
  std::string catalog = data_path("catalog");
  std::string rules;
  std::string on;
  std::string svg;
};

/// Charts how much of each limit the request uses.
report::BarChart limits_chart(const catalog::LicenceVerdict& verdict, const std::string& title) {
  report::BarChart chart{title, "share of the licence's limit, %", {}, {}};
  for (const catalog::LimitCheck& check : verdict.limits) {
    const catalog::Figure share = catalog::times(check.asked, check.limit);
    chart.groups.push_back({check.what, {share ? *share * 100 : std::nan("")}});
  }
  return chart;
}

Outcome<Exit> check_licence_request(LicenceOptions options, const Session& session) {
  const std::string day_text = options.on.empty() ? to_rfc3339(session.clock()->now()) : options.on;
  DAYMARK_TRY(const std::string day, day_argument(day_text));
  DAYMARK_TRY(const catalog::Catalog loaded, catalog::load_catalog(options.catalog));
  DAYMARK_TRY(const std::vector<catalog::ExportRule> rules, catalog::load_rules(options.rules));
  DAYMARK_TRY(options.request.chip, loaded.named_chip(options.chip));
  const catalog::LicenceVerdict verdict =
      catalog::judge_request(options.request, options.limits, rules, day);
  const std::string text = catalog::to_text(options.request, verdict);
  if (!options.svg.empty()) {
    const std::string title = text.substr(0, text.find('\n'));
    DAYMARK_CHECK(write_text(options.svg, report::bars_svg(limits_chart(verdict, title))));
  }
  nlohmann::ordered_json document = printed_json(catalog::to_json(options.request, verdict));
  document["notice"] = rules_notice;
  print_summarized(catalog::summary_of(options.request, verdict), document,
                   text + rules_notice + "\n", session);
  return exit_of(verdict.inside == catalog::Inside::yes);
}

void add_limits(CLI::App& command, catalog::LicenceLimits& limits) {
  const auto add = [&](const char* name, catalog::Figure& value, const char* help) {
    command.add_option(name, value, help)->check(CLI::NonNegativeNumber)->group("Licence limits");
  };
  add("--max-gpus", limits.chips, "Maximum number of GPUs");
  add("--max-hours", limits.hours, "Maximum number of hours");
  add("--max-operations", limits.operations, "Maximum total operations, such as 1e24");
  add("--max-tpp", limits.tpp, "Maximum total TPP (dense TOPS x bits) of all GPUs");
  add("--max-memory-gb", limits.memory_gb, "Maximum total GPU memory, in GB");
  add("--max-link-gb-per-s", limits.link_gb_per_s,
      "Maximum link bandwidth per GPU, in GB/s, both directions together");
}

}  // namespace

void define_simulate_licence(CLI::App& command, Session& session) {
  auto options = std::make_shared<LicenceOptions>();
  add_required(command, "--gpu-model", options->chip, "GPU model, such as H20 or 910C");
  add_required(command, "--gpus", options->request.chips, "Number of GPUs requested")
      ->check(CLI::PositiveNumber);
  command.add_option("--hours", options->request.hours, "Hours that each GPU runs")
      ->check(CLI::NonNegativeNumber);
  add_limits(command, options->limits);
  command.add_option("--as-of", options->on, "Date whose export rules apply (default: today)")
      ->type_name("YYYY-MM-DD");
  add_rules_option(command, options->rules);
  add_catalog_option(command, options->catalog);
  add_svg_option(command, options->svg, "a chart of how much of each limit is used");
  command.footer(std::string("Example: daymark simulate licence --gpu-model H20 --gpus 384 --hours "
                             "720 --max-gpus 512 --max-tpp 1e6 --as-of 2024-06-01\n") +
                 rules_notice);
  session.on_run(command, [options, &session] { return check_licence_request(*options, session); });
}

}  // namespace daymark::cli
