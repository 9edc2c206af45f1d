# Flags that every target of ours gets and no user of the libraries ever sees.
add_library(daymark_flags INTERFACE)
target_compile_options(daymark_flags INTERFACE
  $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wall -Wextra -Wpedantic -Wshadow -Wconversion
    -Wsign-conversion -Wold-style-cast -Wnon-virtual-dtor -Woverloaded-virtual
    -Wdouble-promotion -Wformat=2 -Wundef -Werror>
  -fno-omit-frame-pointer)
target_compile_definitions(daymark_flags INTERFACE $<$<CONFIG:Debug>:_GLIBCXX_ASSERTIONS>)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # Sources are compiled several at a time (preset base): what one file keeps to itself is no surprise to the next.
  target_compile_options(daymark_flags INTERFACE $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wno-shadow
    -Wshadow=local -Wno-subobject-linkage>)
  # The default level 2 reports every braced list in a branch of ?: or && as a pointer that may dangle.
  target_compile_options(daymark_flags INTERFACE $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wdangling-pointer=1>)
  # When it optimises, g++ raises these falsely inside std::expected, std::sort and std::vector::insert.
  target_compile_options(daymark_flags INTERFACE $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wno-error=maybe-uninitialized
    -Wno-error=array-bounds>)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_compile_options(daymark_flags INTERFACE $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wno-shadow>) # as above
  # Checks the annotations of base/mutex.h. The order of locks is part of the "beta" group.
  target_compile_options(daymark_flags INTERFACE
    $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wthread-safety -Wthread-safety-beta>)
  # DAYMARK_TRY names its temporaries with __COUNTER__, which every supported compiler has.
  target_compile_options(daymark_flags INTERFACE $<$<AND:$<BOOL:${DAYMARK_WARNINGS}>,$<COMPILE_LANGUAGE:CXX>>:-Wno-c2y-extensions>)
  # clang reports deprecations inside the templates of system headers, such as RapidCheck's. g++ reports those in our own code.
  target_compile_options(daymark_flags INTERFACE -Wno-deprecated-declarations)
endif()
if(DAYMARK_SANITIZE)
  set(DAYMARK_SANITIZE_FLAGS -fsanitize=${DAYMARK_SANITIZE} -fno-sanitize-recover=all)
  add_compile_options(${DAYMARK_SANITIZE_FLAGS})
  add_link_options(-fsanitize=${DAYMARK_SANITIZE})
endif()
if(DAYMARK_FUZZ)
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-fsanitize=fuzzer-no-link>)
endif()

# For tests and the command line, which no fuzzer calls: coverage counters would add a quarter to their compile time.
add_library(daymark_test_flags INTERFACE)
target_link_libraries(daymark_test_flags INTERFACE daymark_flags)
target_compile_options(daymark_test_flags INTERFACE
  $<$<BOOL:${DAYMARK_FUZZ}>:-fno-sanitize-coverage=inline-8bit-counters,indirect-calls,trace-cmp,pc-table,stack-depth>)

include(DaymarkPrecompiled)
include(DaymarkUnitTests)
daymark_precompiled_header(daymark_pch pch.h)
if(DAYMARK_DEVELOPER)
  add_custom_target(unit_tests)
  # In a release build the libraries are under test as they ship. Optimising the tests too would triple their compile time.
  add_library(daymark_unit_flags INTERFACE)
  target_compile_options(daymark_unit_flags INTERFACE $<$<BOOL:${DAYMARK_PORTABLE}>:-O0 -U_FORTIFY_SOURCE>)
  daymark_precompiled_header(daymark_unit_pch unit_pch.h daymark_unit_flags GTest::gtest GTest::gmock rapidcheck rapidcheck_gtest)
  add_library(daymark_file_testing STATIC ${PROJECT_SOURCE_DIR}/src/host/daymark/base/file_simulated_testing.cc)
  target_link_libraries(daymark_file_testing PRIVATE daymark_test_flags daymark::base)
  target_precompile_headers(daymark_file_testing REUSE_FROM daymark_pch)
  add_library(daymark_crypto_cache STATIC ${PROJECT_SOURCE_DIR}/tests/crypto_cache.cc)
  target_link_libraries(daymark_crypto_cache PRIVATE daymark_flags daymark::crypto PkgConfig::SODIUM)
  target_compile_options(daymark_crypto_cache PRIVATE -O2)
  file(READ ${PROJECT_SOURCE_DIR}/tests/crypto_cache.cc cache_source)
  string(REGEX MATCH "_ZN[A-Za-z0-9_]+" sha256_symbol "${cache_source}")
  foreach(symbol IN ITEMS crypto_sign_verify_detached crypto_sign_detached crypto_scalarmult ${sha256_symbol})
    target_link_options(daymark_crypto_cache INTERFACE LINKER:--wrap=${symbol} LINKER:--undefined=__wrap_${symbol})
  endforeach()
endif()

