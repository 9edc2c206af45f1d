daymark_library(device_isolation
  SOURCES channel.cc driver_process.cc driver_release.cc isolated_driver.cc
  TESTS isolated_driver_test.cc wire_test.cc
  DEPENDS daymark::device daymark::net
  PRIVATE_DEPENDS daymark::os fmt::fmt)

if(DAYMARK_DEVELOPER)
  add_executable(daymark_test_driver_process driver_process_testing.cc)
  target_link_libraries(daymark_test_driver_process PRIVATE daymark_flags daymark::device_isolation)
  add_dependencies(device_isolation_test daymark_test_driver_process daymark_fake_nvml)
  target_compile_definitions(device_isolation_test PRIVATE DAYMARK_FAKES="${PROJECT_BINARY_DIR}/fakes"
    DAYMARK_DRIVER_PROCESS="$<TARGET_FILE:daymark_test_driver_process>")
endif()
