# Tests against real schedulers and kernels in a virtual machine (vm.sh). They skip themselves without DAYMARK_LONG=1.
if(NOT DAYMARK_SANITIZE)
  foreach(scheduler IN ITEMS kubernetes slurm)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${scheduler}/CMakeLists.txt)
      add_subdirectory(${scheduler})
    endif()
  endforeach()
  add_test(NAME old_kernel COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/old_kernel.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>
    $<TARGET_FILE:site_tests>)
  set_tests_properties(old_kernel PROPERTIES LABELS services TIMEOUT 3400)
endif()
