add_test(NAME audit_image_builder COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/builder_test.py)
add_test(NAME audit_image_settings COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/settings_test.py)
set_tests_properties(audit_image_builder audit_image_settings PROPERTIES LABELS program TIMEOUT 900
  ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/packaging/audit-image)
add_test(NAME audit_image_verdicts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/audit_image_verdicts.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
set_tests_properties(audit_image_verdicts PROPERTIES LABELS program TIMEOUT 900)
if(NOT DAYMARK_SANITIZE) # It skips itself without DAYMARK_LONG=1.
  add_test(NAME audit_image COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/audit_image.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
  set_tests_properties(audit_image PROPERTIES LABELS services TIMEOUT 3400)
endif()
