// Reads a user's areas from GeoJSON polygons (RFC 7946).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/result.h"
#include "daymark/geo/borders.h"
#include "daymark/geo/country.h"

namespace daymark::geo {

/// Each polygon of a Polygon, MultiPolygon, Feature, FeatureCollection or GeometryCollection, with
/// its holes; geometries without an area are skipped, unless there is nothing else. Edges are
/// straight in longitude and latitude (RFC 7946 §3.1.1), so long ones are divided until great
/// circles follow them within 2 m. Of the two sides of a polygon the smaller one is meant. Errors:
/// errc::polygon_malformed, errc::json_malformed.
[[nodiscard]] Result<std::vector<CountryBorders>> parse_polygons(std::string_view geojson);

/// Unites all polygons of a file of at most 16 MiB into one area called `name`. Errors: those of
/// read_text, parse_polygons and Country, and the other errc::polygon_* errors, which state the
/// cause and name the feature.
[[nodiscard]] Outcome<Country> load_polygons(const std::string& path, const std::string& name);

}  // namespace daymark::geo
