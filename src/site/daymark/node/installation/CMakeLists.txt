daymark_library(node_installation
  SOURCES credentials.cc gpu_discovery.cc context.cc enforcement.cc setup.cc joining.cc logs.cc parts.cc ports.cc settings.cc start.cc join_token.cc
  TESTS gpu_discovery_test.cc context_test.cc enforcement_test.cc setup_test.cc logs_test.cc parts_test.cc settings_test.cc join_token_test.cc
  DEPENDS daymark::agent daymark::authority daymark::device daymark::order daymark::os_supervisor daymark::usage
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
if(TARGET node_installation_test)
  add_dependencies(node_installation_test daymark_fake_nvml)
  target_compile_definitions(node_installation_test PRIVATE DAYMARK_FAKES="${PROJECT_BINARY_DIR}/fakes")
endif()
