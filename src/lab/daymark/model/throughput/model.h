// Language models as far as the time of their training and serving depends on them.
//
// The figures are data with sources (data/workload/models.csv), or the user's own.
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
  double active_parameters = 0;  ///< that a token passes; all of them in a dense model
  std::uint32_t layers = 0;
  double hidden = 0;          ///< width of what passes from layer to layer
  double cached_values = 0;   ///< that a token leaves in each layer's cache; 0: unknown
  double decode_width = 0;    ///< heads x (width of keys + width of values); 0: unknown
  double prefill_width = 0;   ///< the same while a prompt is read
  std::uint32_t experts = 0;  ///< that a layer routes to; 0: a dense model
  std::uint32_t experts_per_token = 0;
  double expert_parameters = 0;     ///< of one expert of one layer
  std::uint32_t expert_layers = 0;  ///< layers with experts
  std::string source;               ///< empty: described by the user

  /// Those that are divided among accelerators expert by expert.
  [[nodiscard]] double routed_parameters() const {
    return expert_parameters * experts * expert_layers;
  }
};

/// A dense model of which no more is known. Errors: errc::usage_wrong for figures below 1.
[[nodiscard]] Outcome<Model> dense_model(double parameters, double layers, double hidden);

/// A table with the columns of data/workload/models.csv, in any order; those about experts may be
/// missing. `subject` is its name in errors. Errors: errc::csv_malformed, errc::number_malformed.
[[nodiscard]] Outcome<std::vector<Model>> read_models(std::string_view table,
                                                      const std::string& subject);

/// By its id in any letter case, or by the end of it behind a hyphen, if only one ends so: "70b".
/// Errors: errc::throughput_model with the list.
[[nodiscard]] Outcome<Model> find_model(const std::vector<Model>& models, std::string_view name);

}  // namespace daymark::throughput
