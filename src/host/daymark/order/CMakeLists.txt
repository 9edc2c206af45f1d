daymark_library(order
  SOURCES batch.cc charter/charter_differences.cc charter/charter_fields.cc charter/charter_file.cc charter/charter_print.cc charter/charter_revision.cc charter/charter_source.cc charter/charter_spec.cc charter/charter_text.cc
    charter/check.cc charter/check_new.cc check_order.cc
    content_writer.cc describe.cc describe_json.cc draft.cc charter/explain.cc signed_file.cc finding.cc finding_file.cc geofence.cc
    lapse.cc leaf_file.cc missing_signatures.cc named.cc open_content.cc charter/outside_control.cc charter/owner_profile.cc
    order_file.cc phrases.cc charter/powers.cc charter/powers_text.cc reviewed_signing.cc charter/signer_sets.cc voucher.cc signing_rules.cc batch_summary.cc timing.cc

  TESTS batch_test.cc charter/charter_file_test.cc charter/charter_revision_test.cc charter/charter_source_test.cc charter/charter_text_test.cc
    check_order_test.cc charter/check_test.cc charter/powers_test.cc
    delivery_size_test.cc
    describe_test.cc charter/explain_test.cc finding_test.cc lapse_test.cc missing_signatures_test.cc order_file_test.cc
    proven_flip_test.cc proven_kinds_test.cc reviewed_signing_test.cc signing_rules_test.cc timing_test.cc
  TEST_DEPENDS daymark_order_testing
  DEPENDS daymark::base daymark::crypto daymark::cbor daymark::tlog
  PRIVATE_DEPENDS nlohmann_json::nlohmann_json)

# The world in memory that this module's tests and those of its users are played in.
if(DAYMARK_DEVELOPER)
  add_library(daymark_order_testing STATIC EXCLUDE_FROM_ALL order_testing.cc)
  target_link_libraries(daymark_order_testing PUBLIC daymark::order PRIVATE daymark_flags)
  target_precompile_headers(daymark_order_testing REUSE_FROM daymark_pch)

  # A forged ProvenOrder must not compile, and for this reason alone.
  add_test(NAME order/forged_order COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only
    -I${DAYMARK_CHIP} ${CMAKE_CURRENT_SOURCE_DIR}/forged_order.cc)
  set_tests_properties(order/forged_order PROPERTIES LABELS unit
    PASS_REGULAR_EXPRESSION "ProvenOrder.*is private|private constructor of class .*ProvenOrder")
endif()
