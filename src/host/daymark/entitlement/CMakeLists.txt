daymark_library(entitlement
  SOURCES change_text.cc changes.cc model.cc
  TESTS changes_test.cc model_test.cc
  DEPENDS daymark::base daymark::order
  PRIVATE_DEPENDS fmt::fmt)
