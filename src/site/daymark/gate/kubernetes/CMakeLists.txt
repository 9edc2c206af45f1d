daymark_library(gate_kubernetes
  SOURCES admission_review.cc api_client.cc deployment.cc gpu_demand.cc kueue.cc kueue_controller.cc observe_only_check.cc resource_names.cc
    webhook.cc webhook_settings.cc
  TESTS admission_review_test.cc deployment_test.cc gpu_demand_test.cc kueue_controller_test.cc kueue_test.cc resource_names_test.cc
    webhook_settings_test.cc
  DEPENDS daymark::authority daymark::gate daymark::net
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_governor_testing)
