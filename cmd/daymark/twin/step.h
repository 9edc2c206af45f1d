// daymark twin step|serve: how long a training step takes, and what a server gives.
#pragma once

#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/catalog/training_runs.h"
#include "daymark/model/throughput/step.h"

namespace daymark::cli {

void add_twin_step(CLI::App& family, Session& session);

/// Which model runs where, as options.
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

/// How a model is trained, as options. Groups that are 0 are chosen.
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

/// 16M, 70B, 16e6.
[[nodiscard]] CLI::Validator large_number();

/// Errors: errc::usage_wrong, errc::throughput_model, and those of files.
[[nodiscard]] Outcome<throughput::Model> chosen_model(const MachineOptions& options);
[[nodiscard]] Outcome<throughput::Training> chosen_machine(const MachineOptions& options);
[[nodiscard]] Outcome<throughput::StepWork> chosen_work(const TrainingOptions& options);

/// The published runs of the chosen catalogue, or the shipped ones if it has no such table.
[[nodiscard]] Outcome<std::vector<catalog::TrainingRun>> chosen_runs(const MachineOptions& options);

/// "Llama 3 70B", or "a model with 30 billion parameters" if it has no name.
[[nodiscard]] std::string model_words(const throughput::Model& model);

/// "512 NVIDIA H100 SXM5 80GB chips"
[[nodiscard]] std::string chips_words(double count, const catalog::Chip& chip);

/// "Llama 3 70B on 512 NVIDIA H100 SXM5 80GB chips"
[[nodiscard]] std::string job_words(const throughput::Training& training);

}  // namespace daymark::cli
