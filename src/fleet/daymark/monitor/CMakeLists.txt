daymark_library(monitor
  SOURCES alarm.cc fleet_view.cc head_book.cc lawful.cc log_group.cc log_watcher.cc memory.cc monitor.cc
  TESTS fleet_view_test.cc head_book_test.cc log_group_test.cc log_watcher_test.cc monitor_test.cc
  DEPENDS daymark::governor daymark::net daymark::order daymark::tlog
  PRIVATE_DEPENDS daymark::usage_billing fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_order_testing)
