daymark_library(os_bpf SOURCES code.cc cgroup_programs.cc kernel.cc objects.cc ring.cc TESTS code_test.cc
  DEPENDS daymark::net)
