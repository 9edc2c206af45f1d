if(NOT DAYMARK_REDUCED) # The mock kubelet needs protozero.
  set(kubelet_tests gpu_request_test.cc kubelet_test.cc)
endif()
daymark_library(gate_permits
  SOURCES
    attempt_counter.cc dry_run.cc emergency_opening.cc enforcement_loop.cc gpu_allocator.cc gpu_files.cc gpu_request.cc grpc_call.cc
    job_cgroups.cc job_control.cc job_inspection.cc job_programs.cc kubelet.cc permit_log.cc permit_manager.cc pod_resources.cc
    settings.cc slices.cc start_barrier.cc starting_container.cc state_directory.cc
  TESTS
    attempt_counter_test.cc gpu_allocator_test.cc gpu_files_test.cc job_cgroups_test.cc job_control_test.cc job_programs_test.cc
    dry_run_test.cc ${kubelet_tests} permit_manager_test.cc settings_test.cc slices_test.cc starting_container_test.cc state_directory_test.cc
  DEPENDS daymark::gate daymark::gate_oci daymark::gate_cluster daymark::agent daymark::gate_kernel daymark::governor daymark::node_installation daymark::node daymark::usage
  PRIVATE_DEPENDS daymark::gate_kubernetes daymark::os PkgConfig::NGHTTP2 fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_governor_testing nlohmann_json::nlohmann_json)
