# Chooses the clang of the preset dev, unless CMAKE_CXX_COMPILER is set. The oldest suitable version is preferred, because warnings are
# errors and each version adds some.
if(NOT CMAKE_CXX_COMPILER)
  find_program(CMAKE_CXX_COMPILER NAMES clang++-22 clang++-23 clang++ NAMES_PER_DIR REQUIRED)
  string(REGEX REPLACE "clang\\+\\+([-0-9]*)$" "clang\\1" daymark_clang ${CMAKE_CXX_COMPILER})
  set(CMAKE_C_COMPILER ${daymark_clang} CACHE FILEPATH "C compiler")

  # clang uses the standard library of the g++ in PATH. By itself it would take the distribution's, which may be older.
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE daymark_libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
  if(daymark_libgcc)
    cmake_path(GET daymark_libgcc PARENT_PATH daymark_gcc)
    cmake_path(NORMAL_PATH daymark_gcc)
    set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${daymark_gcc})
  endif()
endif()
