daymark_library(node_health
  SOURCES diagnosis.cc facts.cc gate_facts.cc monitor.cc order_lookup.cc probes.cc
  TESTS diagnosis_test.cc facts_test.cc hardware_checks_test.cc
  DEPENDS daymark::agent daymark::authority daymark::catalog daymark::device daymark::net daymark::node_installation
  PRIVATE_DEPENDS daymark::node fmt::fmt nlohmann_json::nlohmann_json)
