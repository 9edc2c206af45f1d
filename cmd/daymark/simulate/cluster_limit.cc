// daymark simulate cluster-limit: what a limit on the size of a cluster costs a training run.
#include "common/answer_printer.h"
#include "common/data_files.h"
#include "simulate/step.h"

#include "daymark/model/impact/cluster_limit_estimate.h"

namespace daymark::cli {

namespace {

struct ClusterLimitOptions {
  MachineOptions machine;  ///< Only the catalogue and the model are used.
  std::string format = "bf16";
  std::string svg;
  impact::ClusterLimitQuery query;
};

Outcome<Exit> answer_cluster_limit(ClusterLimitOptions options, const Session& session) {
  impact::ClusterLimitQuery& query = options.query;
  MachineOptions& machine = options.machine;
  DAYMARK_CHECK(impact::validate(query));
  // The hidden size and the number of layers do not affect the result.
  if (machine.model.empty()) machine.layers = machine.hidden = 1;
  DAYMARK_TRY(query.model, chosen_model(machine));
  DAYMARK_TRY(const catalog::Catalog catalog, catalog::load_catalog(machine.catalog));
  DAYMARK_TRY(query.chip, throughput::chip_of(catalog, query.chip_name));
  DAYMARK_TRY(query.format, throughput::format_named(options.format));
  DAYMARK_TRY(query.runs, chosen_runs(machine));
  DAYMARK_TRY(const impact::Estimate answer, impact::estimate_cluster_limit(query));
  return print_answer(answer, options.svg, session);
}

void add_joined_options(CLI::App& command, ClusterLimitOptions& options) {
  command.add_option("--licences", options.query.joined.clusters,
                     "Number of clusters of the licensed size that train the model together");
  command.add_option("--link-gbit-per-s", options.query.link_gbit_per_s,
                     "Bandwidth from each cluster to the next, in Gbit/s");
  command.add_option("--link-delay-ms", options.query.link_delay_ms,
                     "One-way latency between clusters, in ms");
  command.add_option("--steps-apart", options.query.joined.steps_apart,
                     "Number of training steps between two exchanges among the clusters");
  command.add_option("--overlap", options.query.joined.overlap,
                     "Fraction of those steps that can overlap with an exchange, from 0 to 1");
  command
      .add_option("--tokens", options.query.step_tokens, "Tokens per training step, such as 16M")
      ->transform(large_number());
}

}  // namespace

void define_simulate_cluster_limit(CLI::App& command, Session& session) {
  auto options = std::make_shared<ClusterLimitOptions>();
  options->machine.catalog = data_path("catalog");
  add_required(command, "--gpu-model", options->query.chip_name,
               "Chip model, such as H100, H20 or 910C");
  add_required(command, "--licensed", options->query.licensed,
               "Number of GPUs allowed in one cluster");
  add_model_options(command, options->machine);
  add_required(command, "--training-tokens", options->query.training_tokens,
               "Total tokens in the training run, such as 15T")
      ->transform(large_number());
  command.add_option(
      "--mfu", options->query.mfu,
      "Fraction of peak performance that the whole run reaches (default: from published runs)");
  command.add_option("--format", options->format, "Number format: bf16, fp8 or int8");
  command.add_option("--deadline-days", options->query.days,
                     "Deadline in days; also prints the smallest cluster that meets it");
  command.add_option("--catalog", options->machine.catalog, "Directory of the hardware catalogue");
  add_joined_options(command, *options);
  add_svg_option(command, options->svg);
  command.footer(
      "Example: daymark simulate cluster-limit --gpu-model h100-sxm --licensed 8192 --model 405b "
      "--training-tokens 15.6T --licences 2 --link-gbit-per-s 100");
  session.on_run(command, [options, &session] { return answer_cluster_limit(*options, session); });
}

}  // namespace daymark::cli
