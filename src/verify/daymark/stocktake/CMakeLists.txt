daymark_library(stocktake
  SOURCES answer.cc challenge.cc form.cc judge.cc judge_answer.cc judge_gather.cc judge_match.cc judge_place.cc judge_rows.cc judge_twice.cc
    judgement_csv.cc judgement_json.cc judgement_text.cc judgement_words.cc models.cc page.cc record.cc sample.cc serial.cc shipping_cell.cc shipping_header.cc shipping_list.cc
    totals.cc working_paper.cc
  TESTS ../../../host/daymark/base/file_simulated_testing.cc answer_test.cc challenge_test.cc claims_test.cc judge_match_test.cc judge_test.cc
    judgement_test.cc record_test.cc servers_test.cc shipping_list_test.cc
  DEPENDS daymark::crypto daymark::cbor daymark::order daymark::ranging daymark::geo daymark::evidence daymark::locate daymark::report
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS OpenSSL::Crypto nlohmann_json::nlohmann_json)
