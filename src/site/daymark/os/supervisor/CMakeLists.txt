daymark_library(os_supervisor
  SOURCES process.cc supervisor.cc
  TESTS process_test.cc supervisor_test.cc
  DEPENDS daymark::net
  PRIVATE_DEPENDS daymark::os)
