daymark_library(model_throughput
  SOURCES cluster_limit.cc estimate.cc format.cc layout.cc link_limit.cc memory.cc model.cc pipeline.cc serve.cc
    step.cc step_print.cc
  TESTS cluster_limit_test.cc layout_test.cc link_limit_test.cc model_test.cc pipeline_test.cc serve_test.cc step_test.cc
  DEPENDS daymark::base daymark::catalog daymark::model_fabric daymark::model_collective
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
