daymark_library(locate_gpu
  SOURCES fleet_sites.cc location.cc location_text.cc observation.cc
  TESTS location_test.cc
  DEPENDS daymark::base daymark::geo daymark::locate daymark::order
  PRIVATE_DEPENDS daymark::bundle daymark::evidence nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
