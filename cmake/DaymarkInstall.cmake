# Installation: libraries, headers, the program, and a package that find_package(daymark) finds.
include(CMakePackageConfigHelpers)
set(DAYMARK_CMAKE_DIR ${CMAKE_INSTALL_LIBDIR}/cmake/daymark)
configure_package_config_file(${PROJECT_SOURCE_DIR}/cmake/daymarkConfig.cmake.in
  ${PROJECT_BINARY_DIR}/daymarkConfig.cmake INSTALL_DESTINATION ${DAYMARK_CMAKE_DIR})
# What was written against a release works with every later one.
write_basic_package_version_file(${PROJECT_BINARY_DIR}/daymarkConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${PROJECT_BINARY_DIR}/daymarkConfig.cmake ${PROJECT_BINARY_DIR}/daymarkConfigVersion.cmake
  ${PROJECT_SOURCE_DIR}/cmake/FindS2.cmake ${PROJECT_SOURCE_DIR}/cmake/FindGeographicLib.cmake
  DESTINATION ${DAYMARK_CMAKE_DIR})
install(CODE "set(scratch \"${PROJECT_BINARY_DIR}\")
set(include_dirs \"${DAYMARK_INCLUDE_DIRS};${PROJECT_SOURCE_DIR}/capi\")
set(destination \"${CMAKE_INSTALL_INCLUDEDIR}\")
include(\"${PROJECT_SOURCE_DIR}/cmake/InstallHeaders.cmake\")")
install(EXPORT daymarkTargets NAMESPACE daymark:: DESTINATION ${DAYMARK_CMAKE_DIR})
install(FILES ${PROJECT_SOURCE_DIR}/packaging/alerts.yml ${PROJECT_SOURCE_DIR}/packaging/grafana.json
  DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark/monitoring COMPONENT program)
