daymark_library(geo
  SOURCES borders.cc cell.cc country.cc land.cc lat_lon.cc margin.cc place_names.cc polygon.cc region.cc zone.cc
  TESTS borders_test.cc cell_test.cc country_test.cc land_test.cc lat_lon_test.cc margin_test.cc place_names_test.cc polygon_test.cc region_test.cc sliver_test.cc zone_test.cc
  DEPENDS daymark::base
  PRIVATE_DEPENDS S2::s2 GeographicLib::GeographicLib nlohmann_json::nlohmann_json)

# Debian's S2 library is built without a sanitizer: instrumented copies of its inline functions
# would not agree with it. Nor would an instrumented precompiled header.
set_source_files_properties(cell.cc country.cc margin.cc PROPERTIES
  COMPILE_OPTIONS "-fno-sanitize=address" SKIP_UNITY_BUILD_INCLUSION ON
  SKIP_PRECOMPILE_HEADERS ON)
# The headers of S2 0.11 destroy a std::unique_ptr before its type is complete, which clang rejects if the deleter is constexpr.
if(EXISTS ${S2_INCLUDE_DIR}/s2/s2cell_iterator.h)
  set_source_files_properties(country.cc margin.cc PROPERTIES COMPILE_DEFINITIONS _GLIBCXX23_CONSTEXPR=)
endif()
daymark_optimize(daymark_geo)
# Debian's Abseil, which S2 includes, uses <ciso646>. libstdc++ answers that with a #warning.
target_compile_options(daymark_geo PRIVATE -Wno-cpp)
