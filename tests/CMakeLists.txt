# Tests of the tree as a whole. Module tests stand beside their code.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(tidy ${CMAKE_CURRENT_SOURCE_DIR}/tidy)
add_test(NAME tidy COMMAND ${Python3_EXECUTABLE} ${tidy}/tidy.py ${PROJECT_SOURCE_DIR})
add_test(NAME data_flows COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/egress/egress.py ${PROJECT_SOURCE_DIR})
set_tests_properties(data_flows PROPERTIES LABELS tidy TIMEOUT 900)
add_test(NAME bench_table COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bench/table_test.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(bench_table PROPERTIES LABELS program TIMEOUT 900)
add_test(NAME scripts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/scripts/scripts.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(scripts PROPERTIES LABELS program TIMEOUT 900)
add_test(NAME format_versions COMMAND ${Python3_EXECUTABLE} ${tidy}/format_versions.py ${PROJECT_SOURCE_DIR})
daymark_test_program(assertions_test assertions_test.cc)
daymark_add_gtest(assertions assertions_test --gtest_filter=-*.DeliberateFailure)
add_test(NAME assertions_fail COMMAND assertions_test --gtest_filter=*.DeliberateFailure)
set_tests_properties(assertions_fail PROPERTIES LABELS unit PASS_REGULAR_EXPRESSION " 1 FAILED TEST")
add_test(NAME tidy_bites COMMAND ${Python3_EXECUTABLE} ${tidy}/tidy_test.py)
if(NOT DAYMARK_SANITIZE) # a matter of the source alone, and long
  add_test(NAME install COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/install.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}
    ${CMAKE_CXX_COMPILER})
  set_tests_properties(install PROPERTIES LABELS program TIMEOUT 900)
  # The same project on the sources: builds the libraries once more, so with --long alone.
  add_test(NAME fetch COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/install.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}
    ${CMAKE_CXX_COMPILER} fetch)
  set_tests_properties(fetch PROPERTIES LABELS program TIMEOUT 1200)
  # What was stored by a release, and what programs ask of it: here without those that are compiled.
  add_test(NAME released COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/released/810b736/check
    ${PROJECT_BINARY_DIR}/cmd/daymark/daymark --source ${PROJECT_SOURCE_DIR})
  set_tests_properties(released PROPERTIES LABELS program TIMEOUT 900)
  add_test(NAME released_names COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/install/names.sh ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}
    ${CMAKE_CXX_COMPILER})
  set_tests_properties(released_names PROPERTIES LABELS services TIMEOUT 900)
  add_test(NAME nvml_header COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/nvml/nvml_header.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CXX_COMPILER})
  set_tests_properties(nvml_header PROPERTIES LABELS services TIMEOUT 900)
  add_test(NAME model COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/model/check.sh ${PROJECT_BINARY_DIR}/model)
  set_tests_properties(model PROPERTIES LABELS program SKIP_RETURN_CODE 77 TIMEOUT 900)
endif()
set_tests_properties(tidy tidy_bites format_versions PROPERTIES LABELS tidy TIMEOUT 900)
foreach(folder IN ITEMS audit_image cluster console deployment explore firmware guides kubernetes place postgres probes program replicas witnesses)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
