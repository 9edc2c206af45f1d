daymark_library(authority_restore
  SOURCES log_recovery.cc log_sources.cc restore.cc sealed_entries.cc
  TESTS restore_test.cc
  TEST_DEPENDS daymark_governor_testing daymark::witness nlohmann_json::nlohmann_json
  DEPENDS daymark::usage_billing daymark::authority
  PRIVATE_DEPENDS daymark::witness fmt::fmt)
