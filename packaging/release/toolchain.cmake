# The CMake toolchain of a release: clang and lld, with the sysroot that packaging/release/toolchain made for DAYMARK_ARCH.
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES DAYMARK_ARCH)
cmake_path(SET daymark_toolchain NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../../build/toolchain/${DAYMARK_ARCH})
if(NOT EXISTS ${daymark_toolchain}/components.json)
  message(FATAL_ERROR "There is no sysroot for ${DAYMARK_ARCH}. Run `packaging/release/toolchain ${DAYMARK_ARCH}` first.")
endif()

set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR ${DAYMARK_ARCH})
set(CMAKE_SYSROOT ${daymark_toolchain}/sysroot)
set(CMAKE_LIBRARY_ARCHITECTURE ${DAYMARK_ARCH}-linux-gnu)
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind IN ITEMS INCLUDE LIBRARY PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
set(ENV{PKG_CONFIG_SYSROOT_DIR} ${CMAKE_SYSROOT})
set(ENV{PKG_CONFIG_LIBDIR} ${CMAKE_SYSROOT}/usr/lib/${DAYMARK_ARCH}-linux-gnu/pkgconfig)

if(CMAKE_HOST_SYSTEM_PROCESSOR STREQUAL DAYMARK_ARCH)
  set(CMAKE_CROSSCOMPILING_EMULATOR env)
else()
  set(CMAKE_CROSSCOMPILING_EMULATOR qemu-${DAYMARK_ARCH} -L ${CMAKE_SYSROOT})
endif()

set(CMAKE_C_COMPILER clang-22)
set(CMAKE_CXX_COMPILER clang++-22)
set(CMAKE_ASM_COMPILER clang-22)
# Without contraction into fused multiply-adds, which aarch64 has and baseline x86-64 lacks, both architectures round alike.
set(daymark_target_flags --gcc-install-dir=${daymark_toolchain}/gcc -pthread -ffp-contract=off -fstack-protector-strong
  -D_FORTIFY_SOURCE=2 -ffunction-sections -fdata-sections -Qunused-arguments)
foreach(language IN ITEMS C CXX ASM)
  set(CMAKE_${language}_COMPILER_TARGET ${DAYMARK_ARCH}-linux-gnu)
  list(JOIN daymark_target_flags " " CMAKE_${language}_FLAGS_INIT)
endforeach()
string(APPEND CMAKE_CXX_FLAGS_INIT " -stdlib++-isystem ${daymark_toolchain}/gcc/include/c++"
  " -stdlib++-isystem ${daymark_toolchain}/gcc/include/c++/${DAYMARK_ARCH}-conda-linux-gnu"
  " -stdlib++-isystem ${daymark_toolchain}/gcc/include/c++/backward")

# --exclude-libs keeps the static libraries out of the dynamic symbol table, so that a library which is loaded later (libpq, a PKCS#11
# module, a driver) binds to the system's OpenSSL, zlib and libstdc++, and never to ours.
set(daymark_link_flags "-fuse-ld=lld-22 -static-libstdc++ -static-libgcc -Wl,--exclude-libs,ALL,--as-needed,--gc-sections,-z,relro,-z,now")
if(DAYMARK_ARCH STREQUAL "aarch64")
  string(APPEND daymark_link_flags ",-z,max-page-size=65536,-z,common-page-size=65536") # Some kernels have pages of 64 KiB.
endif()
foreach(kind IN ITEMS EXE SHARED MODULE)
  set(CMAKE_${kind}_LINKER_FLAGS_INIT ${daymark_link_flags})
endforeach()
