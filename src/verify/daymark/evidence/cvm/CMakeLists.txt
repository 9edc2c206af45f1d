daymark_library(evidence_cvm
  SOURCES
    answer.cc answer_print.cc binding.cc collateral.cc collateral_files.cc find_answer.cc quote_verdict.cc quotes.cc roots.cc
    rtmr_log.cc verify_snp.cc verify_tdx.cc vm_policy.cc x509.cc
  TESTS
    answer_test.cc collateral_test.cc json_tree_test.cc platform_testing.cc recordings_test.cc verify_snp_test.cc verify_tdx_test.cc
    vm_policy_test.cc
  DEPENDS daymark::evidence
  PRIVATE_DEPENDS OpenSSL::Crypto fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS OpenSSL::Crypto fmt::fmt nlohmann_json::nlohmann_json)
