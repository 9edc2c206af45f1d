# The manifests and the chart under an API server, a fleet's pods under podman, and the kernel gate under a kubelet.
if(NOT DAYMARK_SANITIZE) # the first is a matter of the source alone; a sanitizer can't load drivers
  foreach(name IN ITEMS manifests_accepted manifests_run)
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh ${PROJECT_SOURCE_DIR}
      $<TARGET_FILE_DIR:daymark>)
    set_tests_properties(${name} PROPERTIES LABELS services TIMEOUT 900)
  endforeach()
  # Ten pods would starve a neighbour that has to be in time.
  set_tests_properties(manifests_run PROPERTIES PROCESSORS 2)
  add_test(NAME kubelet_gate COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/kubelet_gate.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>
    ${PROJECT_BINARY_DIR}/fakes)
  set_tests_properties(kubelet_gate PROPERTIES LABELS services TIMEOUT 900)
endif()
