# The unit tests of a layer are built as one program, src/LAYER_tests. Its modules share most headers and template instances, so this
# takes about a third less time than a program for each. CTest still runs every module in a process of its own.
#
# The target MODULE_test builds one module's tests alone, on request. It also holds their settings, which the layer's program copies.

# daymark_test_program(NAME SOURCE…): a program of GoogleTest and RapidCheck tests.
function(daymark_test_program name)
  add_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE daymark::base daymark_test_flags daymark_unit_flags GTest::gtest GTest::gtest_main GTest::gmock
    rapidcheck rapidcheck_gtest daymark_crypto_cache daymark_file_testing)
  target_compile_definitions(${name} PRIVATE DAYMARK_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  target_precompile_headers(${name} REUSE_FROM daymark_unit_pch)
  daymark_link_precompiled(${name} daymark_unit_pch)
  # The header's unused inline functions call some that Debian's GoogleTest, which is compiled as C++14, lacks.
  target_link_options(${name} PRIVATE LINKER:--gc-sections)
endfunction()

# daymark_add_gtest(NAME PROGRAM [ARGUMENT…]) adds a CTest entry that leaves its results where tests/count.py reads them.
function(daymark_add_gtest name)
  add_test(NAME ${name} COMMAND ${ARGN} --gtest_output=xml:${PROJECT_BINARY_DIR}/results/${name}.xml)
  set_tests_properties(${name} PROPERTIES LABELS unit TIMEOUT 1800)
endfunction()

# daymark_layer_tests(LAYER) adds the program for the modules that daymark_library has declared in LAYER.
function(daymark_layer_tests layer)
  set(program ${layer}_tests)
  daymark_test_program(${program} ${PROJECT_SOURCE_DIR}/tests/layer_main.cc)
  add_dependencies(unit_tests ${program})
  set(rows "")
  get_property(modules GLOBAL PROPERTY DAYMARK_TESTED_${layer})
  foreach(module IN LISTS modules)
    get_target_property(directory ${module}_test SOURCE_DIR)
    get_target_property(sources ${module}_test SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cc$")
    foreach(source IN LISTS sources)
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${directory} NORMALIZE)
      target_sources(${program} PRIVATE ${source})
      string(APPEND rows "{\"${source}\", \"${module}\"},\n")
    endforeach()
    foreach(property IN ITEMS COMPILE_DEFINITIONS INCLUDE_DIRECTORIES LINK_LIBRARIES)
      get_property(values TARGET ${module}_test PROPERTY ${property})
      set_property(TARGET ${program} APPEND PROPERTY ${property} ${values})
    endforeach()
    get_property(needed TARGET ${module}_test PROPERTY MANUALLY_ADDED_DEPENDENCIES)
    add_dependencies(${program} daymark_${module} ${needed})
  endforeach()
  file(GENERATE OUTPUT ${layer}/test_sources.inc CONTENT "${rows}")
  target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${layer})
  set_source_files_properties(${PROJECT_SOURCE_DIR}/tests/layer_main.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  set_target_properties(${program} PROPERTIES UNITY_BUILD_BATCH_SIZE 72)
endfunction()
