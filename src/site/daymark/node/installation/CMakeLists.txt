daymark_library(node_installation
  SOURCES address.cc background.cc backups.cc certificate.cc login.cc production/metering_fleet.cc trust.cc context.cc credentials.cc enforcement.cc first_start.cc gpu_discovery.cc production/handover.cc production/party_access.cc production/production.cc production/secret_keys.cc invitations.cc join_token.cc joining.cc
    gpus/gpu_list.cc gpus/gpu_survey.cc gpus/gpu_update.cc service_detection.cc host_options.cc lifecycle.cc production/local_roles.cc logs.cc gpus/missed_gpus.cc optional_services.cc parts.cc ports.cc settings.cc setup.cc start.cc uninstall.cc usage_collection.cc
    host_report.cc
  TESTS address_test.cc background_test.cc context_test.cc enforcement_test.cc first_start_test.cc gpu_discovery_test.cc production/handover_test.cc invitations_test.cc
    join_token_test.cc lifecycle_test.cc logs_test.cc owner_control_test.cc parts_test.cc production/production_test.cc settings_test.cc setup_test.cc
    gpus/gpu_list_test.cc gpus/gpu_update_test.cc service_detection_test.cc production/local_roles_test.cc uninstall_test.cc
  TEST_DEPENDS daymark_governor_testing
  DEPENDS daymark::agent daymark::authority daymark::authority_client daymark::authority_restore daymark::device daymark::order daymark::os_supervisor daymark::usage
  PRIVATE_DEPENDS daymark::geo daymark::os daymark::usage_billing fmt::fmt nlohmann_json::nlohmann_json)
if(TARGET node_installation_test)
  add_dependencies(node_installation_test daymark_fake_nvml)
  target_compile_definitions(node_installation_test PRIVATE DAYMARK_FAKES="${PROJECT_BINARY_DIR}/fakes")
endif()
