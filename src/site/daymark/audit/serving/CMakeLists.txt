daymark_library(audit_serving
  SOURCES inspect.cc local_servers.cc report.cc server_command.cc server_client.cc triton.cc triton_responses.cc 
    vllm.cc  vllm_responses.cc
  TESTS inspect_test.cc local_servers_test.cc report_test.cc server_command_test.cc triton_test.cc vllm_test.cc
  DEPENDS daymark::audit daymark::net
  PRIVATE_DEPENDS daymark::os fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
