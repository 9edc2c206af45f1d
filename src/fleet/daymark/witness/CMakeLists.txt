daymark_library(witness
  SOURCES archive.cc checkpoint_history.cc latency_bench.cc service.cc
  TESTS latency_bench_test.cc service_test.cc
  DEPENDS daymark::net daymark::tlog
  PRIVATE_DEPENDS fmt::fmt
  TEST_DEPENDS daymark::crypto)
