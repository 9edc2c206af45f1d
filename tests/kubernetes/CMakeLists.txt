# The manifests of a fleet: judged by an API server, and run by podman.
if(NOT DAYMARK_SANITIZE) # the first is a matter of the source alone; a sanitizer can't load drivers
  foreach(name IN ITEMS manifests_accepted manifests_run)
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh ${PROJECT_SOURCE_DIR}
      $<TARGET_FILE_DIR:daymark>)
    set_tests_properties(${name} PROPERTIES LABELS services TIMEOUT 900)
  endforeach()
  # Ten pods would starve a neighbour that has to be in time.
  set_tests_properties(manifests_run PROPERTIES PROCESSORS 2)
endif()
