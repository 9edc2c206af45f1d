daymark_library(installation
  SOURCES access.cc chips.cc context.cc enforcement.cc founding.cc joining.cc logs.cc parts.cc ports.cc settings.cc start.cc token.cc
  TESTS chips_test.cc context_test.cc enforcement_test.cc founding_test.cc logs_test.cc parts_test.cc settings_test.cc token_test.cc
  DEPENDS daymark::agent daymark::authority daymark::device daymark::order daymark::supervisor daymark::usage
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
if(TARGET installation_test)
  add_dependencies(installation_test daymark_fake_nvml)
  target_compile_definitions(installation_test PRIVATE DAYMARK_FAKES="${PROJECT_BINARY_DIR}/fakes")
endif()
