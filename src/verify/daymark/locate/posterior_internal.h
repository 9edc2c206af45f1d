// What the delays between landmarks make likely about a target's place. Soft: grants nothing.
//
// The landmarks' own delays teach how long paths of each length take, and, near every landmark,
// how much longer or shorter than that the other landmarks see them. A place is likely if the
// delays that would be seen from there resemble those that were.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "daymark/geo/cell.h"
#include "daymark/geo/land.h"
#include "daymark/locate/matrix.h"

namespace daymark::locate {

/// Parameters that were tuned on data/rtt/cloud and on hosting sites of 2020.
struct SoftSettings {
  std::size_t landmarks = 30;     // the quickest; more add nothing but time
  double fade = 10;               // how many of these weigh as much as all together
  double trust = 0.35;            // in each: they don't err independently
  double reach_km = 600;          // over which landmarks' delays resemble each other
  double own_weight = 0.2;        // of the plain law of distance, against neighbours' delays
  double least_deviation = 0.15;  // of the logarithm of a delay, beside a landmark
  double common_deviation = 0.1;  // of what is longer or shorter for all landmarks alike
  double freedom = 10;            // of Student's distribution of the rest
  double clump_km = 60;           // sites stand near other sites
  double clump_floor = 0.05;      // or far from them
  double town_km = 8;             // or in the same town: that much likelier, times the odds
  double town = 200;              // of landmarks to have another one in their town
  double sea = 0.03;              // how likely places far from land are, against others
  double core = 0.8;              // of the belief counts for the point that is named
  std::size_t splits = 400;       // of cells, the likeliest first
};

/// A probability distribution over cells, which cover all locations that are reachable at the speed
/// of light in fibre.
class Posterior {
 public:
  struct Part {
    geo::Cell cell;
    double density = 0;  // relative
    double mass = 0;     // of 1
    double area_km2 = 0;
  };

  /// Densities and areas are given; masses are made to add up to 1.
  explicit Posterior(std::vector<Part> parts);

  /// The location with the smallest expected error, given that the target is in the likeliest cells
  /// with a total probability of `core`.
  [[nodiscard]] geo::LatLon middle(double core) const;

  /// The probability of all locations likelier than `place`, from 0 to 1. It is 1 outside the
  /// cells.
  [[nodiscard]] double rank_of(geo::LatLon place) const;

  /// How many of the likeliest parts lie within `rank`.
  [[nodiscard]] std::size_t parts_within(double rank) const;

  /// Their area.
  [[nodiscard]] double area_km2(double rank) const;

  /// Likeliest first.
  [[nodiscard]] const std::vector<Part>& parts() const { return parts_; }

 private:
  std::vector<Part> parts_;
};

/// The delays among the nodes of a matrix. Const members may be called from several threads. The
/// matrix and the land must outlive it.
class SoftModel {
 public:
  SoftModel(const DelayMatrix& matrix, const geo::Land& land, const SoftSettings& settings = {});

  /// Estimates the location of `target`. It ignores the target's declared location, the rows that
  /// the target measured, and all rows of hidden nodes. Returns nothing if no other node measured
  /// it, or if no location fits the delays.
  [[nodiscard]] std::optional<Posterior> posterior(std::size_t target,
                                                   const std::vector<bool>& hidden) const;

  /// The point estimate.
  [[nodiscard]] geo::LatLon middle(const Posterior& posterior) const {
    return posterior.middle(settings_.core);
  }

  [[nodiscard]] std::size_t size() const { return places_.size(); }

  [[nodiscard]] geo::LatLon place(std::size_t node) const { return places_[node]; }

 private:
  friend class SoftView;

  static constexpr std::size_t bin_count = 7;

  /// The law of the logarithms of (delay / base_ms), by length of path.
  struct Law {
    std::array<double, bin_count> mean{};
    std::array<double, bin_count> deviation{};
  };

  /// The odds that a landmark has another one in the same town.
  [[nodiscard]] double neighbour_odds(std::size_t target, const std::vector<bool>& hidden) const;
  [[nodiscard]] Law law_without(std::size_t target, const std::vector<bool>& hidden) const;

  [[nodiscard]] double rtt(std::size_t source, std::size_t target) const {
    return rtt_[source * places_.size() + target];
  }

  const geo::Land& land_;
  SoftSettings settings_;
  std::vector<geo::LatLon> places_;
  std::vector<geo::UnitVector> directions_;
  std::vector<double> rtt_;     // by source, then target; 0 if unknown
  std::vector<double> excess_;  // logarithm of delay / base_ms, the same order
  std::vector<std::vector<std::size_t>> neighbours_;  // of each node, in the same town
  std::vector<std::uint8_t> bin_;                     // of the path's length
};

}  // namespace daymark::locate
