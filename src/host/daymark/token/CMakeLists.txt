daymark_library(token
  SOURCES ec_point.cc key_opener.cc module.cc token.cc uri.cc
  TESTS ec_point_test.cc fake_token_test.cc key_opener_test.cc soft_token_test.cc soft_token_testing.cc uri_test.cc
  DEPENDS daymark::base daymark::crypto
  PRIVATE_DEPENDS fmt::fmt ${CMAKE_DL_LIBS})
# The header of the PKCS#11 interface alone; modules are loaded at run time.
target_include_directories(daymark_token SYSTEM PRIVATE ${P11KIT_INCLUDE_DIRS})
if(DAYMARK_DEVELOPER)
  # A module whose token lies in whatever way a test asks for.
  add_library(daymark_fake_module MODULE fake_module_testing.cc)
  target_link_libraries(daymark_fake_module PRIVATE daymark::crypto daymark_flags)
  target_include_directories(daymark_fake_module SYSTEM PRIVATE ${P11KIT_INCLUDE_DIRS})
  target_include_directories(token_test SYSTEM PRIVATE ${P11KIT_INCLUDE_DIRS})
  target_compile_definitions(token_test PRIVATE FAKE_MODULE="$<TARGET_FILE:daymark_fake_module>")
  add_dependencies(token_test daymark_fake_module)
endif()
