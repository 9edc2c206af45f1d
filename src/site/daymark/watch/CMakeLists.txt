daymark_library(watch
  SOURCES destinations.cc fleet_events.cc licence_changes.cc outbox.cc watcher.cc
  TESTS destinations_test.cc outbox_test.cc
  DEPENDS daymark::authority daymark::authority_client daymark::monitor nlohmann_json::nlohmann_json
  PRIVATE_DEPENDS daymark::os_supervisor fmt::fmt)
