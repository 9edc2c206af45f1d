# The Debian package: program, data, man pages, completion and service; the libraries are installed by `cmake --install` alone.
if(NOT DAYMARK_PROGRAM)
  return()
endif()

# The target `shipped` builds everything that the package contains.
set(manual ${PROJECT_BINARY_DIR}/manual)
add_custom_command(OUTPUT ${manual}/daymark DEPENDS daymark COMMENT "Writing the man pages and the completion script"
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${manual}
  COMMAND daymark man --out ${manual}/man1 >/dev/null
  COMMAND daymark completion >${manual}/daymark)
add_custom_target(shipped DEPENDS ${manual}/daymark)
add_dependencies(shipped daymark daymark-twin daymark_nccl)
if(TARGET spank_gate)
  add_dependencies(shipped spank_gate)
endif()

install(DIRECTORY ${PROJECT_BINARY_DIR}/manual/man1 DESTINATION ${CMAKE_INSTALL_MANDIR} COMPONENT program OPTIONAL)
install(FILES ${PROJECT_BINARY_DIR}/manual/daymark DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions COMPONENT program OPTIONAL)
install(FILES ${PROJECT_SOURCE_DIR}/packaging/daymark.service ${PROJECT_SOURCE_DIR}/packaging/systemd/daymark-gate.service
  ${PROJECT_SOURCE_DIR}/packaging/systemd/daymark-gate-pin.service ${PROJECT_SOURCE_DIR}/packaging/systemd/daymark-pods.service
  ${PROJECT_SOURCE_DIR}/packaging/systemd/daymark-ranks.service DESTINATION lib/systemd/system COMPONENT program)
install(FILES ${PROJECT_SOURCE_DIR}/packaging/systemd/slice.conf DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark/systemd COMPONENT program)
install(FILES ${PROJECT_SOURCE_DIR}/packaging/containers/daymark.json DESTINATION ${CMAKE_INSTALL_DATADIR}/containers/oci/hooks.d
  COMPONENT program)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/packaging/kubernetes DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark COMPONENT program)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME daymark)
set(CPACK_PACKAGE_CONTACT "The Daymark project")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_COMPONENTS_ALL program)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_GROUPING ALL_COMPONENTS_IN_ONE)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_DEPENDS adduser)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS libpq5) # loaded where an authority is given a database
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${PROJECT_SOURCE_DIR}/packaging/postinst ${PROJECT_SOURCE_DIR}/packaging/prerm)
include(CPack)
