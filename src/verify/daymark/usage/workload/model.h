// The classifier's model: the features of labelled runs, and the results of leave-one-out
// cross-validation. It is stored as JSON, as in data/workload/model.json.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/workload/window.h"

namespace daymark::workload {

/// The model distinguishes the first three classes.
enum class Workload : std::size_t { training, inference, other, idle, undecided };

inline constexpr std::size_t learnt_workloads = 3;
inline constexpr std::size_t workload_count = 5;

/// "training", "inference", "other", "idle", "undecided".
[[nodiscard]] std::string_view name_of(Workload workload);
/// Returns nothing for an unknown name.
[[nodiscard]] std::optional<Workload> workload_named(std::string_view name);

/// A fraction for each class. The fractions add up to 1.
using Shares = std::array<double, workload_count>;

/// A run whose class is known.
struct KnownRun {
  std::string name;
  Workload workload = Workload::undecided;
  std::string what;    ///< Free text.
  std::string chip;    ///< Free text.
  std::string source;  ///< Who recorded and labelled the run.
  Features figures;
};

/// How a run is classified when it is left out of the model.
struct UnseenRun {
  std::string name;
  Workload workload = Workload::undecided;
  std::uint64_t windows = 0;  ///< Windows in which a program ran.
  Shares answers{};
};

/// How much the runs of one class vary. These values are fixed and not learnt, because a few runs
/// that happen to be similar say little about the next one.
struct Variety {
  double spread = 0.1;  ///< Spread of a feature between runs.
  double unseen = 0.3;  ///< Weight given to runs unlike any known run. A known run has weight 1.
};

struct Model {
  std::string date;  ///< YYYY-MM-DD
  Variety variety;
  /// The minimum probability for naming a class. Below it, the result is `undecided`.
  double least = 0.75;
  std::vector<KnownRun> runs;
  std::vector<UnseenRun> unseen;
};

/// Errors: those of read_file, errc::workload_model.
[[nodiscard]] Outcome<Model> load_model(const std::string& path);
/// Errors: errc::workload_model.
[[nodiscard]] Result<Model> parse_model(std::string_view json_text);
[[nodiscard]] std::string to_json(const Model& model);

}  // namespace daymark::workload
