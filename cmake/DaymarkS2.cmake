# Defines S2::s2. If the system has no S2, as on Debian 13, the part that Daymark uses is compiled from the source that script/bootstrap
# downloads, and is installed with Daymark's libraries. DAYMARK_S2_DEPENDENCY is the package that their users must then find.
set(DAYMARK_S2_SOURCE ${PROJECT_SOURCE_DIR}/build/s2geometry CACHE PATH "The source of S2 0.10.0, for systems without that library")
find_package(S2 QUIET)
if(S2_FOUND)
  set(DAYMARK_S2_DEPENDENCY S2)
  return()
endif()
if(NOT EXISTS ${DAYMARK_S2_SOURCE}/src/s2)
  message(FATAL_ERROR "S2 was not found. Run `script/bootstrap build`, or set DAYMARK_S2_SOURCE to the source of s2geometry 0.10.0.")
endif()

set(DAYMARK_S2_DEPENDENCY absl)
find_package(absl REQUIRED)
include(${PROJECT_SOURCE_DIR}/packaging/release/libraries/s2_sources.cmake)
list(TRANSFORM s2 REPLACE ".+" "${DAYMARK_S2_SOURCE}/src/s2/\\0.cc")
add_library(daymark_s2 STATIC ${s2})
add_library(S2::s2 ALIAS daymark_s2)
set_target_properties(daymark_s2 PROPERTIES EXPORT_NAME s2 CXX_STANDARD 17)
# One translation unit compiles fastest. Several files define constants of the same name, so each file's get a suffix.
set_target_properties(daymark_s2 PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 UNITY_BUILD_UNIQUE_ID DAYMARK_FILE
  UNITY_BUILD_CODE_BEFORE_INCLUDE [[
#define DAYMARK_PASTE(name, file) name##file
#define DAYMARK_SUFFIXED(name, file) DAYMARK_PASTE(name, file)
#define kCurrentLosslessEncodingVersionNumber DAYMARK_SUFFIXED(lossless_, DAYMARK_FILE)
#define kCurrentCompressedEncodingVersionNumber DAYMARK_SUFFIXED(compressed_, DAYMARK_FILE)]])
target_include_directories(daymark_s2 SYSTEM PUBLIC $<BUILD_INTERFACE:${DAYMARK_S2_SOURCE}/src>)
target_compile_definitions(daymark_s2 PRIVATE NDEBUG)
target_compile_options(daymark_s2 PRIVATE -w $<$<CONFIG:Debug>:-O1>)
target_link_libraries(daymark_s2 PUBLIC absl::btree absl::flat_hash_map absl::flat_hash_set absl::str_format absl::strings OpenSSL::Crypto)
install(TARGETS daymark_s2 EXPORT daymarkTargets)
