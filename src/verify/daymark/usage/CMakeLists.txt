daymark_library(usage
  SOURCES collected_usage.cc fleet_usage.cc ledger_checkpoints.cc disclosure/proof_signers.cc
    account/account.cc account/account_report.cc append.cc account/chip_meter.cc exporter/exporter_metrics.cc exporter/exporter_page.cc job_labels.cc record_file.cc statement.cc telemetry/telemetry.cc telemetry/telemetry_columns.cc telemetry/telemetry_gpus.cc telemetry/telemetry_layout.cc telemetry/telemetry_order.cc telemetry/telemetry_rows.cc telemetry/telemetry_strays.cc telemetry/telemetry_values.cc telemetry/recording_file.cc telemetry/telemetry_prometheus.cc telemetry/telemetry_query_parser.cc telemetry/telemetry_table.cc
    reconcile/accounting.cc reconcile/accounting_fleet.cc reconcile/accounting_lines.cc disclosure/disclosure_choice.cc disclosure/disclosure_parts.cc disclosure/disclosure_verify.cc disclosure/disclosure_write.cc reconcile/reconcile.cc reconcile/reconcile_power.cc reconcile/reconcile_power_columns.cc reconcile/reconcile_power_log.cc reconcile/reconcile_rows.cc refused_attempt.cc
    activity.cc activity_file.cc opening_record.cc statement_columns.cc statement_month.cc statement_tally.cc
  TESTS activity_file_test.cc cell_cases_test.cc collected_usage_test.cc fleet_usage_test.cc disclosure/proof_signers_test.cc
    reconcile/accounting_fleet_test.cc reconcile/accounting_test.cc disclosure/disclosure_test.cc reconcile/reconcile_test.cc reconcile/reconcile_power_test.cc account/account_test.cc exporter/exporter_page_test.cc job_labels_test.cc telemetry/recorders_test.cc refused_attempt_test.cc statement_test.cc telemetry/telemetry_prometheus_test.cc telemetry/telemetry_test.cc telemetry/telemetry_formats_test.cc telemetry/telemetry_order_test.cc
  DEPENDS daymark::ledger daymark::governor daymark::evidence
  PRIVATE_DEPENDS daymark::catalog nlohmann_json::nlohmann_json
  TEST_DEPENDS nlohmann_json::nlohmann_json)
