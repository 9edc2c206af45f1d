daymark_library(cluster
  SOURCES allocation_table.cc log_entry.cc log_verifier.cc verification_report.cc record.cc signature.cc
  TESTS allocation_table_test.cc log_entry_test.cc log_verifier_test.cc
  DEPENDS daymark::base daymark::crypto daymark::cbor daymark::tlog daymark::governor
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
