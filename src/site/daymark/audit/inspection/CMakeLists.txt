daymark_library(audit_inspection
  SOURCES answer_report.cc answer_service.cc answer_setup.cc challenge_watcher.cc chassis.cc host_answer.cc survey.cc beacon_timing.cc tpm_quote.cc
    image_answer.cc image_collector.cc
  TESTS answer_report_test.cc answer_service_test.cc answer_setup_test.cc challenge_watcher_test.cc chassis_test.cc host_answer_test.cc survey_test.cc beacon_timing_test.cc tpm_quote_test.cc image_answer_test.cc
  DEPENDS daymark::agent daymark::device daymark::evidence daymark::ranging daymark::inventory_stocktake daymark::tpm
  PRIVATE_DEPENDS daymark::os_supervisor daymark::beacon daymark::locate fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark::beacon nlohmann_json::nlohmann_json daymark_tpm_testing)
