#include "gate/enforce_dry_run.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/text.h"

namespace daymark::cli {

namespace {

using nlohmann::ordered_json;
using permits::Prediction;
using permits::Verdict;

ordered_json prediction_json(const Prediction& one, const Session& session) {
  ordered_json processes = ordered_json::array();
  for (const kernel::Holder& holder : one.holders) {
    processes.push_back(
        {{"process", holder.process}, {"user", holder.user}, {"name", holder.name}});
  }
  ordered_json out{{"verdict", name_of(one.verdict)},
                   {"workload", sanitise(one.workload)},
                   {"gpus", one.gpus},
                   {"processes", processes},
                   {"logged_programs", one.logged}};
  for (const permits::GpuFile& file : one.other_gpus)
    out["other_gpus"].push_back({{"file", file.path}, {"gpu", file.gpu}});
  if (!one.pod.empty()) out["pod"] = sanitise(one.pod);
  if (one.reason) out["reason"] = error_json(one.reason->error.code, session.language());
  return out;
}

std::string prediction_text(const Prediction& one, const Session& session) {
  std::string out = fmt::format("{:<10}{}", name_of(one.verdict),
                                sanitise(one.pod.empty() ? one.workload : "pod " + one.pod));
  if (!one.gpus.empty()) out += fmt::format(" on {}", fmt::join(one.gpus, ", "));
  out += "\n";
  const auto add_detail = [&](const std::string& text) {
    out += fmt::format("{:<12}{}\n", "", sanitise(text));
  };
  if (one.reason) add_detail(describe(*one.reason, session.language()));
  for (const kernel::Holder& holder : one.holders)
    add_detail(fmt::format("{} (process {}) has a GPU open", holder.name, holder.process));
  for (const permits::GpuFile& file : one.other_gpus) {
    add_detail(fmt::format("it has {} ({}) open, which is not one of its GPUs", file.path,
                           file.gpu.empty() ? "an unknown GPU" : file.gpu));
  }
  for (const std::string& program : one.logged)
    add_detail(program + " used a GPU without a permit in the last seven days");
  return out;
}

}  // namespace

Exit print_dry_run(const permits::DryRun& run, const Session& session) {
  ordered_json list = ordered_json::array();
  std::string text;
  for (const Prediction& one : run.predictions) {
    list.push_back(prediction_json(one, session));
    text += prediction_text(one, session);
  }
  for (const std::string& warning : run.warnings)
    text += "warning: " + sanitise(warning) + "\n";
  const auto frozen = std::ranges::count(run.predictions, Verdict::frozen, &Prediction::verdict);
  const auto refused = std::ranges::count(run.predictions, Verdict::refused, &Prediction::verdict);
  const auto confined = std::ranges::count_if(
      run.predictions, [](const Prediction& one) { return !one.other_gpus.empty(); });
  const bool is_harmless = frozen + refused + confined == 0;
  if (is_harmless) {
    text += "Nothing would be refused or frozen.";
  } else {
    text += fmt::format("{} would be frozen and {} would be refused.", frozen, refused);
  }
  if (confined > 0)
    text += fmt::format(" {} would be permitted, but could not open other GPUs again.", confined);
  if (refused > 0) {
    text += R"( To allow a service or a pod, add its name to "always" in gate.json, as in )"
            R"("exporter.service" or "monitoring/exporter-*".)";
  }
  session.print({{"frozen", frozen},
                 {"refused", refused},
                 {"confined", confined},
                 {"workloads", list},
                 {"warnings", run.warnings}},
                text);
  return exit_of(is_harmless);
}

}  // namespace daymark::cli
