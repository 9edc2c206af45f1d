daymark_library(os
  SOURCES cgroup.cc proc_fs.cc process.cc
  TESTS cgroup_test.cc proc_fs_test.cc process_test.cc
  DEPENDS daymark::net)
