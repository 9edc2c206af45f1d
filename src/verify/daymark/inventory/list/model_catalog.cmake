# The reader has no data directory, so the third column of the chip catalogue is compiled in. The console includes this file too.
get_filename_component(chips ${CMAKE_CURRENT_LIST_DIR}/../../../../../data/catalog/chips.csv ABSOLUTE)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${chips})
file(READ ${chips} chip_names)
string(REGEX MATCHALL "\n[^,\n]*,[^,\n]*,[^,\n]*" chip_names "${chip_names}")
list(TRANSFORM chip_names REPLACE "^.*," "")
configure_file(${CMAKE_CURRENT_LIST_DIR}/model_catalog.cc.in model_catalog.cc @ONLY)
