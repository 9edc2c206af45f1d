daymark_library(gate_kernel
  SOURCES accelerator_devices.cc gate_objects.cc gate_program.cc cgroups.cc holders.cc kernel_gate.cc cgroup_status.cc
  TESTS accelerator_devices_test.cc gate_program_test.cc cgroups_test.cc holders_test.cc kernel_gate_test.cc
  DEPENDS daymark::os_bpf daymark::audit_egress daymark::net)
