// Chooses the area and scale of a map.
#pragma once

#include "daymark/report/map.h"
#include "daymark/report/projection.h"

namespace daymark::report {

inline constexpr double map_width = 960;
inline constexpr double map_height = 720;
inline constexpr double map_top = 70;
inline constexpr double map_bottom = 650;

struct MapView {
  geo::LatLon middle;
  double metres_per_pixel = 1;
  Projection projection;

  /// True if the pixel is on the map, allowing for `margin` pixels at its edge.
  [[nodiscard]] static bool shows(Pixel pixel, double margin);
};

/// Returns a view that contains the feasible region, the zone's circle and the nearest landmarks.
[[nodiscard]] MapView view_of(const MapScene& scene);

}  // namespace daymark::report
