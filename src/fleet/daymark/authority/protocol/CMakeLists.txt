# The messages and formats that the authority and its clients share.
daymark_library(authority_protocol
  SOURCES
    admission.cc answers.cc batch_terms.cc chip_details.cc denial_case.cc error_status.cc fence_terms.cc gate_opening.cc
    gate_status.cc grants.cc helper.cc key_login_token.cc leaf_list.cc parsed_order.cc problem_report.cc proposal.cc
    renewal_group.cc sync_message.cc tls_key.cc
  TESTS
    answers_test.cc batch_terms_test.cc fence_terms_test.cc grants_test.cc proposal_test.cc renewal_group_test.cc
    tls_key_test.cc
  TEST_DEPENDS daymark_governor_testing daymark::locate nlohmann_json::nlohmann_json OpenSSL::SSL
  DEPENDS daymark::base daymark::crypto daymark::cbor daymark::tlog daymark::order daymark::governor daymark::net
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
