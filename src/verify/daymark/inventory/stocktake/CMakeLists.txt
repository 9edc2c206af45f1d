daymark_library(inventory_stocktake
  SOURCES answer.cc challenge.cc file_format.cc compare.cc compare/check_answer.cc compare/merge_answers.cc compare/compare_list.cc compare/check_location.cc
    result_json.cc result_text.cc result_messages.cc models.cc page.cc record.cc sample.cc inventory_list.cc
    totals.cc compare_files.cc compare_input.cc input_files.cc output_files.cc new_stocktake.cc parse_locations.cc compute_result.cc signed_measurements.cc
    compare/answer_timing.cc claims.cc cloud_answers.cc place_summary.cc record_locations.cc server_contents.cc
    image/firmware_history.cc image/format.cc image/machine_list.cc image/machines.cc image/messages.cc image/verify_boot.cc
  TESTS answer_test.cc challenge_test.cc claims_test.cc compare/compare_list_test.cc compare_test.cc
    result_test.cc record_test.cc servers_test.cc inventory_list_test.cc compare_files_test.cc new_stocktake_test.cc signers_test.cc place_test.cc server_contents_test.cc image/machine_list_test.cc
  DEPENDS daymark::inventory_list daymark::crypto daymark::cbor daymark::order daymark::ranging daymark::geo daymark::evidence_ascend daymark::evidence_cvm daymark::locate daymark::locate_gpu daymark::report
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS OpenSSL::Crypto nlohmann_json::nlohmann_json)
