daymark_library(authority_client
  SOURCES beacon_receipts.cc disclosures.cc enrolled_chips.cc inbox.cc inbox_item.cc proposals.cc
    amendment.cc charter_history.cc charter_proposal.cc automatic_signer.cc batch_review.cc bundle_collector.cc chip_history.cc drafting.cc findings.cc
    geofence_check.cc geofence_review.cc join_requests.cc transfer.cc usage_statement.cc
    chip_list.cc chip_lookup.cc denial.cc edition_check.cc order_lookup.cc retirement.cc
  TESTS inbox_test.cc
    chip_lookup_test.cc denial_test.cc retirement_test.cc
    amendment_test.cc batch_review_test.cc drafting_test.cc geofence_test.cc join_requests_test.cc records_test.cc
  TEST_DEPENDS daymark_governor_testing
  DEPENDS daymark::authority daymark::bundle daymark::locate daymark::usage_billing
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
