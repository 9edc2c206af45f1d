daymark_library(node
  SOURCES exporter_driver.cc figures.cc job_finder.cc job_names.cc job_notes.cc node_chip.cc refusals.cc service.cc
  TESTS exporter_driver_test.cc figures_test.cc job_finder_test.cc job_names_test.cc job_notes_test.cc refusals_test.cc service_test.cc
  DEPENDS daymark::agent daymark::device daymark::node_installation daymark::net daymark::usage
  PRIVATE_DEPENDS daymark::os fmt::fmt
  TEST_DEPENDS daymark_governor_testing)
