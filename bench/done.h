// A step that must succeed for a measurement to mean anything.
#pragma once

#include <cstdio>
#include <utility>

#include "figures.h"

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"

namespace daymark::bench {

/// Returns the value, or prints the error and exits.
template <class T>
T done(Outcome<T> outcome) {
  if (!outcome) std::fprintf(stderr, "bench: %s\n", describe(outcome.error()).c_str());
  require(outcome.has_value(), "a step of the benchmark failed");
  if constexpr (!std::is_void_v<T>) return *std::move(outcome);
}

}  // namespace daymark::bench
