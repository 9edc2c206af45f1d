// daymark simulate link-limit: what a limit on the links between accelerators costs a job.
#include "common/answer_printer.h"
#include "simulate/step.h"

#include "daymark/base/errors.h"
#include "daymark/model/impact/link_limit_estimate.h"

namespace daymark::cli {

namespace {

struct LinkLimitOptions {
  TrainingOptions job;
  throughput::LinkLimit limit;
  std::string svg;
};

Outcome<Exit> answer_link_limit(const LinkLimitOptions& options, const Session& session) {
  const throughput::LinkLimit& limit = options.limit;
  if (limit.scale_up_gb_per_s == 0 && limit.scale_out_gb_per_s == 0) {
    return refuse(errc::usage_wrong, "--scale-up-gb-per-s",
                  "Give --scale-up-gb-per-s, --scale-out-gb-per-s or both.");
  }
  DAYMARK_TRY(const throughput::Training training, chosen_machine(options.job.machine));
  DAYMARK_TRY(const throughput::StepWork work, chosen_work(options.job));
  DAYMARK_TRY(const impact::Estimate answer,
              impact::estimate_link_limit({.system_name = options.job.machine.system,
                                           .training = training,
                                           .layout = options.job.layout,
                                           .work = work,
                                           .limit = limit}));
  return print_answer(answer, options.svg, session);
}

}  // namespace

void define_simulate_link_limit(CLI::App& command, Session& session) {
  auto options = std::make_shared<LinkLimitOptions>();
  add_machine_options(command, options->job.machine);
  add_training_options(command, options->job);
  command.add_option("--scale-up-gb-per-s", options->limit.scale_up_gb_per_s,
                     "Limit on what a GPU can send within its server or supernode, in GB/s");
  command.add_option("--scale-out-gb-per-s", options->limit.scale_out_gb_per_s,
                     "Limit on what a GPU can send to other servers or supernodes, in GB/s");
  add_svg_option(command, options->svg);
  command.footer(
      "Example: daymark simulate link-limit --system hgx-h100 --gpus 512 --model 70b --tp 8 "
      "--scale-up-gb-per-s 200");
  session.on_run(command, [options, &session] { return answer_link_limit(*options, session); });
}

}  // namespace daymark::cli
