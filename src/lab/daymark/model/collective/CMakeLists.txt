daymark_library(model_collective
  SOURCES fit.cc losses.cc measurements.cc model.cc names.cc sizes.cc
  TESTS calibration_test.cc sizes_test.cc time_test.cc
  DEPENDS daymark::base daymark::model_fabric
  PRIVATE_DEPENDS fmt::fmt)
# The fitted constants go into the library: programs have them wherever they run.
set(table ${PROJECT_SOURCE_DIR}/data/catalog/losses.csv)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${table})
file(READ ${table} losses)
configure_file(losses_table.cc.in losses_table.cc @ONLY)
target_sources(daymark_model_collective PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/losses_table.cc)
daymark_optimize(daymark_model_collective)
