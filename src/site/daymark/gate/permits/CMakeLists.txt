daymark_library(gate_permits
  SOURCES attempt_counter.cc gpu_allocator.cc enforcement_loop.cc state_directory.cc permit_log.cc job_cgroups.cc job_programs.cc permit_manager.cc gpu_request.cc settings.cc starting_container.cc job_control.cc
  TESTS attempt_counter_test.cc state_directory_test.cc job_cgroups_test.cc job_programs_test.cc permit_manager_test.cc gpu_request_test.cc settings_test.cc starting_container_test.cc job_control_test.cc
  DEPENDS daymark::gate_oci daymark::gate_cluster daymark::agent daymark::gate_kernel daymark::governor daymark::node_installation daymark::node daymark::usage
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_governor_testing nlohmann_json::nlohmann_json)
