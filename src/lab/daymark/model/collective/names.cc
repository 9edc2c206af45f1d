#include <algorithm>
#include <array>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"
#include "daymark/model/collective/collective.h"

namespace daymark::collective {

namespace {

/// Both arrays are in the order of their enumerations.
constexpr std::array<std::string_view, 6> operation_names{
    "all-reduce", "all-gather", "reduce-scatter", "all-to-all", "dispatch", "combine"};
constexpr std::array<std::string_view, 6> algorithm_names{"automatic", "ring",   "tree",
                                                          "in-switch", "direct", "hierarchical"};

/// Normalises a name, so that all_reduce, AllReduce and all-reduce are equal.
std::string normalised(std::string_view name) {
  std::string out;
  for (const char letter : name) {
    if (letter == '-' || letter == '_' || letter == ' ') continue;
    out += ascii_lower(letter);
  }
  return out;
}

template <class T>
Outcome<T> named(std::span<const std::string_view> names, std::string_view name,
                 std::string_view option) {
  const auto found = std::ranges::find(names, normalised(name), normalised);
  if (found == names.end()) {
    return refuse(
        errc::usage_wrong, std::string(option),
        fmt::format("{} must be one of {}, but it is '{}'.", option, fmt::join(names, ", "), name));
  }
  return static_cast<T>(found - names.begin());
}

}  // namespace

std::string_view name_of(Operation operation) {
  return operation_names[static_cast<std::size_t>(operation)];
}

std::string_view name_of(Algorithm algorithm) {
  return algorithm_names[static_cast<std::size_t>(algorithm)];
}

Outcome<Operation> operation_named(std::string_view name) {
  return named<Operation>(operation_names, name, "--op");
}

Outcome<Algorithm> algorithm_named(std::string_view name) {
  return named<Algorithm>(algorithm_names, name, "--algorithm");
}

}  // namespace daymark::collective
