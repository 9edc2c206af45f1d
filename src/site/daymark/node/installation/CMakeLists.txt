daymark_library(node_installation
  SOURCES background.cc context.cc credentials.cc enforcement.cc first_start.cc gpu_discovery.cc handover.cc invitations.cc join_token.cc joining.cc
    lifecycle.cc logs.cc parts.cc ports.cc settings.cc setup.cc start.cc
  TESTS background_test.cc context_test.cc enforcement_test.cc first_start_test.cc gpu_discovery_test.cc handover_test.cc invitations_test.cc
    join_token_test.cc lifecycle_test.cc logs_test.cc parts_test.cc settings_test.cc setup_test.cc
  TEST_DEPENDS daymark_order_testing
  DEPENDS daymark::agent daymark::authority daymark::device daymark::order daymark::os_supervisor daymark::usage
  PRIVATE_DEPENDS daymark::geo daymark::os fmt::fmt nlohmann_json::nlohmann_json)
if(TARGET node_installation_test)
  add_dependencies(node_installation_test daymark_fake_nvml)
  target_compile_definitions(node_installation_test PRIVATE DAYMARK_FAKES="${PROJECT_BINARY_DIR}/fakes")
endif()
