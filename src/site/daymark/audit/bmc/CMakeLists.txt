daymark_library(audit_bmc
  SOURCES bmc_list.cc bmc_recording.cc bmc_report.cc bmc_survey.cc redfish_client.cc
  TESTS bmc_inventory_test.cc bmc_list_test.cc redfish_client_test.cc
  DEPENDS daymark::audit_inspection daymark::net
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
