# Beacons, relay and moving chips with governors, in network namespaces and on many loopback addresses.
if(NOT DAYMARK_DEVELOPER)
  return()
endif()
daymark_test_program(place_test network.cc place_test.cc rehearsal.cc)
target_link_libraries(place_test PRIVATE daymark_governor_testing daymark_order_testing daymark::agent daymark::beacon
  daymark::locate)
daymark_add_gtest(place place_test)
set_tests_properties(place PROPERTIES LABELS program TIMEOUT 900 RUN_SERIAL ON)
