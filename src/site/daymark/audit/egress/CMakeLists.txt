daymark_library(audit_egress
  SOURCES cgroup_names.cc flow_table.cc interfaces.cc kernel_source.cc polling_source.cc preexisting_sockets.cc processes.cc
    record_file.cc recorder.cc recording.cc shown_name.cc sockets.cc
  TESTS flow_table_test.cc host_files_test.cc kernel_source_test.cc record_file_test.cc recording_test.cc
  DEPENDS daymark::egress_record daymark::os daymark::os_bpf daymark::net)
daymark_bpf_object(daymark_audit_egress egress_counters daymark::egress)

if(DAYMARK_DEVELOPER)
  # kernel_source_test.cc also tests the assembled programs of version 0.2.
  target_include_directories(audit_egress_test PRIVATE ${PROJECT_SOURCE_DIR}/src/released)
endif()
