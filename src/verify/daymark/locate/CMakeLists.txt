daymark_library(locate
  SOURCES calibration.cc cells.cc cover.cc estimate.cc evaluate.cc evaluate_text.cc fence.cc fence_advice.cc fence_facts.cc fence_file.cc fence_inputs.cc fence_tables.cc
    fence_text.cc locate.cc matrix.cc mesh_matrix.cc options.cc path_law.cc posterior.cc reach.cc suspects.cc verdict.cc verdict_text.cc
  TESTS cloud_test.cc evaluate_test.cc fence_inputs_test.cc fence_property_test.cc fence_test.cc locate_test.cc matrix_test.cc mesh_matrix_test.cc options_test.cc posterior_test.cc
    reach_test.cc suspects_test.cc verdict_test.cc
  DEPENDS daymark::base daymark::geo daymark::order daymark::workbook daymark::ranging
  PRIVATE_DEPENDS nlohmann_json::nlohmann_json)
