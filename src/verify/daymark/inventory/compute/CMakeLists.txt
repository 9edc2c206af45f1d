daymark_library(inventory_compute
  SOURCES answer.cc arithmetic.cc check.cc commitments.cc freivalds.cc planning.cc prover.cc task.cc timing.cc
  TESTS answer_test.cc arithmetic_test.cc check_test.cc freivalds_test.cc planning_test.cc task_test.cc timing_test.cc
  DEPENDS daymark::crypto daymark::cbor daymark::tlog daymark::catalog)
daymark_optimize(daymark_inventory_compute)
