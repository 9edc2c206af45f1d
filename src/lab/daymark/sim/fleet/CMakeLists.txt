daymark_library(sim_fleet
  SOURCES fleet_authority.cc fleet_chip.cc lab.cc small_fleet.cc
  DEPENDS daymark::agent daymark::authority daymark::beacon daymark::device daymark::governor daymark::locate
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
