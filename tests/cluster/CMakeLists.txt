# Tests against real schedulers in a virtual machine (vm.sh). They skip themselves without DAYMARK_LONG=1.
if(NOT DAYMARK_SANITIZE)
  foreach(scheduler IN ITEMS kubernetes slurm)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${scheduler}/CMakeLists.txt)
      add_subdirectory(${scheduler})
    endif()
  endforeach()
endif()
