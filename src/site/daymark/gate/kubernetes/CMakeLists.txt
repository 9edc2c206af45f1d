daymark_library(gate_kubernetes
  SOURCES admission_review.cc api_client.cc deployment.cc fleet_check.cc gpu_demand.cc kueue.cc
    kueue_controller.cc object_lookup.cc observe_only_check.cc resource_names.cc webhook.cc
    webhook_settings.cc
  TESTS admission_review_test.cc deployment_test.cc fleet_check_test.cc gpu_demand_test.cc kueue_controller_test.cc kueue_test.cc
    resource_names_test.cc webhook_settings_test.cc workload_review_test.cc
  DEPENDS daymark::authority daymark::gate daymark::gate_cluster daymark::net
  PRIVATE_DEPENDS daymark::node fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_governor_testing)
