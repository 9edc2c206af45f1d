daymark_library(inventory_census
  SOURCES board_return.cc census.cc census_print.cc custody.cc failure_rate.cc host_names.cc inventory.cc inventory_print.cc baseline.cc list_file.cc machines.cc packed_list.cc location_check.cc
    fleet_store.cc list_import.cc read_custody.cc
  TESTS census_test.cc failure_rate_test.cc files_test.cc inventory_test.cc location_check_test.cc machines_test.cc
    list_import_test.cc read_custody_test.cc
  DEPENDS daymark::inventory_list daymark::crypto daymark::cbor daymark::order
  PRIVATE_DEPENDS daymark::geo daymark::locate daymark::locate_gpu daymark::ranging daymark::workbook daymark::evidence daymark::report daymark::inventory_stocktake fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_order_testing fmt::fmt nlohmann_json::nlohmann_json)
