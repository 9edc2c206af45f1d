# The verifier of the console: the program's own sources as one WebAssembly module. script/wasm builds it.
cmake_minimum_required(VERSION 4.4)
project(daymark_core LANGUAGES C CXX)
get_filename_component(root ${PROJECT_SOURCE_DIR}/../.. ABSOLUTE)
set(sodium ${root}/build/libsodium/src/libsodium)
set(openssl ${PROJECT_BINARY_DIR}/openssl)
add_compile_options(-fvisibility=hidden -mbulk-memory -ffile-prefix-map=${root}=. -DNDEBUG)
set(CMAKE_C_COMPILER_LAUNCHER env CCACHE_DEPEND=1 ccache)
set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ccache)

# libsodium's portable sources. Signatures take most of the time of following a log, so these are optimized for speed.
set(sodium_sources
  crypto_box/crypto_box crypto_box/crypto_box_easy crypto_box/curve25519xsalsa20poly1305/box_curve25519xsalsa20poly1305
  crypto_core/ed25519/ref10/ed25519_ref10 crypto_core/hsalsa20/ref2/core_hsalsa20_ref2 crypto_core/salsa/ref/core_salsa_ref
  crypto_generichash/crypto_generichash crypto_generichash/blake2b/ref/blake2b-compress-ref crypto_generichash/blake2b/ref/blake2b-ref
  crypto_generichash/blake2b/ref/generichash_blake2b crypto_hash/sha512/cp/hash_sha512_cp
  crypto_onetimeauth/poly1305/donna/poly1305_donna crypto_onetimeauth/poly1305/onetimeauth_poly1305
  crypto_scalarmult/crypto_scalarmult crypto_scalarmult/curve25519/ref10/x25519_ref10 crypto_scalarmult/curve25519/scalarmult_curve25519
  crypto_secretbox/crypto_secretbox_easy crypto_sign/crypto_sign crypto_sign/ed25519/ref10/open crypto_sign/ed25519/ref10/sign
  crypto_stream/salsa20/ref/salsa20_ref crypto_stream/salsa20/stream_salsa20 crypto_verify/sodium/verify)
list(TRANSFORM sodium_sources REPLACE ".+" "${sodium}/\\0.c")
add_library(sodium OBJECT ${sodium_sources} ${root}/firmware/sodium_shim.c)
configure_file(${sodium}/../../builds/msvc/version.h include/sodium/version.h COPYONLY)
target_include_directories(sodium SYSTEM PUBLIC ${sodium}/include ${sodium}/include/sodium ${PROJECT_BINARY_DIR}/include)
target_compile_definitions(sodium PUBLIC SODIUM_STATIC PRIVATE CONFIGURED=1 NATIVE_LITTLE_ENDIAN=1)
target_compile_options(sodium PRIVATE -O3 -w)

add_executable(core)
set_target_properties(core PROPERTIES SUFFIX .wasm UNITY_BUILD ON UNITY_BUILD_MODE GROUP)

# sources(FOLDER [APART] NAME… [EXCEPT NAME…]): these sources of a folder, as one unit unless APART. A name may be a pattern.
# The linker drops the functions that the console does not call, and these may use what WASI lacks.
function(sources folder)
  cmake_parse_arguments(A APART "" EXCEPT ${ARGN})
  list(TRANSFORM A_UNPARSED_ARGUMENTS REPLACE ".+" "${root}/${folder}/\\0.cc")
  file(GLOB files CONFIGURE_DEPENDS ${A_UNPARSED_ARGUMENTS})
  list(FILTER files EXCLUDE REGEX "_test(ing)?\\.cc$")
  foreach(name IN LISTS A_EXCEPT)
    list(REMOVE_ITEM files ${root}/${folder}/${name}.cc)
  endforeach()
  target_sources(core PRIVATE ${files})
  if(NOT A_APART)
    string(MAKE_C_IDENTIFIER ${folder} group)
    set_source_files_properties(${files} PROPERTIES UNITY_GROUP ${group})
  endif()
endfunction()

foreach(module IN ITEMS base crypto cbor tlog order ledger ranging)
  sources(src/chip/daymark/${module} *)
endforeach()
sources(src/chip/daymark/governor APART attestation documents fields status)
sources(src/host/daymark/base input/cell_number input/cell_time input/cell_words encode error_table hex input/table_reader text time)
sources(src/host/daymark/crypto hash_host host seal)
sources(src/host/daymark/cbor encode show)
sources(src/host/daymark/tlog note_writer tiles tree)
sources(src/host/daymark/order charter/charter_print charter/check check_order describe describe_json draft finding
  finding_file lapse leaf_file named order_file charter/outside_control phrases charter/powers reviewed_signing signed_file charter/signer_sets voucher)
sources(src/host/daymark/ranging receipt_verifier)
sources(src/verify/daymark/evidence * governor/* nvidia/* pki/* tokens/*)
sources(src/verify/daymark/evidence/cvm *)
sources(src/verify/daymark/evidence/tpm *)
sources(src/verify/daymark/bundle *)
sources(src/fleet/daymark/monitor head_book)
sources(console/core *)
include(dossier.cmake)
include(geo.cmake)
include(signing.cmake)
include(stocktake.cmake)
include(usage.cmake)

target_include_directories(core PRIVATE ${root}/src/chip ${root}/src/host ${root}/src/verify ${root}/src/fleet)
target_precompile_headers(core PRIVATE port/prelude.h)
target_include_directories(core SYSTEM PRIVATE port ${openssl}/include /usr/include/libxml2)
# Without locales, which would be a quarter of the module.
target_compile_definitions(core PRIVATE FMT_HEADER_ONLY "FMT_STATIC_THOUSANDS_SEPARATOR=','" JSON_NO_IO JSON_NOEXCEPTION
  OPENSSL_SUPPRESS_DEPRECATED=)
target_compile_options(core PRIVATE -std=c++23 -Oz -flto -fno-exceptions -fno-rtti -fno-c++-static-destructors -fno-threadsafe-statics
  -Wall -Wextra "SHELL:-Xclang -fno-pch-timestamp")
# The stack comes first, so that its overflow traps.
target_link_options(core PRIVATE -mexec-model=reactor -flto -fuse-ld=lld
  LINKER:-mllvm,-enable-merge-functions,-O2
  LINKER:--strip-all,--compress-relocations,--stack-first,-z,stack-size=1048576,-Map=core.map,--error-limit=0)
target_link_libraries(core PRIVATE sodium ${openssl}/libcrypto.a wasi-emulated-signal wasi-emulated-getpid wasi-emulated-process-clocks)
