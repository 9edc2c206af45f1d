# Chooses the clang of the preset dev, unless CMAKE_CXX_COMPILER is set. The oldest suitable version is preferred, because warnings are
# errors and each version adds some.
if(NOT CMAKE_CXX_COMPILER)
  find_program(CMAKE_CXX_COMPILER NAMES clang++-19 clang++-20 clang++-21 clang++-22 clang++ NAMES_PER_DIR REQUIRED)
  string(REGEX REPLACE "clang\\+\\+([-0-9]*)$" "clang\\1" daymark_clang ${CMAKE_CXX_COMPILER})
  set(CMAKE_C_COMPILER ${daymark_clang} CACHE FILEPATH "C compiler")
endif()
