# The sources that dossier.cc needs.
sources(src/verify/daymark/dossier * examine/*)
sources(src/verify/daymark/egress *)
sources(src/verify/daymark/evidence/models * EXCEPT certificate_log model_files model_hash model_ignored model_signing timestamp_token)
sources(src/verify/daymark/inventory/firmware * EXCEPT read_reports)
sources(src/verify/daymark/report story)
sources(src/verify/daymark/usage activity statement_columns statement_tally)
