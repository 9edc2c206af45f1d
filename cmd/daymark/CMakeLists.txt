# The program. With DAYMARK_ALL_COMMANDS off, which is how script/demo builds it, the optional sources and the modules that only they
# use are left out, and omitted_commands.cc takes their place. That saves a third of the compile time. The option changes only what is
# linked, so nothing is compiled twice.
set(optional_names allocation/ audit/ common/answer_printer common/inventory_input evidence/fetch fleet/watch
  gate/admin gate/ask gate/container gate/enforce gate/holders gate/job gate/open gate/seal/ gate/unseal gate/webhook gpu/catalog/ gpu/return
  locate/probe locate/records locate/respond service/host_stocktake service/key_release service/monitor service/quota
  usage/classify verify/documents verify/file_kind_optional verify/supernode)
# The demo runs only these simulations.
set(core_simulations clock distance log_load report)
list(JOIN core_simulations "|" core_pattern)
list(JOIN optional_names "|" optional_pattern)
file(GLOB_RECURSE core CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc)
set(omitted omitted_commands.cc)
set(optional ${core})
list(FILTER optional INCLUDE REGEX "^(${optional_pattern}|simulate/)")
list(FILTER optional EXCLUDE REGEX "^simulate/(${core_pattern})")
list(REMOVE_ITEM core ${optional} ${omitted})

daymark_precompiled_header(daymark_cli_pch cli_pch.h CLI11::CLI11)
foreach(part IN ITEMS core optional omitted)
  add_library(daymark_cli_${part} OBJECT ${${part}})
  target_include_directories(daymark_cli_${part} PRIVATE ${CMAKE_CURRENT_SOURCE_DIR} ${DAYMARK_INCLUDE_DIRS})
  target_link_libraries(daymark_cli_${part} PRIVATE CLI11::CLI11 nlohmann_json::nlohmann_json fmt::fmt daymark_test_flags)
  target_compile_definitions(daymark_cli_${part} PRIVATE DAYMARK_VERSION="${PROJECT_VERSION}"
    DAYMARK_DATA_DIR="${PROJECT_SOURCE_DIR}/data")
  target_precompile_headers(daymark_cli_${part} REUSE_FROM daymark_cli_pch)
endforeach()

add_executable(daymark $<TARGET_OBJECTS:daymark_cli_core>)
daymark_link_precompiled(daymark daymark_cli_pch)
target_link_options(daymark PRIVATE LINKER:--gc-sections) # a governor hashes its program at every start
if(DAYMARK_PCH_CODEGEN AND NOT " ${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_DEBUG}" MATCHES " -g")
  target_link_options(daymark PRIVATE LINKER:--strip-all) # The symbol names would be half of the unoptimised program.
endif()
if(DAYMARK_ALL_COMMANDS)
  target_link_libraries(daymark PRIVATE daymark_cli_optional ${DAYMARK_LIBRARIES})
else()
  target_link_libraries(daymark PRIVATE daymark_cli_omitted daymark::authority_client daymark::authority_restore daymark::beacon daymark::bundle daymark::catalog daymark::entitlement daymark::evidence_ascend daymark::evidence_cvm daymark::gate
    daymark::node daymark::node_health daymark::node_health_report daymark::report daymark::token daymark::witness)
endif()
install(TARGETS daymark COMPONENT program)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/data/ DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark COMPONENT program)
# Where script/console has built it.
install(FILES ${PROJECT_SOURCE_DIR}/build/console/console.html DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark COMPONENT program OPTIONAL)
