# Whole-program tests: scripts over the real binary.
set(programs cloud_answers ascend_attestation bmc driver_table ascend_node isolation catalogue chinese_audit chinese_start classify collateral_fetch compute cli help commands verify_any outputs up metering host driver_process join backup alerts token_keys charters two_authorities findings kill9 full_disk log_monitor tpm_port governor_eat beacon_mesh kubernetes slurm usage_report reconcile drivers gpu_models stocktake stocktake_clouds stocktake_image stocktake_judge stocktake_new egress dossier fleet inventory_files device_gate seal seal_tpm models_gate serving pods supernode twin_collective twin_fleet twin_questions twin_step
  proposals production chip_operations gpu_discovery lifecycle doctor doctor_report jobs sync mixed_versions locate_fleet geofence_amendment clock
  consequences outage third_edition usage_statement network metering_fleet watch appeals ageing reverse_proxies)
# A sanitizer keeps freed memory back: what its programs use says nothing. Others can't load its libraries. 128 answers take minutes,
# and schedulers, engines and short permits don't wait for programs that start slowly.
if(NOT DAYMARK_SANITIZE)
  list(APPEND programs many_evidences pcp slow_round_trip auditor_afternoon slurm_gate slurm_gres slurm_install containers gate_systemd gate_enforce gate_gpus gate_upgrade redteam_all proxy kubernetes_api_server)
endif()
# These tests start an installation, which takes the first free ports, including those of another one that is restarting. Each gets
# its own network namespace if the machine allows it. Otherwise they run one at a time, as those that use a system service always do.
set(installations ascend_node chinese_start up host metering join backup alerts kubernetes usage_report reconcile fleet seal models_gate
  proposals production chip_operations gpu_discovery lifecycle doctor doctor_report jobs sync mixed_versions locate_fleet geofence_amendment clock
  consequences outage third_edition usage_statement network metering_fleet watch appeals ageing reverse_proxies slow_round_trip)
set(one_at_a_time gate_enforce slurm slurm_gate slurm_gres stocktake containers)
execute_process(COMMAND ${PROJECT_SOURCE_DIR}/tests/own-network true RESULT_VARIABLE shared_network ERROR_QUIET)
if(shared_network)
  list(APPEND one_at_a_time ${installations})
endif()
foreach(name IN LISTS programs)
  set(command ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
  if(name IN_LIST installations AND NOT shared_network)
    list(PREPEND command ${PROJECT_SOURCE_DIR}/tests/own-network)
  endif()
  add_test(NAME ${name} COMMAND ${command})
  set_tests_properties(${name} PROPERTIES LABELS program TIMEOUT 900)
  if(name IN_LIST one_at_a_time)
    set_tests_properties(${name} PROPERTIES RESOURCE_LOCK installation)
  endif()
endforeach()
# These need a service such as Slurm or a container runtime throughout. Other scripts skip such parts unless DAYMARK_SERVICES is 1.
foreach(name IN ITEMS slurm_gate slurm_gres slurm_install containers gate_systemd proxy kubernetes_api_server watch reverse_proxies)
  if(name IN_LIST programs)
    set_tests_properties(${name} PROPERTIES LABELS services)
  endif()
endforeach()
set_tests_properties(ageing PROPERTIES TIMEOUT 3400) # It takes most of an hour with DAYMARK_LONG=1.
# Stands for what decides about permits, in the tests of the gate.
add_executable(gate_keeper gate_keeper.cc)
target_link_libraries(gate_keeper PRIVATE daymark::gate_kernel fmt::fmt daymark_test_flags)
target_precompile_headers(gate_keeper REUSE_FROM daymark_pch)
set_target_properties(gate_keeper PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/fakes)
# The kernel gate's unit tests again, with its program for Linux before 6.1.
if(EXISTS /sys/kernel/btf/vmlinux AND NOT DAYMARK_REDUCED)
  daymark_add_gtest(gate_kernel_btf site_tests gate_kernel --gtest_filter=GateProgramTest.*:KernelGateTest.*)
  set_tests_properties(gate_kernel_btf PROPERTIES ENVIRONMENT DAYMARK_GATE_BTF=1)
endif()
