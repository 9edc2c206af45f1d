daymark_library(redteam_threats
  SOURCES campaign.cc cluster_attacks.cc host_attacks.cc fleet_attacks.cc fleet_simulation.cc policy_rows.cc location_attacks.cc log_attacks.cc order_attacks.cc report_files.cc report_print.cc
    statistics.cc tally.cc threat_list.cc
  TESTS attacks_test.cc fleet_simulation_test.cc host_attacks_test.cc report_files_test.cc report_test.cc
    statistics_test.cc threat_list_test.cc
  DEPENDS daymark::sim_twin daymark::redteam daymark::locate
  PRIVATE_DEPENDS daymark::report daymark::gate_cluster daymark::cluster daymark::ranging fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
