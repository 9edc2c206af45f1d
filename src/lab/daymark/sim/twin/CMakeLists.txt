daymark_library(sim_twin
  SOURCES child_simulation.cc chip_host.cc builtin_behaviours.cc site_simulation.cc memory_batches.cc memory_disk.cc site_authority.cc json.cc plan.cc
    simulate.cc invariants.cc summary.cc timeline.cc
  TESTS plan_test.cc simulate_test.cc
  DEPENDS daymark::sim_fleet daymark::authority daymark::governor daymark::order daymark::ledger daymark::report
  PRIVATE_DEPENDS daymark::os fmt::fmt nlohmann_json::nlohmann_json)
