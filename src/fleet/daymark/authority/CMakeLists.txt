if(DAYMARK_SANITIZE STREQUAL "thread")
  # These tests start no thread, and take minutes under ThreadSanitizer.
  list(APPEND DAYMARK_SKIPPED_TESTS BatchScale.* LeafFaults.* Profiles/ExplorationTest.*)
endif()
daymark_library(authority
  SOURCES licences/batch_pruning.cc orders/order_enrolments.cc gpus/ranging_receipts.cc storage/records.cc routes/routes_statements.cc gpus/signature_group.cc
    client/sync_client.cc client/mailbox.cc protocol/sync_message.cc sync/news.cc sync/server.cc sync/statements.cc sync/writer.cc
    orders/cosignature_rounds.cc routes/public_answers.cc orders/charter_renewal.cc health/expiries.cc health/peer_watch.cc health/silent_hosts.cc protocol/tls_key.cc
    protocol/admission.cc protocol/answers.cc orders/appeal_desk.cc authority.cc storage/backup.cc licences/batch_desk.cc protocol/batch_terms.cc orders/charter_chain.cc gpus/chip_desk.cc gpus/chip_index.cc client/client.cc access/door.cc orders/due_orders.cc
    protocol/error_status.cc orders/finding_desk.cc protocol/gate_opening.cc follower.cc access/grant_folder.cc access/grant_store.cc protocol/grants.cc protocol/helper.cc licences/issue_desk.cc gpus/admissions.cc licences/leaf_archive.cc licences/leaf_desk.cc licences/leaf_folder.cc protocol/leaf_list.cc licences/leaf_nodes.cc orders/logged_order.cc health/metrics.cc orders/order_check.cc orders/order_desk.cc orders/order_index.cc orders/order_life.cc orders/order_streams.cc orders/publisher.cc
    access/rate_limiter.cc licences/renewal_desk.cc protocol/renewal_group.cc licences/request_book.cc retry_loop.cc routes/routes.cc routes/routes_findings.cc routes/routes_joining.cc server.cc client/several_authorities.cc storage/sqlite_records.cc storage/sqlite_upgrade.cc routes/views.cc
    protocol/fence_terms.cc licences/geofences.cc licences/held_fences.cc routes/routes_geofences.cc
    licences/licence_limits.cc health/problem_finder.cc health/problems.cc
    access/key_login.cc protocol/key_login_token.cc protocol/proposal.cc orders/proposal_store.cc routes/routes_proposals.cc
    orders/carried_restrictions.cc orders/denial_index.cc orders/order_history.cc orders/order_restrictions.cc orders/standing_restrictions.cc
    gpus/chip_directory.cc orders/denial_cases.cc gpus/retirements.cc routes/routes_chips.cc
    routes/browser_front.cc routes/paging.cc routes/routes_grants.cc routes/routes_survey.cc
    chores.cc folder_service.cc storage/move.cc storage/move_copy.cc storage/move_folder.cc health/peer_heads.cc storage/record_queries.cc storage/residence.cc routes/routes_status.cc service.cc
    postgres/forward.cc postgres/grants.cc postgres/leader.cc postgres/leaf_pages.cc postgres/lease.cc postgres/leaves.cc postgres/log_files.cc
    postgres/move_end.cc postgres/partial_tiles.cc postgres/records.cc postgres/replica.cc postgres/requests.cc postgres/schema.cc postgres/session.cc postgres/state.cc
    forecast/batch_summary.cc forecast/forecast.cc forecast/order_events.cc forecast/recent_batches.cc
    forecast/log_entries.cc forecast/references.cc forecast/routes.cc
    metering/collector.cc metering/history.cc metering/hours.cc metering/members.cc metering/routes.cc metering/summaries.cc metering/tally.cc routes/routes_usage.cc
    protocol/gate_status.cc
  TESTS client/mailbox_test.cc sync/sync_test.cc access/key_login_test.cc orders/proposal_store_test.cc protocol/proposal_test.cc
    health/expiries_test.cc health/peer_watch_test.cc protocol/tls_key_test.cc orders/cosignature_rounds_test.cc licences/licence_limits_test.cc health/problems_test.cc
    protocol/answers_test.cc orders/appeal_desk_test.cc licences/batch_desk_test.cc licences/batch_leaves_test.cc
    licences/batch_scale_test.cc protocol/batch_terms_test.cc orders/charter_chain_test.cc gpus/chip_desk_test.cc gpus/chip_index_test.cc client/client_test.cc
    access/door_test.cc exploration_test.cc protocol/fence_terms_test.cc orders/finding_desk_test.cc orders/first_edition_test.cc follower_test.cc access/grant_folder_test.cc access/grant_store_test.cc protocol/grants_test.cc licences/issue_desk_test.cc gpus/admissions_test.cc licences/leaf_archive_test.cc licences/leaf_desk_test.cc licences/late_chip_test.cc licences/leaf_faults_test.cc limits_test.cc orders/logged_order_test.cc health/metrics_test.cc routes/openapi_test.cc
    orders/order_desk_test.cc orders/order_index_test.cc orders/order_life_test.cc orders/order_streams_test.cc orders/pending_test.cc orders/publisher_test.cc access/rate_limiter_test.cc retry_loop_test.cc
    storage/records_test.cc licences/renewal_desk_test.cc protocol/renewal_group_test.cc licences/request_book_faults_test.cc licences/request_book_test.cc
    routes/routes_test.cc server_test.cc client/several_authorities_test.cc storage/sqlite_upgrade_test.cc routes/views_test.cc routes/browser_front_test.cc
    storage/move_test.cc postgres/lease_test.cc postgres/log_files_test.cc postgres/replica_test.cc postgres/requests_test.cc postgres/schema_test.cc
    forecast/forecast_test.cc metering/collector_test.cc
  POSTGRES_TESTS */postgres LeafRows.* LeaseTest.* LogFiles.Every* LogFiles.ALog* LogFilesAgree.* MoveTest.* ReplicaTest.* Schema.*
    ProposalsInPostgres.* RecordsAgree.* SharedRequests.* SharedRequestsAgree.*
  TEST_DEPENDS daymark_governor_testing daymark::locate daymark::usage_billing OpenSSL::SSL
  DEPENDS daymark::base daymark::crypto daymark::cbor daymark::tlog daymark::order daymark::governor
    daymark::net daymark::store daymark::lanes
  PRIVATE_DEPENDS daymark::entitlement daymark::usage_billing nlohmann_json::nlohmann_json)
