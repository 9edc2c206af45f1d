if(DAYMARK_SANITIZE STREQUAL "thread")
  # These tests start no thread, and take minutes under ThreadSanitizer.
  list(APPEND DAYMARK_SKIPPED_TESTS BatchScale.* LeafFaults.* Profiles/ExplorationTest.*)
endif()
daymark_library(authority
  SOURCES batch_pruning.cc order_enrolments.cc ranging_receipts.cc records.cc routes_statements.cc signature_group.cc
    sync/client.cc sync/mailbox.cc sync/message.cc sync/news.cc sync/server.cc sync/statements.cc sync/writer.cc
    cosignature_rounds.cc public_answers.cc charter_renewal.cc expiries.cc peer_watch.cc silent_hosts.cc tls_key.cc
    admission.cc answers.cc appeal_desk.cc authority.cc backup.cc batch_desk.cc batch_terms.cc charter_chain.cc chip_desk.cc chip_index.cc client.cc door.cc due_orders.cc
    error_status.cc finding_desk.cc gate_opening.cc follower.cc grant_folder.cc grant_store.cc grants.cc helper.cc issue_desk.cc admissions.cc leaf_archive.cc leaf_desk.cc leaf_folder.cc leaf_list.cc leaf_nodes.cc logged_order.cc metrics.cc order_check.cc order_desk.cc order_index.cc order_life.cc order_streams.cc publisher.cc
    rate_limiter.cc renewal_desk.cc renewal_group.cc request_book.cc retry_loop.cc routes.cc routes_findings.cc routes_joining.cc server.cc several_authorities.cc sqlite_records.cc sqlite_upgrade.cc views.cc
    fence_terms.cc geofences.cc held_fences.cc routes_geofences.cc
    licence_limits.cc problem_finder.cc problems.cc
    key_login.cc key_login_token.cc proposal.cc proposal_store.cc routes_proposals.cc
    carried_restrictions.cc denial_index.cc order_history.cc order_restrictions.cc standing_restrictions.cc
    chip_directory.cc denial_cases.cc retirements.cc routes_chips.cc
    browser_front.cc paging.cc routes_grants.cc routes_survey.cc
    chores.cc folder_service.cc move.cc move_copy.cc move_folder.cc peer_heads.cc record_queries.cc residence.cc routes_status.cc service.cc
    postgres/forward.cc postgres/grants.cc postgres/leader.cc postgres/leaf_pages.cc postgres/lease.cc postgres/leaves.cc postgres/log_files.cc
    postgres/move_end.cc postgres/partial_tiles.cc postgres/records.cc postgres/replica.cc postgres/requests.cc postgres/schema.cc postgres/session.cc postgres/state.cc
    forecast/batch_summary.cc forecast/forecast.cc forecast/order_events.cc forecast/recent_batches.cc
    forecast/log_entries.cc forecast/references.cc forecast/routes.cc
    metering/collector.cc metering/history.cc metering/hours.cc metering/members.cc metering/routes.cc metering/summaries.cc metering/tally.cc routes_usage.cc
    gate_status.cc
  TESTS sync/mailbox_test.cc sync/sync_test.cc key_login_test.cc proposal_store_test.cc proposal_test.cc
    expiries_test.cc peer_watch_test.cc tls_key_test.cc cosignature_rounds_test.cc licence_limits_test.cc problems_test.cc
    answers_test.cc appeal_desk_test.cc batch_desk_test.cc batch_leaves_test.cc
    batch_scale_test.cc batch_terms_test.cc charter_chain_test.cc chip_desk_test.cc chip_index_test.cc client_test.cc
    door_test.cc exploration_test.cc fence_terms_test.cc finding_desk_test.cc first_edition_test.cc follower_test.cc grant_folder_test.cc grant_store_test.cc grants_test.cc issue_desk_test.cc admissions_test.cc leaf_archive_test.cc leaf_desk_test.cc late_chip_test.cc leaf_faults_test.cc limits_test.cc logged_order_test.cc metrics_test.cc openapi_test.cc
    order_desk_test.cc order_index_test.cc order_life_test.cc order_streams_test.cc pending_test.cc publisher_test.cc rate_limiter_test.cc retry_loop_test.cc
    records_test.cc renewal_desk_test.cc renewal_group_test.cc request_book_faults_test.cc request_book_test.cc
    routes_test.cc server_test.cc several_authorities_test.cc sqlite_upgrade_test.cc views_test.cc browser_front_test.cc
    move_test.cc postgres/lease_test.cc postgres/log_files_test.cc postgres/replica_test.cc postgres/requests_test.cc postgres/schema_test.cc
    forecast/forecast_test.cc metering/collector_test.cc
  POSTGRES_TESTS */postgres LeafRows.* LeaseTest.* LogFiles.Every* LogFiles.ALog* LogFilesAgree.* MoveTest.* ReplicaTest.* Schema.*
    ProposalsInPostgres.* RecordsAgree.* SharedRequests.* SharedRequestsAgree.*
  TEST_DEPENDS daymark_governor_testing daymark::locate daymark::usage_billing OpenSSL::SSL
  DEPENDS daymark::base daymark::crypto daymark::cbor daymark::tlog daymark::order daymark::governor
    daymark::net daymark::store daymark::lanes
  PRIVATE_DEPENDS daymark::entitlement daymark::usage_billing nlohmann_json::nlohmann_json)
