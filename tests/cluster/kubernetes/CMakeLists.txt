add_test(NAME kubernetes_node COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/kubernetes_node.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>
  ${PROJECT_BINARY_DIR}/fakes/libnvidia-ml.so.1)
set_tests_properties(kubernetes_node PROPERTIES LABELS services TIMEOUT 7200 PROCESSORS 2)
