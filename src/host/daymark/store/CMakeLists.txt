daymark_library(store
  SOURCES postgres_listener.cc libpq.cc pipeline.cc postgres.cc postgres_hosts.cc postgres_link.cc postgres_rows.cc postgres_url.cc sqlite.cc
  TESTS pool_test.cc postgres_hosts_test.cc postgres_test.cc postgres_url_test.cc sqlite_test.cc sqlite_sync_test.cc
  POSTGRES_TESTS PostgresTest.*
  DEPENDS daymark::base
  PRIVATE_DEPENDS SQLite3::SQLite3 fmt::fmt ${CMAKE_DL_LIBS})
target_include_directories(daymark_store SYSTEM PRIVATE ${LIBPQ_INCLUDE_DIRS})
