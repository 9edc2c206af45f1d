#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

#include "daymark/model/collective/calibration.h"
#include "daymark/model/collective/model_internal.h"

namespace daymark::collective {

namespace {

constexpr std::size_t unknowns = loss_names.size();
constexpr int rounds = 60;
constexpr double difference = 1e-5;
/// The regularisation weight: a constant at e times its typical value costs as much as an error of
/// 30%. Of the weights that were tried, this one predicts left-out curves best.
constexpr double regularisation = 0.3;

/// The logarithm of each constant divided by its typical value, so that none can become negative.
using Point = std::array<double, unknowns>;
using Square = std::array<Point, unknowns>;

Losses losses_at(const Point& point) {
  Losses out;
  for (std::size_t i = 0; i < unknowns; ++i)
    out.*(loss_names[i].value) = loss_names[i].usual * std::exp(point[i]);
  return out;
}

std::vector<double> errors_at(std::span<const Measurement> measurements, const Point& point) {
  const Losses losses = losses_at(point);
  std::vector<double> out;
  out.reserve(measurements.size() + unknowns);
  for (const Measurement& one : measurements)
    out.push_back(error_of(one, losses));
  for (const double off : point)
    out.push_back(regularisation * off);
  return out;
}

double squares(const std::vector<double>& errors) {
  double out = 0;
  for (const double error : errors)
    out += error * error;
  return out;
}

/// Solves a system whose matrix is symmetric and positive definite.
Point solve(Square matrix, Point right) {
  for (std::size_t pivot = 0; pivot < unknowns; ++pivot) {
    for (std::size_t row = pivot + 1; row < unknowns; ++row) {
      const double factor = matrix[row][pivot] / matrix[pivot][pivot];
      for (std::size_t i = pivot; i < unknowns; ++i)
        matrix[row][i] -= factor * matrix[pivot][i];
      right[row] -= factor * right[pivot];
    }
  }
  for (std::size_t row = unknowns; row-- > 0;) {
    for (std::size_t i = row + 1; i < unknowns; ++i)
      right[row] -= matrix[row][i] * right[i];
    right[row] /= matrix[row][row];
  }
  return right;
}

/// The normal equations of one Gauss-Newton iteration.
struct Equations {
  Square matrix{};
  Point right{};
};

Equations equations_at(std::span<const Measurement> measurements, const Point& point,
                       const std::vector<double>& errors) {
  std::array<std::vector<double>, unknowns> slopes;
  for (std::size_t i = 0; i < unknowns; ++i) {
    Point near = point;
    near[i] += difference;
    slopes[i] = errors_at(measurements, near);
    for (std::size_t k = 0; k < errors.size(); ++k)
      slopes[i][k] = (slopes[i][k] - errors[k]) / difference;
  }
  Equations out;
  for (std::size_t k = 0; k < errors.size(); ++k) {
    for (std::size_t i = 0; i < unknowns; ++i) {
      out.right[i] -= slopes[i][k] * errors[k];
      for (std::size_t j = 0; j < unknowns; ++j)
        out.matrix[i][j] += slopes[i][k] * slopes[j][k];
    }
  }
  return out;
}

}  // namespace

double error_of(const Measurement& measurement, const Losses& losses) {
  const auto time = time_with(measurement.fabric, measurement.what, losses);
  if (!time) return std::numeric_limits<double>::infinity();
  return time->time_s / measurement.time_s - 1;
}

Losses fit(std::span<const Measurement> measurements) {
  Point point{};
  std::vector<double> errors = errors_at(measurements, point);
  double damping = 1e-2;  // Levenberg-Marquardt damping shortens steps that do not help.
  for (int round = 0; round < rounds; ++round) {
    Equations equations = equations_at(measurements, point, errors);
    for (std::size_t i = 0; i < unknowns; ++i)
      equations.matrix[i][i] *= 1 + damping;
    const Point step = solve(equations.matrix, equations.right);
    Point next = point;
    for (std::size_t i = 0; i < unknowns; ++i)
      next[i] += std::clamp(step[i], -1.0, 1.0);
    const std::vector<double> next_errors = errors_at(measurements, next);
    const bool is_better = squares(next_errors) < squares(errors);
    damping *= is_better ? 0.3 : 5;
    if (!is_better) continue;
    point = next;
    errors = next_errors;
  }
  return losses_at(point);
}

}  // namespace daymark::collective
