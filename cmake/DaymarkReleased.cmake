# Keeps the include paths, names and CMake targets of earlier releases working, from the table in moves.txt.
# The project's own code cannot use them: they exist only in an installation, and where Daymark is a subproject.
cmake_policy(VERSION 3.25)

# daymark_read_moves(KIND OUT) sets OUT to the table's rows of one kind, without that first word.
function(daymark_read_moves kind out)
  file(STRINGS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/moves.txt rows REGEX "^${kind} ")
  list(TRANSFORM rows REPLACE "^${kind} +" "")
  set(${out} "${rows}" PARENT_SCOPE)
endfunction()

# daymark_add_released_targets() defines and exports each old target, which links the libraries that now contain its code.
function(daymark_add_released_targets)
  daymark_read_moves(target rows)
  foreach(row IN LISTS rows)
    separate_arguments(libraries UNIX_COMMAND "${row}")
    list(POP_FRONT libraries name)
    list(TRANSFORM libraries PREPEND daymark::)
    add_library(daymark_released_${name} INTERFACE)
    target_link_libraries(daymark_released_${name} INTERFACE ${libraries})
    set_target_properties(daymark_released_${name} PROPERTIES EXPORT_NAME ${name})
    install(TARGETS daymark_released_${name} EXPORT daymarkTargets)
    if(NOT PROJECT_IS_TOP_LEVEL)
      add_library(daymark::${name} ALIAS daymark_released_${name})
    endif()
  endforeach()
endfunction()

# daymark_forwarding_header(OUT OLD NEW NEW_TEXT [OLD_TYPE=NEW_TYPE…]) sets OUT to the text of the header OLD.
function(daymark_forwarding_header out old new new_text)
  set(text "// Generated. This header moved to daymark/${new}.\n#pragma once\n\n#include \"daymark/${new}\"\n")
  string(REGEX REPLACE "/.*" "" old_namespace ${old})
  set(new_namespace ${old_namespace})
  if(new_text MATCHES ".*\nnamespace daymark::([a-z]+)") # the last one, because forward declarations come first
    set(new_namespace ${CMAKE_MATCH_1})
  endif()
  set(aliases "")
  if(NOT old_namespace STREQUAL new_namespace)
    set(aliases "using namespace daymark::${new_namespace};\n")
  endif()
  foreach(pair IN LISTS ARGN)
    string(REGEX REPLACE "(.+)=(.+)" "using \\1 = daymark::${new_namespace}::\\2;\n" alias ${pair})
    string(APPEND aliases "${alias}")
  endforeach()
  if(aliases)
    string(APPEND text "\nnamespace daymark::${old_namespace} {\n${aliases}}\n")
  endif()
  set(${out} "${text}" PARENT_SCOPE)
endfunction()

# daymark_write_released_headers(DIRECTORY) writes the headers that programs must find before those in src:
# - each old header, from src/released if it is written by hand there, and generated otherwise;
# - a copy of each moved or added-to header that ends by including the old one, so that a program which includes it only indirectly keeps the old
#   names too.
function(daymark_write_released_headers directory)
  cmake_path(GET CMAKE_CURRENT_FUNCTION_LIST_DIR PARENT_PATH root)
  file(GLOB layers LIST_DIRECTORIES ON ${root}/src/*/daymark)
  file(COPY ${root}/src/released/daymark DESTINATION ${directory})
  daymark_read_moves("(header|addition)" rows)
  foreach(row IN LISTS rows)
    separate_arguments(types UNIX_COMMAND "${row}")
    list(POP_FRONT types old new)
    unset(source)
    find_file(source ${new} PATHS ${layers} NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE REQUIRED)
    file(READ ${source} new_text)
    if(NOT EXISTS ${root}/src/released/daymark/${old})
      daymark_forwarding_header(text ${old} ${new} "${new_text}" ${types})
      file(WRITE ${directory}/daymark/${old} "${text}")
    endif()
    file(WRITE ${directory}/daymark/${new} "${new_text}\n#include \"daymark/${old}\"\n")
  endforeach()
endfunction()

# `cmake -DDIRECTORY=… -P DaymarkReleased.cmake` writes the headers without a build.
if(CMAKE_SCRIPT_MODE_FILE STREQUAL CMAKE_CURRENT_LIST_FILE)
  daymark_write_released_headers(${DIRECTORY})
endif()
