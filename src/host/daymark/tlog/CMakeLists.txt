if(DAYMARK_SANITIZE STREQUAL "thread")
  # These tests start no thread, and take minutes under ThreadSanitizer.
  list(APPEND DAYMARK_SKIPPED_TESTS LogCrashes.* EachKind/LogFaults.*)
endif()
daymark_library(tlog
  SOURCES frontier.cc journal.cc log_bench.cc log_copy.cc log_disk.cc log_store.cc mirror_store.cc monitor.cc note_writer.cc
    partial_tiles.cc tiled_store.cc tiles.cc tree.cc witness.cc witness_store.cc
  TESTS frontier_test.cc journal_test.cc log_bench_test.cc log_copy_test.cc log_faults_test.cc log_store_test.cc
    tiles_test.cc witness_faults_test.cc
    witness_test.cc
  DEPENDS daymark::crypto
  PRIVATE_DEPENDS nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_conformance)
daymark_optimize(daymark_tlog)
