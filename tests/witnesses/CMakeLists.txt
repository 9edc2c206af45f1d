# Log, witness and mirror against what others wrote.
add_test(NAME witnesses COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/witnesses.sh ${PROJECT_SOURCE_DIR}
  $<TARGET_FILE_DIR:daymark>)
set_tests_properties(witnesses PROPERTIES LABELS program TIMEOUT 900)
add_test(NAME litewitness COMMAND ${PROJECT_SOURCE_DIR}/tests/own-network ${CMAKE_CURRENT_SOURCE_DIR}/litewitness.sh ${PROJECT_SOURCE_DIR}
  $<TARGET_FILE_DIR:daymark>)
set_tests_properties(litewitness PROPERTIES LABELS services TIMEOUT 900)
