daymark_library(inventory_firmware
  SOURCES comparison.cc comparison_print.cc measurement_list.cc read_reports.cc
  TESTS comparison_test.cc
  DEPENDS daymark::base daymark::evidence daymark::inventory_stocktake
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
