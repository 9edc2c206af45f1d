daymark_library(egress_record
  SOURCES record.cc record_form.cc record_print.cc
  TESTS record_test.cc
  DEPENDS daymark::base daymark::crypto daymark::cbor
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
