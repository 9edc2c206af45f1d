daymark_library(opencl
  SOURCES prover.cc runtime.cc
  TESTS prover_test.cc
  DEPENDS daymark::inventory_compute
  PRIVATE_DEPENDS fmt::fmt ${CMAKE_DL_LIBS})
# The library contains the kernels as text, which the device's driver compiles.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS kernels.cl)
file(READ kernels.cl kernels)
configure_file(kernels.cc.in kernels.cc @ONLY)
target_sources(daymark_opencl PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/kernels.cc)
