daymark_library(workbook
  SOURCES grid.cc sheet.cc styles.cc table_file.cc workbook.cc xml_walk.cc
  TESTS workbook_test.cc
  DEPENDS daymark::base
  PRIVATE_DEPENDS PkgConfig::XML2 PkgConfig::ZIP fmt::fmt
  TEST_DEPENDS PkgConfig::XML2 PkgConfig::ZIP)
daymark_optimize(daymark_workbook)
