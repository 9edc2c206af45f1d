# What script/package ships beside the programs and their data, as the component `program`: man pages, completion and services.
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
set(packaging ${PROJECT_SOURCE_DIR}/packaging)
file(GLOB units CONFIGURE_DEPENDS ${packaging}/systemd/*.service)
install(FILES ${packaging}/daymark.service ${units} DESTINATION lib/systemd/system COMPONENT program)
install(PROGRAMS ${packaging}/systemd/daymark-generator DESTINATION lib/systemd/system-generators COMPONENT program)
install(PROGRAMS ${packaging}/setup ${packaging}/systemd/gpu-access DESTINATION libexec/daymark COMPONENT program)
install(FILES ${packaging}/systemd/slice.conf DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark/systemd COMPONENT program)
install(FILES ${packaging}/containers/daymark.json DESTINATION ${CMAKE_INSTALL_DATADIR}/containers/oci/hooks.d
  COMPONENT program)
install(DIRECTORY ${packaging}/kubernetes DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark USE_SOURCE_PERMISSIONS COMPONENT program)

# The builder finds its modules next to the target of the link.
install(DIRECTORY ${packaging}/audit-image DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark USE_SOURCE_PERMISSIONS COMPONENT program
  PATTERN __pycache__ EXCLUDE)
file(RELATIVE_PATH builder ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR}/daymark/audit-image/daymark-audit-image)
file(CREATE_LINK ${builder} ${PROJECT_BINARY_DIR}/daymark-audit-image SYMBOLIC)
install(FILES ${PROJECT_BINARY_DIR}/daymark-audit-image DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)
