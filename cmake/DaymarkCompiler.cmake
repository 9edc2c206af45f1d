# Refuses an old compiler or standard library by name, before the build fails with errors from templates.
include(CheckCXXSourceCompiles)
check_cxx_source_compiles([[
  #include <version>
  #if _GLIBCXX_RELEASE < 16 || (defined(__clang__) && __clang_major__ < 22)
  #error
  #endif
  int main() {}
]] DAYMARK_COMPILER_SUPPORTED)
if(NOT DAYMARK_COMPILER_SUPPORTED)
  unset(DAYMARK_COMPILER_SUPPORTED CACHE)
  message(FATAL_ERROR "Daymark needs GCC 16 or later, or clang 22 or later with the libstdc++ of such a GCC. ${CMAKE_CXX_COMPILER} "
    "(version ${CMAKE_CXX_COMPILER_VERSION}) or its standard library is older. See docs/start/install.md.")
endif()
