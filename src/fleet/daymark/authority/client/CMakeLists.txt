daymark_library(authority_client
  SOURCES amendment.cc automatic_signer.cc batch_review.cc bundle_collector.cc chip_history.cc drafting.cc findings.cc
    join_requests.cc transfer.cc
  TESTS batch_review_test.cc drafting_test.cc join_requests_test.cc records_test.cc
  TEST_DEPENDS daymark_governor_testing
  DEPENDS daymark::authority daymark::bundle
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
