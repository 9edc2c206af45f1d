daymark_library(egress_record
  SOURCES allow_list.cc destinations.cc record.cc record_form.cc record_print.cc
  TESTS destinations_test.cc record_test.cc
  DEPENDS daymark::base daymark::crypto daymark::cbor
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
