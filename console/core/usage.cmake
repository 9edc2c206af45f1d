# The sources that usage.cc needs.
sources(src/verify/daymark/usage activity billing/commitment disclosure_parts disclosure_verify fleet_usage job_labels opening_record proof_signers
  refused_attempt statement_columns statement_month statement_tally)
