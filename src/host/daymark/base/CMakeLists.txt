daymark_library(base
  SOURCES input/cell_number.cc input/cell_time.cc input/cell_words.cc input/charset.cc input/charset_guess.cc controlled_clock.cc csv_cell.cc encode.cc input/encoding.cc error_table.cc exposition.cc file.cc file_calls.cc input/fold_width.cc folder_copy.cc hex.cc input/host_list.cc input/input_summary.cc input/input_summary_print.cc json.cc log.cc loop_pacer.cc input/named_table.cc numbered_copy.cc progress.cc input/table_reader.cc text.cc text_table.cc text_width.cc time.cc input/unicode_nfc.cc
  TESTS input/cell_test.cc csv_cell_test.cc encode_test.cc input/encoding_test.cc error_table_test.cc exposition_test.cc file_faults_test.cc file_test.cc input/fold_width_test.cc input/host_list_test.cc input/input_summary_test.cc json_node_test.cc json_test.cc log_test.cc loop_pacer_test.cc input/named_table_test.cc phrase_test.cc input/table_reader_test.cc text_table_test.cc text_test.cc text_width_test.cc time_test.cc units_test.cc
  DEPENDS fmt::fmt
  PRIVATE_DEPENDS nlohmann_json::nlohmann_json PkgConfig::UTF8PROC)
# Decoding and splitting touch every byte of large tables.
daymark_optimize(daymark_base)
daymark_link_precompiled(daymark_base daymark_pch)
# In objects of their own, so that only programs that align or normalise text call into utf8proc.
set_source_files_properties(text_table.cc text_width.cc input/unicode_nfc.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(DAYMARK_DEVELOPER AND DAYMARK_WARNINGS AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # The test of mutex.h compiles with the library's own options, so that it fails if they lose -Wthread-safety.
  file(GENERATE OUTPUT options_$<COMPILE_LANGUAGE>.txt CONTENT "$<JOIN:$<TARGET_PROPERTY:COMPILE_OPTIONS>,\n>\n" TARGET daymark_base)
  add_test(NAME thread_safety COMMAND ${PROJECT_SOURCE_DIR}/tests/threads/thread_safety.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CXX_COMPILER}
    ${CMAKE_CURRENT_BINARY_DIR}/options_CXX.txt)
  set_tests_properties(thread_safety PROPERTIES LABELS tidy TIMEOUT 900)
endif()
