daymark_library(evidence_ascend
  SOURCES parse_quote.cc verify_quote.cc
  TESTS verify_quote_test.cc
  DEPENDS daymark::evidence
  PRIVATE_DEPENDS OpenSSL::Crypto nlohmann_json::nlohmann_json)
