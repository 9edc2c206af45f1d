# Adds the part of S2 that Daymark uses to a target, from the source of S2 0.10.0 in `directory`. The console's build uses this too.
function(daymark_add_s2_sources target directory)
  include(${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../packaging/release/libraries/s2_sources.cmake)
  list(TRANSFORM s2 REPLACE ".+" "${directory}/src/s2/\\0.cc")
  target_sources(${target} PRIVATE ${s2})
  # One translation unit compiles fastest. Several files define constants of the same name, so each file's get a suffix.
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 UNITY_BUILD_UNIQUE_ID DAYMARK_FILE
    UNITY_BUILD_CODE_BEFORE_INCLUDE [[
#define DAYMARK_PASTE(name, file) name##file
#define DAYMARK_SUFFIXED(name, file) DAYMARK_PASTE(name, file)
#define kCurrentLosslessEncodingVersionNumber DAYMARK_SUFFIXED(lossless_, DAYMARK_FILE)
#define kCurrentCompressedEncodingVersionNumber DAYMARK_SUFFIXED(compressed_, DAYMARK_FILE)]])
endfunction()
