# Precompiled headers. An unoptimised build spends most of its time on instantiating and compiling the same library templates in
# every unit. With clang's -fpch-codegen their code is compiled once, into an object file that belongs to the header.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_BUILD_TYPE STREQUAL "Debug" AND CMAKE_GENERATOR STREQUAL "Ninja"
    AND PROJECT_IS_TOP_LEVEL AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
  set(DAYMARK_PCH_CODEGEN ON)
endif()

# daymark_precompiled_header(NAME HEADER [LIBRARY…]) precompiles cmake/HEADER as the target NAME.
function(daymark_precompiled_header name header)
  add_library(${name} OBJECT ${PROJECT_SOURCE_DIR}/cmake/pch.cc)
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/src/chip ${PROJECT_SOURCE_DIR}/src/host)
  target_link_libraries(${name} PRIVATE daymark_flags fmt::fmt nlohmann_json::nlohmann_json ${ARGN})
  target_precompile_headers(${name} PRIVATE ${PROJECT_SOURCE_DIR}/cmake/${header})
  if(NOT DAYMARK_PCH_CODEGEN)
    return()
  endif()
  target_compile_definitions(${name} PRIVATE DAYMARK_PCH_CODEGEN)
  target_compile_options(${name} PRIVATE -fpch-codegen)
  set(stem ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${name}.dir/cmake_pch.hxx)
  set(precompiled ${stem}.pch)
  if(NOT name STREQUAL "daymark_pch")
    # The other headers are chained to the first, and so contain only what they add to it.
    set(first ${PROJECT_BINARY_DIR}/CMakeFiles/daymark_pch.dir/cmake_pch.hxx.pch)
    target_compile_options(${name} PRIVATE "SHELL:-Xclang -include-pch -Xclang ${first}")
    set_source_files_properties(${stem}.cxx PROPERTIES OBJECT_DEPENDS ${first})
    add_dependencies(${name} daymark_pch)
  endif()
  # Given the precompiled header as its source, clang writes the object file.
  separate_arguments(flags UNIX_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_DEBUG}")
  if(DAYMARK_ALL_COMMANDS AND NOT DAYMARK_SANITIZE AND name STREQUAL "daymark_pch")
    list(APPEND flags -O1) # The tests win back the time that this takes; the demo would not.
  endif()
  if(DAYMARK_SANITIZE AND name STREQUAL "daymark_unit_pch")
    # UndefinedBehaviorSanitizer's data refers to fixtures that not every program links. The linker can drop it only section by section.
    list(APPEND flags -fdata-sections)
  endif()
  add_custom_command(OUTPUT ${name}.o DEPENDS ${precompiled} COMMENT "Building the code of ${header}" VERBATIM
    COMMAND ${CMAKE_CXX_COMPILER} ${flags} ${DAYMARK_SANITIZE_FLAGS} -fPIC -c ${precompiled} -o ${name}.o)
  add_custom_target(${name}_code DEPENDS ${name}.o)
  set_target_properties(${name} PROPERTIES DAYMARK_CODE ${CMAKE_CURRENT_BINARY_DIR}/${name}.o)
endfunction()

# daymark_link_precompiled(TARGET NAME) adds the object file of the precompiled header NAME to TARGET. Every program with code that was
# compiled with the header needs it. daymark::base contains the object file of daymark_pch.
function(daymark_link_precompiled target name)
  if(DAYMARK_PCH_CODEGEN)
    get_target_property(code ${name} DAYMARK_CODE)
    set_source_files_properties(${code} PROPERTIES GENERATED ON EXTERNAL_OBJECT ON)
    target_sources(${target} PRIVATE ${code})
    add_dependencies(${target} ${name}_code)
  endif()
endfunction()
