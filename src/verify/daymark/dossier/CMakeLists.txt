daymark_library(dossier
  SOURCES answers.cc context.cc dossier.cc dossier_print.cc evidence_directory.cc examination.cc examine/examine_bundle.cc
    examine/examine_cloud.cc examine/examine_egress.cc examine/examine_host_audit.cc examine/examine_reports.cc examine/examine_signed.cc examine/examine_usage.cc exhibit.cc
    fields.cc form.cc inputs.cc manifest.cc page.cc
    prompts.cc proof.cc examine/recognise.cc reply.cc request.cc statements.cc examine/stocktake_findings.cc examine/stocktakes.cc subject.cc summary.cc
    todo_page.cc
  TESTS ../evidence/cvm/platform_testing.cc cloud_test.cc
    dossier_test.cc form_test.cc examine/history_test.cc inputs_test.cc page_test.cc reply_test.cc request_test.cc subject_test.cc use_test.cc
  DEPENDS daymark::base daymark::evidence daymark::locate daymark::usage daymark::bundle daymark::report daymark::egress_record daymark::inventory_stocktake
  PRIVATE_DEPENDS daymark::evidence_ascend daymark::inventory_firmware daymark::locate_gpu fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS OpenSSL::Crypto fmt::fmt nlohmann_json::nlohmann_json)
