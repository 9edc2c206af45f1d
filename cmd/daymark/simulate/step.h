// daymark simulate step|serve: training and inference estimates, and the options that the limit
// commands share with them.
#pragma once

#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/catalog/training_runs.h"
#include "daymark/model/throughput/step.h"

namespace daymark::cli {

/// The options that select the system and the model.
struct MachineOptions {
  std::string catalog;
  std::string models;
  std::string system;
  std::uint32_t chips = 0;
  std::string model;
  double parameters = 0;
  double layers = 0;
  double hidden = 0;
};

/// The options of a training job. Parallel sizes that are 0 are chosen automatically.
struct TrainingOptions {
  MachineOptions machine;
  throughput::Layout layout{.tensor = 0, .pipeline = 0, .expert = 0};
  throughput::StepWork work;
  std::string format = "bf16";
  std::string algorithm = "ring";
};

/// `options` must outlive the command.
void add_model_options(CLI::App& command, MachineOptions& options);
void add_machine_options(CLI::App& command, MachineOptions& options);
void add_training_options(CLI::App& command, TrainingOptions& options);

/// Accepts numbers such as 16M, 70B and 16e6.
[[nodiscard]] CLI::Validator large_number();

/// Errors: errc::usage_wrong, errc::throughput_model, and those of files.
[[nodiscard]] Outcome<throughput::Model> chosen_model(const MachineOptions& options);
[[nodiscard]] Outcome<throughput::Training> chosen_machine(const MachineOptions& options);
[[nodiscard]] Outcome<throughput::StepWork> chosen_work(const TrainingOptions& options);

/// The published runs of the chosen catalogue, or the shipped ones if it has no such table.
[[nodiscard]] Outcome<std::vector<catalog::TrainingRun>> chosen_runs(const MachineOptions& options);

}  // namespace daymark::cli
