daymark_library(inventory_list
  SOURCES json_items.cc list_input.cc read_list.cc
    table/table_cell.cc table/table_columns.cc table/table_entries.cc table/table_count_cells.cc table/table_grid.cc table/table_header.cc table/table_mapping.cc table/table_names.cc
    table/table_overlap.cc table/table_proposal.cc table/table_readings.cc table/table_rows.cc table/table_settle.cc table/table_sheets.cc
    model_kind.cc model_names.cc netbox.cc netbox_pages.cc vocabulary.cc
    cluster_nodes.cc kubernetes.cc kubernetes_resources.cc nvidia_smi.cc
    slurm.cc slurm_columns.cc tool_json.cc tool_text.cc
  TESTS kubernetes_test.cc nvidia_smi_test.cc read_list_test.cc slurm_test.cc
    model_kind_test.cc netbox_test.cc vocabulary_test.cc
    table/table_rows_test.cc table/table_columns_test.cc table/table_mapping_test.cc table/table_sheets_test.cc table/table_test.cc
  DEPENDS daymark::base
  PRIVATE_DEPENDS daymark::catalog daymark::cbor daymark::workbook daymark::evidence PkgConfig::XML2 fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark::catalog daymark::workbook PkgConfig::ZIP fmt::fmt nlohmann_json::nlohmann_json)
include(model_catalog.cmake)
target_sources(daymark_inventory_list PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/model_catalog.cc)
