daymark_library(inspection
  SOURCES answer_report.cc challenge_folder.cc chassis.cc host_answer.cc survey.cc timing.cc voucher.cc
  TESTS answer_report_test.cc challenge_folder_test.cc chassis_test.cc host_answer_test.cc survey_test.cc timing_test.cc voucher_test.cc
  DEPENDS daymark::agent daymark::device daymark::evidence daymark::ranging daymark::stocktake daymark::tpm
  PRIVATE_DEPENDS daymark::beacon daymark::locate fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark::beacon nlohmann_json::nlohmann_json daymark_tpm_testing)
