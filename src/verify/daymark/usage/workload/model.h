// A model of workloads: runs whose class is known, with what their telemetry looked like, and how
// often the model was wrong on runs that it had not seen. A file of JSON, as data/workload holds
// it.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/workload/window.h"

namespace daymark::workload {

/// The first three are told apart by a model.
enum class Workload : std::size_t { training, inference, other, idle, undecided };

inline constexpr std::size_t learnt_workloads = 3;
inline constexpr std::size_t workload_count = 5;

/// "training", "inference", "other", "idle", "undecided".
[[nodiscard]] std::string_view name_of(Workload workload);
/// None for another name.
[[nodiscard]] std::optional<Workload> workload_named(std::string_view name);

/// Shares of each workload; they add up to 1.
using Shares = std::array<double, workload_count>;

/// A run whose class is known.
struct KnownRun {
  std::string name;
  Workload workload = Workload::undecided;
  std::string what;    ///< in words
  std::string chip;    ///< in words
  std::string source;  ///< who recorded and labelled it
  Features figures;
};

/// How a model answers for a run that was left out of it.
struct UnseenRun {
  std::string name;
  Workload workload = Workload::undecided;
  std::uint64_t windows = 0;  ///< in which a program ran
  Shares answers{};
};

/// How much runs of one class differ: stated, not learnt, for a few runs that happen to be alike
/// say little of the next one.
struct Variety {
  double spread = 0.1;  ///< of a figure, between one run and the next
  double unseen = 0.3;  ///< weight of runs that look like none known, in known runs
};

struct Model {
  std::string date;  ///< YYYY-MM-DD
  Variety variety;
  /// The least probability with which a class is named; below it the answer is undecided.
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
