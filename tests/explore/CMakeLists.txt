# Every reachable abstract state of the governor's core, by running the core itself. `explore` takes ideal signatures in the place of
# the library's at link time: its own definitions of crypto/ports.h come first. `explore_real` has the library's.
# Sanitizer builds put the library's sources into one, within which its own definitions are bound early.
if(NOT DAYMARK_DEVELOPER OR DAYMARK_SANITIZE)
  return()
endif()
add_library(explorer OBJECT abstraction.cc actions.cc actions_forged.cc actions_third.cc explorer.cc invariants.cc
  invariants_third.cc licence_model.cc machine.cc main.cc mint.cc)
target_link_libraries(explorer PUBLIC daymark_governor_testing daymark_order_testing daymark_flags fmt::fmt)
target_precompile_headers(explorer REUSE_FROM daymark_pch)
daymark_optimize(explorer)
foreach(program IN ITEMS explore explore_real)
  add_executable(${program} $<TARGET_OBJECTS:explorer>)
  target_link_libraries(${program} PRIVATE daymark_crypto_cache daymark_governor_testing daymark_order_testing daymark_flags fmt::fmt)
endforeach()
target_sources(explore PRIVATE ${PROJECT_SOURCE_DIR}/cmd/daymark-twin/ideal_crypto.cc)
target_link_options(explore PRIVATE -Wl,--allow-multiple-definition)
add_test(NAME explore COMMAND explore)
add_test(NAME explore_real COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/compare.sh $<TARGET_FILE:explore> $<TARGET_FILE:explore_real>)
set_tests_properties(explore explore_real PROPERTIES LABELS unit TIMEOUT 900)
set_tests_properties(explore PROPERTIES TIMEOUT 3300) # for DAYMARK_LONG=1
