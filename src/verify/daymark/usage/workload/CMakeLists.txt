daymark_library(usage_workload
  SOURCES chip_record.cc classify.cc learn.cc similarity.cc model.cc periodicity.cc window.cc
  TESTS classify_test.cc learn_test.cc similarity_test.cc model_test.cc periodicity_test.cc window_test.cc
  DEPENDS daymark::usage
  PRIVATE_DEPENDS daymark::catalog nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