# daymark_optimize(TARGET) optimises a target in the unoptimised builds too. It is for code in which tests and simulated fleets spend
# their time. Optimised code takes about twice as long to compile. Under a sanitizer that is worth it for the chip's core alone.
function(daymark_optimize target)
  if(DAYMARK_PCH_CODEGEN AND (NOT DAYMARK_SANITIZE OR target MATCHES "_chip$"))
    # clang would reject the precompiled header, which was made without the macro __OPTIMIZE__.
    target_compile_options(${target} PRIVATE -O1 "SHELL:-Xclang -fno-validate-pch")
  endif()
endfunction()

# daymark_library(NAME SOURCES src… [TESTS src…] [POSTGRES_TESTS pattern…] [DEPENDS …] [PRIVATE_DEPENDS …] [TEST_DEPENDS …] [HEAVY])
# declares the static library of one directory. Its freestanding part in src/chip is found by glob: sources, which are also compiled
# for the chip (script/firmware) and see src/chip alone, and tests, which may use more. Its headers are private unless
# public_headers.txt lists them. POSTGRES_TESTS are GoogleTest patterns of the tests that start a PostgreSQL server. A HEAVY module has
# too many templates to be compiled with the fuzzers' coverage counters.
function(daymark_library name)
  cmake_parse_arguments(A "HEAVY" "" "SOURCES;TESTS;POSTGRES_TESTS;DEPENDS;PRIVATE_DEPENDS;TEST_DEPENDS" ${ARGN})
  set(target daymark_${name})
  set(chip ${DAYMARK_CHIP}/daymark/${name})
  foreach(used IN LISTS A_DEPENDS A_PRIVATE_DEPENDS)
    if(used MATCHES "^daymark::" AND NOT TARGET ${used})
      message(FATAL_ERROR "${name} uses ${used}, which comes after it in src/CMakeLists.txt")
    endif()
  endforeach()
  file(GLOB chip_tests CONFIGURE_DEPENDS ${chip}/*_test.cc)
  file(GLOB chip_sources CONFIGURE_DEPENDS ${chip}/*.cc)
  list(REMOVE_ITEM chip_sources ${chip_tests})
  add_library(${target} STATIC ${A_SOURCES})
  if(chip_sources)
    add_library(${target}_chip OBJECT ${chip_sources})
    target_include_directories(${target}_chip PRIVATE ${DAYMARK_CHIP})
    target_link_libraries(${target}_chip PRIVATE daymark_flags)
    target_compile_features(${target}_chip PRIVATE cxx_std_23)
    # The core, which tests, fuzzers and simulated fleets run most.
    if(DAYMARK_PCH_CODEGEN)
      target_precompile_headers(${target}_chip REUSE_FROM daymark_pch)
      daymark_optimize(${target}_chip)
    else()
      target_compile_options(${target}_chip PRIVATE $<$<CONFIG:Debug>:-O2>)
    endif()
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:${target}_chip>)
  endif()
  add_library(daymark::${name} ALIAS ${target})
  set_property(GLOBAL APPEND PROPERTY DAYMARK_LIBRARIES daymark::${name})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name} LINKER_LANGUAGE CXX)
  target_include_directories(${target} INTERFACE "$<BUILD_INTERFACE:${DAYMARK_RELEASED_HEADERS}>")
  target_include_directories(${target} PUBLIC "$<BUILD_INTERFACE:${DAYMARK_ROOTS}>" $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  target_compile_features(${target} PUBLIC cxx_std_23)
  set(flags daymark_flags)
  if(A_HEAVY)
    set(flags daymark_test_flags)
  endif()
  target_link_libraries(${target} PUBLIC ${A_DEPENDS} PRIVATE ${A_PRIVATE_DEPENDS} $<BUILD_INTERFACE:${flags}>)
  target_precompile_headers(${target} REUSE_FROM daymark_pch)
  install(TARGETS ${target} EXPORT daymarkTargets)
  list(APPEND A_TESTS ${chip_tests})
  if(DAYMARK_DEVELOPER AND A_TESTS)
    daymark_test_program(${name}_test ${A_TESTS})
    target_link_libraries(${name}_test PRIVATE ${target} ${A_TEST_DEPENDS})
    set_target_properties(${name}_test PROPERTIES EXCLUDE_FROM_ALL ON)
    set_property(GLOBAL APPEND PROPERTY DAYMARK_TESTED_${DAYMARK_LAYER} ${name})
    set(left_out ${A_POSTGRES_TESTS} ${DAYMARK_SKIPPED_TESTS})
    if(DAYMARK_SANITIZE)
      # These simulate days of a fleet on one thread, or fit constants. Other tests show a sanitizer each of their steps.
      list(APPEND left_out HistoriesTest.* Each/LawAttackTest.* Calibration.*)
    endif()
    list(JOIN left_out ":" filter)
    daymark_add_gtest(${name} ${DAYMARK_LAYER}_tests ${name} --gtest_filter=-${filter})
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT DAYMARK_SERVICES=0)
    if(A_POSTGRES_TESTS)
      list(JOIN A_POSTGRES_TESTS ":" filter)
      daymark_add_gtest(${name}_postgres ${DAYMARK_LAYER}_tests ${name} --gtest_filter=${filter})
      set_property(TEST ${name}_postgres APPEND PROPERTY LABELS services)
    endif()
  endif()
endfunction()
