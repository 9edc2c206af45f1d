# Every guide is a test: run.py executes its shell blocks.
set(need_services metering-fleet postgresql slurm containers kubernetes deploy-on-kubernetes console console-signing console-stocktake
  console-dossier)
execute_process(COMMAND unshare --net true RESULT_VARIABLE shared_network ERROR_QUIET)
file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/guides/*.md ${PROJECT_SOURCE_DIR}/docs/start/quickstart*.md
  ${PROJECT_SOURCE_DIR}/docs/start/install*.md ${PROJECT_SOURCE_DIR}/README*.md)
list(FILTER pages EXCLUDE REGEX "/audit-image\\.md$") # tests/audit_image/audit_image.sh runs it.
foreach(page IN LISTS pages)
  cmake_path(GET page STEM LAST_ONLY name)
  add_test(NAME guide_${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${page}
    --program-directory $<TARGET_FILE_DIR:daymark>)
  set_tests_properties(guide_${name} PROPERTIES LABELS program SKIP_RETURN_CODE 77 TIMEOUT 900)
  if(name IN_LIST need_services)
    set_tests_properties(guide_${name} PROPERTIES LABELS services)
  endif()
  if(shared_network) # Without a network namespace, the ports of a guide are those of the machine.
    set_tests_properties(guide_${name} PROPERTIES RESOURCE_LOCK installation)
  endif()
endforeach()
set_tests_properties(guide_production PROPERTIES LABELS services COST 170) # It needs root, and takes minutes.
add_test(NAME guide_runner COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/run_test.py)
add_test(NAME reference COMMAND ${PROJECT_SOURCE_DIR}/script/reference --check --program $<TARGET_FILE:daymark>)
set_tests_properties(guide_runner reference PROPERTIES LABELS program TIMEOUT 900)
