daymark_library(sim_fleet
  SOURCES direct_authority.cc fleet_authority.cc fleet_chip.cc fleet_parties.cc fleet_witness.cc lab.cc
    memory_slots.cc ranging_session.cc small_fleet.cc
  TESTS fleet_test.cc
  DEPENDS daymark::agent daymark::authority daymark::beacon daymark::governor daymark::locate
  PRIVATE_DEPENDS fmt::fmt)
