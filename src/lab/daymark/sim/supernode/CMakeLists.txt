daymark_library(sim_supernode
  SOURCES chip_bundle.cc site_geofence.cc machine.cc output_directory.cc page.cc proof.cc proof_verifier.cc proof_text.cc scenario.cc
  TESTS output_directory_test.cc page_test.cc proof_test.cc scenario_test.cc
  DEPENDS daymark::sim_fleet daymark::gate_cluster daymark::bundle daymark::cluster daymark::governor
  PRIVATE_DEPENDS daymark::locate daymark::report daymark::agent daymark::authority fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
