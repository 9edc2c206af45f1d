daymark_library(impact
  SOURCES alarms.cc answer.cc diversion.cc fleet_file.cc grace.cc inputs.cc load.cc quorum.cc recovery.cc stop.cc used.cc words.cc
  TESTS alarms_test.cc answer_test.cc diversion_test.cc fleet_file_test.cc grace_test.cc load_test.cc recovery_test.cc stop_test.cc used_test.cc
  DEPENDS daymark::base daymark::order daymark::report
  PRIVATE_DEPENDS daymark::workbook fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
daymark_optimize(daymark_impact)
