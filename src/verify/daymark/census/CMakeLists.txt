daymark_library(census
  SOURCES board_return.cc census.cc census_page.cc census_print.cc custody.cc failure_rate.cc figure_words.cc groups.cc inventory.cc inventory_print.cc json_items.cc kept_census.cc kubernetes.cc list_file.cc machines.cc netbox.cc node_names.cc nvidia_smi.cc places.cc read_list.cc sheet.cc sheet_columns.cc slurm.cc summary.cc words.cc
  TESTS census_test.cc failure_rate_test.cc files_test.cc inventory_test.cc places_test.cc read_list_test.cc words_test.cc
  DEPENDS daymark::crypto daymark::cbor daymark::order
  PRIVATE_DEPENDS daymark::geo daymark::locate daymark::ranging daymark::workbook daymark::evidence daymark::report daymark::stocktake PkgConfig::XML2 fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_order_testing fmt::fmt nlohmann_json::nlohmann_json)
