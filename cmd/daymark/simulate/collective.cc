// daymark simulate collective: estimates the time of a collective operation.
#include "daymark/model/collective/collective.h"

#include "common/answer_printer.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text_table.h"
#include "daymark/catalog/errors.h"
#include "daymark/catalog/names.h"
#include "daymark/model/collective/errors.h"
#include "daymark/model/collective/sizes.h"
#include "daymark/model/fabric/errors.h"
#include "daymark/model/impact/number_format.h"
#include "daymark/report/plot.h"

namespace daymark::cli {

namespace {

using collective::Collective;
using collective::CollectiveTime;
using collective::SizedTime;

struct CollectiveOptions {
  std::string catalog = data_path("catalog");
  std::string system;
  std::uint32_t ranks = 0;
  std::string operation = "all-reduce";
  std::string bytes;
  std::string algorithm = "automatic";
  std::string svg;
  bool all_sizes = false;
};

/// Turns a library error into a usage error that names the option at fault.
template <class T>
Outcome<T> by_option(Outcome<T> answer) {
  if (answer) return answer;
  const Failure& failure = answer.error();
  const Errc code = failure.error.code;
  std::string option;
  if (code == errc::catalog_unknown || code == errc::fabric_unknown) option = "--system";
  if (code == errc::fabric_ranks) option = "--ranks";
  if (code == errc::collective_algorithm) option = "--algorithm";
  if (option.empty()) return answer;
  return refuse(errc::usage_wrong, option,
                fmt::format("{} is not valid ({}): {}.", option, failure.subject, failure.detail));
}

Outcome<fabric::Fabric> chosen_fabric(const catalog::Catalog& catalog,
                                      const catalog::System& system, std::uint32_t ranks) {
  if (ranks == 0) ranks = static_cast<std::uint32_t>(system.chips.value_or(0));
  if (ranks < 2) return refuse(errc::usage_wrong, "--ranks", "--ranks must be at least 2.");
  return by_option(fabric::fabric_of(catalog, system.id, ranks));
}

nlohmann::ordered_json time_json(const CollectiveTime& time) {
  nlohmann::ordered_json out;
  out["time_s"] = time.time_s;
  out["bound_s"] = time.bound_s;
  out["closed_form_s"] = time.closed_form_s;
  out["busbw_GBps"] = time.busbw_gb_per_s;
  out["algorithm"] = std::string(name_of(time.algorithm));
  out["model"] = time.model;
  return out;
}

/// The bus bandwidth that nccl-tests would report if the operation took `seconds`.
double busbw_if(const CollectiveTime& time, double seconds) {
  return time.busbw_gb_per_s * time.time_s / seconds;
}

/// All `formulas` use one algorithm, whereas `times` may use a different one for each size.
std::string curve_svg(const std::string& title, const std::vector<SizedTime>& times,
                      const std::vector<SizedTime>& formulas) {
  report::PlotLine expected;
  expected.name = "with the overheads of real networks";
  expected.is_simulated = true;
  report::PlotLine closed;
  closed.name = fmt::format("formula, {}", name_of(formulas.back().time.algorithm));
  report::PlotLine bound;
  bound.name = "physical limit";
  for (const SizedTime& one : times)
    expected.points.push_back({one.bytes, one.time.busbw_gb_per_s});
  for (const SizedTime& one : formulas) {
    closed.points.push_back({one.bytes, busbw_if(one.time, one.time.closed_form_s)});
    bound.points.push_back({one.bytes, busbw_if(one.time, one.time.bound_s)});
  }
  report::Plot plot;
  plot.title = title;
  plot.x = {.title = "bytes", .is_logarithmic = true};
  plot.y = {.title = "bus bandwidth in GB/s", .is_logarithmic = true};
  plot.lines = {std::move(expected), std::move(closed), std::move(bound)};
  return report::plot_svg(plot);
}

Outcome<void> draw_curve(const std::string& file, const std::string& title,
                         const fabric::Fabric& fabric, Collective what,
                         const std::vector<SizedTime>& times) {
  what.algorithm = times.back().time.algorithm;
  DAYMARK_TRY(const std::vector<SizedTime> formulas, by_option(times_of_all_sizes(fabric, what)));
  return write_text(file, curve_svg(title, times, formulas));
}

Outcome<Exit> print_all(const std::string& subject, const std::vector<SizedTime>& times,
                        const Session& session) {
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  TextTable table({{Align::right, 12}, {Align::right, 11}, {Align::right, 7}});
  table.add_row({"bytes", "us", "GB/s", "by"});
  for (const SizedTime& one : times) {
    nlohmann::ordered_json item;
    item["bytes"] = one.bytes;
    item.update(time_json(one.time));
    items.push_back(std::move(item));
    table.add_row({fmt::format("{:.0f}", one.bytes), fmt::format("{:.1f}", one.time.time_s * 1e6),
                   fmt::format("{:.2f}", one.time.busbw_gb_per_s),
                   std::string(name_of(one.time.algorithm))});
  }
  nlohmann::ordered_json document;
  document["items"] = std::move(items);
  const std::string summary = fmt::format("{} takes an estimated {} for 1 KiB and {} for 16 GiB.",
                                          subject, impact::time_words(times.front().time.time_s),
                                          impact::time_words(times.back().time.time_s));
  print_summarized(summary, document, table.str() + times.back().time.model + "\n", session);
  return Exit::success;
}

Outcome<Exit> print_one(const std::string& subject, double bytes, const CollectiveTime& time,
                        const Session& session) {
  const std::string summary =
      fmt::format("{} takes an estimated {} for {} bytes.", subject,
                  impact::time_words(time.time_s), impact::rounded_words(bytes));
  print_summarized(summary, time_json(time),
                   fmt::format("{:.4g} ms with the {} algorithm, bus bandwidth {:.4g} GB/s\n"
                               "formula {:.4g} ms, physical limit {:.4g} ms\n"
                               "{}\n",
                               time.time_s * 1e3, name_of(time.algorithm), time.busbw_gb_per_s,
                               time.closed_form_s * 1e3, time.bound_s * 1e3, time.model),
                   session);
  return Exit::success;
}

Outcome<Exit> estimate_collective(const CollectiveOptions& options, const Session& session) {
  if (options.bytes.empty() == !options.all_sizes) {
    return refuse(errc::usage_wrong, "--bytes",
                  "Give either --bytes, such as --bytes 1GiB, or --all-sizes.");
  }
  Collective what;
  DAYMARK_TRY(what.operation, collective::operation_named(options.operation));
  DAYMARK_TRY(what.algorithm, collective::algorithm_named(options.algorithm));
  if (!options.all_sizes) {
    DAYMARK_TRY(what.bytes, collective::parse_size(options.bytes));
  }
  DAYMARK_TRY(const catalog::Catalog catalog, catalog::load_catalog(options.catalog));
  DAYMARK_TRY(const catalog::System* const system,
              by_option(catalog::named_system(catalog, options.system)));
  DAYMARK_TRY(const fabric::Fabric fabric, chosen_fabric(catalog, *system, options.ranks));
  const std::string subject = fmt::format("One {} across {} on the {}", name_of(what.operation),
                                          impact::count_words(fabric.chips, "GPU"), system->name);
  const std::string title =
      fmt::format("{} across {} GPUs of {}", name_of(what.operation), fabric.chips, fabric.system);
  std::vector<SizedTime> times;
  if (options.all_sizes || !options.svg.empty()) {
    DAYMARK_TRY(times, by_option(times_of_all_sizes(fabric, what)));
  }
  if (!options.svg.empty()) DAYMARK_CHECK(draw_curve(options.svg, title, fabric, what, times));
  if (options.all_sizes) return print_all(subject, times, session);
  DAYMARK_TRY(const CollectiveTime time, by_option(collective::time_of(fabric, what)));
  return print_one(subject, what.bytes, time, session);
}

}  // namespace

void define_simulate_collective(CLI::App& command, Session& session) {
  auto options = std::make_shared<CollectiveOptions>();
  add_required(command, "--system", options->system,
               "System or GPU model, such as cm384, nvl72 or H100");
  command
      .add_option("--ranks", options->ranks,
                  "Number of GPUs that take part (default: all GPUs of one system)")
      ->check(CLI::Range(2U, fabric::max_chips));
  add_with_default(
      command, "--op", options->operation,
      "Operation: all-reduce, all-gather, reduce-scatter, all-to-all, dispatch or combine");
  command.add_option("--bytes", options->bytes, "Data size as in nccl-tests, such as 1GiB or 1e9");
  add_with_default(
      command, "--algorithm", options->algorithm,
      "Algorithm: ring, tree, in-switch, direct, hierarchical or automatic (the fastest)");
  command.add_flag("--all-sizes", options->all_sizes,
                   "Use sizes from 1 KiB to 16 GiB instead of --bytes");
  add_catalog_option(command, options->catalog);
  add_svg_option(command, options->svg, "a chart of the bandwidth by size");
  command.footer(
      "Example: daymark simulate collective --system cm384 --ranks 384 --op all-reduce --bytes "
      "1GiB");
  session.on_run(command, [options, &session] { return estimate_collective(*options, session); });
}

}  // namespace daymark::cli
