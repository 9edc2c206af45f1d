# A kernel is compiled for instructions that not every processor has: alone, optimised in every
# configuration, without the precompiled header, so that nothing in it can stand in for code that
# other sources share. fastest_verifier() asks the processor before it calls one.
set(kernels kernel_portable.cc kernel_ifma_emulated.cc)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(x86_64|AMD64|amd64)$")
  list(APPEND kernels kernel_avx2.cc kernel_ifma.cc)
  # g++ otherwise sorts a product's sums by kind, which leaves it with more of them than registers.
  set_source_files_properties(kernel_avx2.cc PROPERTIES COMPILE_OPTIONS
    "-mavx2;-mfma;-ffp-contract=off;-O3;$<$<CXX_COMPILER_ID:GNU>:-fno-tree-reassoc;-fno-tree-ter>")
  set_source_files_properties(kernel_ifma.cc PROPERTIES COMPILE_OPTIONS "-mavx512f;-mavx512ifma;-O3")
  set_source_files_properties(kernels.cc PROPERTIES COMPILE_DEFINITIONS DAYMARK_LANES_X86)
endif()
set_source_files_properties(kernel_portable.cc kernel_ifma_emulated.cc PROPERTIES COMPILE_OPTIONS "-O2")
set_source_files_properties(${kernels} PROPERTIES SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)

daymark_library(lanes
  SOURCES halving.cc kernel_verifier.cc kernels.cc verifier.cc ${kernels}
  TESTS equal_test.cc field_test.cc halving_test.cc kernels_test.cc
  DEPENDS daymark::base daymark::crypto
  PRIVATE_DEPENDS OpenSSL::Crypto PkgConfig::SODIUM
  TEST_DEPENDS OpenSSL::Crypto PkgConfig::SODIUM nlohmann_json::nlohmann_json)
daymark_optimize(daymark_lanes) # Every authority computes tables at its start.

if(DAYMARK_DEVELOPER AND NOT DAYMARK_SANITIZE)
  add_test(NAME lanes_linkage
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/linkage_test.sh ${CMAKE_NM} $<TARGET_FILE:daymark_lanes>)
  set_tests_properties(lanes_linkage PROPERTIES LABELS unit TIMEOUT 900)
endif()
