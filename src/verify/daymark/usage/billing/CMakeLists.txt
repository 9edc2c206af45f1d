daymark_library(usage_billing
  SOURCES collection.cc commitment.cc export_records.cc host_proofs.cc
    ledger_head.cc period.cc price_list.cc proof_format.cc proof_verifier.cc proof_writer.cc
    statement_export.cc statement_tally.cc statement_text.cc summary.cc summary_builder.cc summary_page.cc upload.cc
  TESTS billing_testing.cc host_proofs_test.cc period_test.cc price_list_test.cc proof_test.cc summary_builder_test.cc
  TEST_DEPENDS daymark_governor_testing nlohmann_json::nlohmann_json
  DEPENDS daymark::bundle daymark::usage
  PRIVATE_DEPENDS nlohmann_json::nlohmann_json)
