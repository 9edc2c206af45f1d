daymark_library(node
  SOURCES summary_sender.cc exporter_driver.cc gpu_holders.cc gpu_map.cc gpu_status.cc job_claims.cc job_shares.cc pod_devices.cc job_finder.cc job_names.cc job_notes.cc metering.cc metrics.cc node_chip.cc
    gate_report.cc opening_report.cc refusals.cc service.cc service_setup.cc
  TESTS exporter_driver_test.cc gpu_holders_test.cc gpu_map_test.cc job_shares_test.cc gpu_status_test.cc job_claims_test.cc job_finder_test.cc job_names_test.cc job_notes_test.cc metering_test.cc metrics_test.cc opening_report_test.cc refusals_test.cc
    gate_report_test.cc service_setup_test.cc service_test.cc summary_sender_test.cc
  DEPENDS daymark::agent daymark::device daymark::device_isolation daymark::node_installation daymark::net daymark::usage
  PRIVATE_DEPENDS daymark::authority daymark::os daymark::usage_billing fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark::authority daymark_governor_testing daymark::usage_billing)
