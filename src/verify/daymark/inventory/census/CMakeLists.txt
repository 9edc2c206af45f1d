daymark_library(inventory_census
  SOURCES board_return.cc census.cc census_page.cc census_print.cc custody.cc failure_rate.cc count_labels.cc groups.cc inventory.cc inventory_print.cc json_items.cc baseline.cc kubernetes.cc list_file.cc machines.cc netbox.cc node_names.cc nvidia_smi.cc location_check.cc read_list.cc sheet.cc sheet_columns.cc slurm.cc summary.cc vocabulary.cc
    fleet_store.cc list_import.cc read_custody.cc
  TESTS census_test.cc failure_rate_test.cc files_test.cc inventory_test.cc location_check_test.cc read_list_test.cc vocabulary_test.cc
    list_import_test.cc read_custody_test.cc
  DEPENDS daymark::crypto daymark::cbor daymark::order
  PRIVATE_DEPENDS daymark::geo daymark::locate daymark::ranging daymark::workbook daymark::evidence daymark::report daymark::inventory_stocktake PkgConfig::XML2 fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_order_testing fmt::fmt nlohmann_json::nlohmann_json)
