if(DAYMARK_SANITIZE STREQUAL "thread")
  # These tests start no thread, and take minutes under ThreadSanitizer.
  list(APPEND DAYMARK_SKIPPED_TESTS BatchScale.* LeafFaults.* Profiles/ExplorationTest.*)
endif()
daymark_library(authority
  SOURCES
    authority.cc chores.cc follower.cc retry_loop.cc server.cc service.cc
    access/door.cc access/grant_folder.cc access/grant_store.cc access/key_login.cc access/rate_limiter.cc
    forecast/batch_summary.cc forecast/forecast.cc forecast/log_entries.cc forecast/order_events.cc forecast/routes.cc
    gpus/admissions.cc gpus/chip_desk.cc gpus/chip_directory.cc gpus/chip_index.cc gpus/ranging_receipts.cc
      gpus/retirements.cc
    health/expiries.cc health/metrics.cc health/peer_watch.cc health/problem_finder.cc
    licences/batch_desk.cc licences/batch_pruning.cc licences/geofences.cc licences/issue_desk.cc
      licences/leaf_archive.cc licences/leaf_desk.cc licences/leaf_folder.cc licences/leaf_nodes.cc
      licences/licence_limits.cc licences/renewal_desk.cc licences/request_book.cc
    metering/collector.cc metering/routes.cc metering/summaries.cc metering/tally.cc
    orders/appeal_desk.cc orders/carried_restrictions.cc orders/charter_chain.cc orders/charter_renewal.cc
      orders/cosignature_rounds.cc orders/denial_cases.cc orders/due_orders.cc orders/finding_desk.cc
      orders/logged_order.cc orders/order_check.cc orders/order_desk.cc orders/order_enrolments.cc orders/order_index.cc
      orders/order_life.cc orders/order_restrictions.cc orders/order_streams.cc orders/proposal_store.cc
      orders/publisher.cc orders/standing_restrictions.cc
    postgres/forward.cc postgres/grants.cc postgres/lease.cc postgres/leaves.cc postgres/log_files.cc
      postgres/move_end.cc postgres/records.cc postgres/replica.cc postgres/requests.cc postgres/schema.cc
      postgres/session.cc postgres/state.cc
    routes/browser_front.cc routes/routes.cc routes/routes_chips.cc routes/routes_findings.cc routes/routes_geofences.cc
      routes/routes_grants.cc routes/routes_internal.cc routes/routes_joining.cc routes/routes_proposals.cc
      routes/routes_statements.cc routes/routes_status.cc routes/routes_survey.cc routes/views.cc
    storage/backup.cc storage/move.cc storage/move_folder.cc storage/record_queries.cc storage/records.cc
      storage/residence.cc storage/sqlite_records.cc
    sync/news.cc sync/server.cc sync/statements.cc
  TESTS
    exploration_test.cc follower_test.cc limits_test.cc retry_loop_test.cc server_test.cc
    access/door_test.cc access/grant_folder_test.cc access/grant_store_test.cc access/key_login_test.cc
      access/rate_limiter_test.cc
    client/amendment_test.cc client/batch_review_test.cc client/chip_lookup_test.cc client/client_test.cc
      client/denial_test.cc client/drafting_test.cc client/geofence_test.cc client/inbox_test.cc
      client/join_requests_test.cc client/mailbox_test.cc client/records_test.cc client/retirement_test.cc
    forecast/forecast_test.cc
    gpus/admissions_test.cc gpus/chip_desk_test.cc gpus/chip_index_test.cc
    health/expiries_test.cc health/metrics_test.cc health/peer_watch_test.cc health/problems_test.cc
    licences/batch_desk_test.cc licences/batch_leaves_test.cc licences/batch_scale_test.cc licences/issue_desk_test.cc
      licences/late_chip_test.cc licences/leaf_archive_test.cc licences/leaf_desk_test.cc licences/leaf_faults_test.cc
      licences/licence_limits_test.cc licences/renewal_desk_test.cc licences/request_book_faults_test.cc
      licences/request_book_test.cc
    metering/collector_test.cc
    orders/appeal_desk_test.cc orders/charter_chain_test.cc orders/cosignature_rounds_test.cc
      orders/finding_desk_test.cc orders/first_edition_test.cc orders/logged_order_test.cc orders/order_desk_test.cc
      orders/order_index_test.cc orders/order_life_test.cc orders/order_streams_test.cc orders/pending_test.cc
      orders/proposal_store_test.cc orders/publisher_test.cc
    postgres/lease_test.cc postgres/log_files_test.cc postgres/replica_test.cc postgres/requests_test.cc
      postgres/schema_test.cc
    routes/browser_front_test.cc routes/openapi_test.cc routes/routes_test.cc routes/views_test.cc
    storage/move_test.cc storage/records_test.cc storage/sqlite_upgrade_test.cc
    sync/sync_test.cc
  POSTGRES_TESTS */postgres LeafRows.* LeaseTest.* LogFiles.Every* LogFiles.ALog* LogFilesAgree.* MoveTest.* ReplicaTest.* Schema.*
    ProposalsInPostgres.* RecordsAgree.* SharedRequests.* SharedRequestsAgree.*
  TEST_DEPENDS daymark_governor_testing OpenSSL::SSL
  # The released target daymark::authority included the client, so the dependency on it is public.
  DEPENDS daymark::authority_protocol daymark::authority_client daymark::store daymark::lanes
  PRIVATE_DEPENDS daymark::entitlement nlohmann_json::nlohmann_json)
