# A project that takes only other libraries through FetchContent never builds this one, so libbpf and clang are optional for it.
set(required "")
if(PROJECT_IS_TOP_LEVEL)
  set(required REQUIRED)
endif()
if(DAYMARK_REDUCED)
  set(sources libbpf_omitted.cc)
else()
  set(sources cgroup_programs.cc elf_object.cc kernel.cc objects.cc ring.cc)
  pkg_check_modules(LIBBPF ${required} libbpf>=1.0)
  find_program(DAYMARK_BPF_CLANG NAMES clang-22 clang-23 clang ${required} DOC "The clang that compiles the eBPF programs")
endif()

daymark_library(os_bpf
  SOURCES ${sources}
  TESTS kernel_test.cc
  DEPENDS daymark::net
  PRIVATE_DEPENDS ${LIBBPF_LDFLAGS})
target_include_directories(daymark_os_bpf SYSTEM PRIVATE ${LIBBPF_INCLUDE_DIRS})

# daymark_bpf_object(TARGET NAME NAMESPACE [INCLUDED…]) compiles NAME.bpf.c and embeds the object file in TARGET, which can get it from
#   std::span<const unsigned char> NAMESPACE::NAME_object();
function(daymark_bpf_object target name namespace)
  set(object ${CMAKE_CURRENT_BINARY_DIR}/${name}.bpf.o)
  set(source ${CMAKE_CURRENT_BINARY_DIR}/${name}_object.cc)
  set(embed ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/embed.cmake)
  if(DAYMARK_REDUCED)
    file(CONFIGURE OUTPUT ${source} CONTENT
      "#include <span>\nnamespace ${namespace} { std::span<const unsigned char> ${name}_object() { return {}; } }\n")
  elseif(DAYMARK_BPF_CLANG AND LIBBPF_FOUND)
    set(machine bpfel)
    if(CMAKE_CXX_BYTE_ORDER STREQUAL "BIG_ENDIAN")
      set(machine bpfeb)
    endif()
    # For this target clang does not search the directory that has the host's asm/types.h.
    set(includes ${LIBBPF_INCLUDE_DIRS} ${CMAKE_C_IMPLICIT_INCLUDE_DIRECTORIES})
    list(TRANSFORM includes PREPEND -idirafter)
    # libbpf reads the definitions of the maps from the debug information. -mcpu fixes the instruction set, whose default depends on
    # the version of clang.
    add_custom_command(OUTPUT ${source} BYPRODUCTS ${object} DEPENDS ${name}.bpf.c ${ARGN} ${embed} VERBATIM
      COMMENT "Building the eBPF object ${name}" WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
      COMMAND ${DAYMARK_BPF_CLANG} -target ${machine} -mcpu=v2 -O2 -g -fdebug-compilation-dir=. -ffreestanding -Wall -Wextra
        ${includes} -c ${name}.bpf.c -o ${object}
      COMMAND ${CMAKE_COMMAND} -DINPUT=${object} -DOUTPUT=${source} -DFUNCTION=${name}_object -DNAMESPACE=${namespace} -P ${embed})
  else()
    add_custom_command(OUTPUT ${source} VERBATIM
      COMMAND ${CMAKE_COMMAND} -E echo "${target} contains an eBPF program. Install clang and libbpf-dev, and run cmake again."
      COMMAND ${CMAKE_COMMAND} -E false)
  endif()
  target_sources(${target} PRIVATE ${source})
  set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
