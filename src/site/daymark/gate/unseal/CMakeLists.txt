daymark_library(gate_unseal
  SOURCES cleanup_guard.cc key_client.cc key_server.cc memory_directory.cc
    request.cc run_program.cc
  TESTS run_program_test.cc unseal_test.cc ../../../../verify/daymark/sealing/sealing_testing.cc
  TEST_DEPENDS daymark_governor_testing
  DEPENDS daymark::authority daymark::gate daymark::os daymark::sealing daymark::tpm
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
