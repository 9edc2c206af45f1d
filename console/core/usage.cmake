# The sources that usage.cc needs.
sources(src/host/daymark/base text_table)
sources(src/verify/daymark/usage disclosure/disclosure_parts disclosure/disclosure_verify job_labels opening_record refused_attempt statement_month)
sources(src/verify/daymark/usage/billing commitment export_records ledger_head period price_list proof_format proof_verifier
  statement_tally statement_text summary summary_page upload)
target_sources(sodium PRIVATE ${sodium}/crypto_box/crypto_box_seal.c)
