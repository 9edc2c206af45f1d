# The parts of S2, GeographicLib and elfutils that Daymark uses, compiled from Debian's sources in SOURCES. Their own build systems
# compile several times as much. The headers come from Debian's binary packages.
cmake_minimum_required(VERSION 4.4)
project(daymark_release_libraries LANGUAGES C CXX)

# Debian has no static S2.
include(s2_sources.cmake)
list(TRANSFORM s2 REPLACE ".+" "${SOURCES}/s2geometry/src/s2/\\0.cc")
add_library(s2 STATIC ${s2})
target_compile_options(s2 PRIVATE -std=c++11)
target_include_directories(s2 PRIVATE ${SOURCES}/s2geometry/src)
target_compile_definitions(s2 PRIVATE ABSL_MIN_LOG_LEVEL=1)
target_precompile_headers(s2 PRIVATE <s2/s2polygon.h>)

# Debian's archive for aarch64 has fused multiply-adds, so its distances would differ from those on x86-64.
set(geographic Geodesic GeodesicLine Math)
list(TRANSFORM geographic REPLACE ".+" "${SOURCES}/geographiclib/src/\\0.cpp")
add_library(GeographicLib STATIC ${geographic})

# libbpf needs libelf. It is a shared library, so that users can replace it, as the LGPL requires. It has a file name and a symbol
# version of its own, so that a driver's library which needs the system's libelf still gets that one.
file(GLOB elf ${SOURCES}/libelf/libelf/*.c)
add_library(daymark-elf SHARED ${elf})
file(WRITE ${PROJECT_BINARY_DIR}/elf/config.h "#include <eu-config.h>\n")
file(WRITE ${PROJECT_BINARY_DIR}/elf/exports.map "DAYMARK_ELF_1 { global: elf_*; elf32_*; elf64_*; gelf_*; local: *; };\n")
target_include_directories(daymark-elf PRIVATE ${PROJECT_BINARY_DIR}/elf ${SOURCES}/libelf/lib ${SOURCES}/libelf/libelf)
target_compile_definitions(daymark-elf PRIVATE _GNU_SOURCE PIC SHARED HAVE_CONFIG_H HAVE_ERROR_H HAVE_MREMAP HAVE_VISIBILITY
  HAVE_DECL_MEMPCPY HAVE_DECL_MEMRCHR HAVE_DECL_POWEROF2 HAVE_DECL_RAWMEMCHR HAVE_DECL_REALLOCARRAY)
target_link_libraries(daymark-elf PRIVATE z)
target_link_options(daymark-elf PRIVATE LINKER:--version-script=${PROJECT_BINARY_DIR}/elf/exports.map LINKER:--no-undefined)
set_target_properties(daymark-elf PROPERTIES SOVERSION 1)

add_library(daymark-support STATIC openssl_configuration.c single_threaded.c)

install(TARGETS s2 GeographicLib daymark-elf daymark-support DESTINATION ${CMAKE_INSTALL_LIBDIR})
