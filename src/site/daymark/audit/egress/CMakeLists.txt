daymark_library(audit_egress
  SOURCES flow_table.cc cgroup_names.cc interfaces.cc kernel_programs.cc kernel_source.cc preexisting_sockets.cc
    processes.cc recorder.cc recording.cc shown_name.cc sockets.cc polling_source.cc
  TESTS flow_table_test.cc host_words_test.cc recording_test.cc
  DEPENDS daymark::egress_record daymark::os_bpf daymark::net)
