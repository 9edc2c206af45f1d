daymark_library(sealing
  SOURCES judge.cc opening.cc owner_key.cc content.cc policy.cc release.cc release_log.cc request.cc
    sealed_data.cc
    encrypt.cc log_audit.cc policy_file.cc release_service.cc sealed_file.cc staged_output.cc
  TESTS content_test.cc judge_test.cc owner_files_test.cc policy_test.cc release_log_test.cc sealed_data_test.cc sealing_testing.cc
  TEST_DEPENDS daymark_governor_testing
  DEPENDS daymark::crypto daymark::governor daymark::bundle daymark::evidence daymark::geo daymark::locate daymark::net
  PRIVATE_DEPENDS daymark::usage PkgConfig::SODIUM nlohmann_json::nlohmann_json fmt::fmt)
