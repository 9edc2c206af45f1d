daymark_library(bundle
  SOURCES arrangement.cc bound_proof.cc builder.cc chain_search.cc charters.cc contents.cc device_part.cc format.cc history.cc
    replay.cc verdict_text.cc verify.cc
  TESTS bound_bytes_test.cc builder_test.cc bundle_testing.cc chain_search_test.cc edition_test.cc format_test.cc verify_test.cc
  TEST_DEPENDS daymark_governor_testing
  DEPENDS daymark::governor daymark::order daymark::ranging daymark::evidence
  PRIVATE_DEPENDS nlohmann_json::nlohmann_json)
