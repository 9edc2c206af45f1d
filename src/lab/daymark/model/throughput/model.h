// The properties of a language model that determine its training and inference time.
//
// They come from data/workload/models.csv, which lists its sources, or from the user.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::throughput {

struct Model {
  std::string id;
  std::string name;
  double parameters = 0;
  double active_parameters = 0;  ///< Parameters used per token. In a dense model, all of them.
  std::uint32_t layers = 0;
  double hidden = 0;          ///< The hidden size.
  double cached_values = 0;   ///< KV cache values per token and layer, or 0 if unknown.
  double decode_width = 0;    ///< Heads x (key width + value width), or 0 if unknown.
  double prefill_width = 0;   ///< The same width during prefill.
  std::uint32_t experts = 0;  ///< Routed experts per layer, or 0 in a dense model.
  std::uint32_t experts_per_token = 0;
  double expert_parameters = 0;     ///< Parameters of one expert in one layer.
  std::uint32_t expert_layers = 0;  ///< Layers that have experts.
  std::string source;               ///< Empty for a custom model.

  /// The parameters of all routed experts, which expert parallelism spreads across GPUs.
  [[nodiscard]] double routed_parameters() const {
    return expert_parameters * experts * expert_layers;
  }
};

/// Creates a custom dense model. Errors: errc::usage_wrong if a value is below 1.
[[nodiscard]] Outcome<Model> dense_model(double parameters, double layers, double hidden);

/// Reads a table with the columns of data/workload/models.csv, in any order. The expert columns are
/// optional. `subject` names the table in errors. Errors: errc::csv_malformed,
/// errc::number_malformed.
[[nodiscard]] Outcome<std::vector<Model>> read_models(std::string_view table,
                                                      const std::string& subject);

/// Finds a model by its ID, ignoring case, or by a unique suffix after a hyphen, such as "70b".
/// Errors: errc::throughput_model, which lists the models.
[[nodiscard]] Outcome<Model> find_model(const std::vector<Model>& models, std::string_view name);

}  // namespace daymark::throughput
