daymark_library(gate_cluster
  SOURCES allocation_files.cc credential_quota.cc host_allocation.cc job_ranks.cc local_host.cc outage_tracker.cc quota_check.cc
    quota_client.cc quota_protocol.cc quota_server.cc quota_service.cc quota_settings.cc rank_checker.cc rank_listener.cc request_handler.cc
  TESTS host_allocation_test.cc local_host_test.cc quota_service_test.cc rank_listener_test.cc
  DEPENDS daymark::agent daymark::authority daymark::cluster daymark::gate daymark::net daymark::tlog
  PRIVATE_DEPENDS daymark::node daymark::os fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_governor_testing)
