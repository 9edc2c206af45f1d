// The azimuthal equidistant projection used for maps. It is for drawing only, never for verdicts.
#pragma once

#include <optional>
#include <vector>

#include "daymark/geo/lat_lon.h"
#include "daymark/report/svg.h"

namespace daymark::report {

/// Preserves directions and distances from the centre, assuming a spherical Earth.
class Projection {
 public:
  /// `middle` is drawn at `at`, with the given scale. Points farther than `reach_m` from it are
  /// drawn at that distance.
  Projection(geo::LatLon middle, Pixel at, double metres_per_pixel, double reach_m);

  /// The result is at most reach_m from the centre.
  [[nodiscard]] Pixel project(geo::LatLon place) const;

  /// The location at a pixel. It is empty beyond the antipode.
  [[nodiscard]] std::optional<geo::LatLon> place_at(Pixel pixel) const;

  /// Projects a ring or line, omitting points that are very close to the previous one. Parts beyond
  /// reach_m go around the view instead of across it.
  [[nodiscard]] std::vector<Pixel> project(const std::vector<geo::LatLon>& places) const;

 private:
  struct Polar {
    double distance_m;
    double azimuth;
  };

  [[nodiscard]] Polar polar(geo::LatLon place) const;
  [[nodiscard]] Pixel pixel_of(Polar polar) const;
  void go_round(double from, double to, std::vector<Pixel>& out) const;

  double sin_latitude_;
  double cos_latitude_;
  double longitude_;
  Pixel at_;
  double metres_per_pixel_;
  double reach_m_;
};

}  // namespace daymark::report
