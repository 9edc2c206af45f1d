daymark_library(gate_kernel
  SOURCES accelerator_devices.cc cgroup_status.cc cgroups.cc gate_objects.cc holder_report.cc holders.cc kernel_gate.cc temporary_permit.cc
  TESTS accelerator_devices_test.cc cgroups_test.cc gate_program_test.cc holder_report_test.cc holders_test.cc kernel_gate_test.cc
  DEPENDS daymark::os daymark::os_bpf daymark::net)
daymark_bpf_object(daymark_gate_kernel device_gate daymark::kernel device_gate.bpf.inc)
daymark_bpf_object(daymark_gate_kernel device_gate_btf daymark::kernel device_gate.bpf.inc)
