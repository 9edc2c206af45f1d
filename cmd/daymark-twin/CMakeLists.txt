# Fleets with ideal signatures. ideal_crypto.cc takes the places of the library's functions at link time, in this program alone:
# `daymark` has real ones, always. Sanitizer builds put the library's sources into one, within which its own functions are bound early:
# there the program signs as the library does.
add_executable(daymark-twin main.cc)
target_link_libraries(daymark-twin PRIVATE daymark::sim_twin daymark::redteam_threats daymark_flags)
target_precompile_headers(daymark-twin REUSE_FROM daymark_pch)
if(NOT DAYMARK_SANITIZE)
  target_sources(daymark-twin PRIVATE ideal_crypto.cc)
  target_link_options(daymark-twin PRIVATE -Wl,--allow-multiple-definition)
endif()
# `daymark` looks for it beside itself.
set_target_properties(daymark-twin PROPERTIES RUNTIME_OUTPUT_DIRECTORY $<TARGET_FILE_DIR:daymark>)
install(TARGETS daymark-twin COMPONENT program)
