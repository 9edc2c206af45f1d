daymark_library(model_fabric
  SOURCES fabric.cc flows.cc graph.cc traffic.cc wiring.cc
  TESTS fabric_test.cc flows_test.cc graph_test.cc traffic_test.cc
  DEPENDS daymark::base daymark::catalog
  PRIVATE_DEPENDS fmt::fmt)
daymark_optimize(daymark_model_fabric)
