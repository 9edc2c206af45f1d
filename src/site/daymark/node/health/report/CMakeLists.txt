daymark_library(node_health_report
  SOURCES bug_report.cc comparison.cc survey.cc tool_output.cc vendor_tool.cc
  TESTS bug_report_test.cc comparison_test.cc tool_output_test.cc vendor_tool_test.cc
  DEPENDS daymark::catalog daymark::device daymark::node_health nlohmann_json::nlohmann_json
  PRIVATE_DEPENDS daymark::os daymark::usage fmt::fmt)
