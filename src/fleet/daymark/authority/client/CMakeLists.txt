# The client does not link the server. Its tests that need a running server are listed in ../CMakeLists.txt.
daymark_library(authority_client
  SOURCES
    amendment.cc automatic_signer.cc batch_review.cc beacon_receipts.cc bundle_collector.cc charter_history.cc
    charter_proposal.cc chip_history.cc chip_list.cc chip_lookup.cc client.cc denial.cc disclosures.cc drafting.cc
    edition_check.cc findings.cc geofence_check.cc geofence_review.cc inbox.cc inbox_item.cc join_requests.cc mailbox.cc
    order_lookup.cc problems.cc proposals.cc retirement.cc several_authorities.cc sync_client.cc transfer.cc
    usage_statement.cc
  TESTS several_authorities_test.cc
  DEPENDS daymark::authority_protocol daymark::bundle daymark::locate daymark::usage_billing
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
