daymark_library(agent
  SOURCES beacon_mesh.cc image_build.cc last_state.cc metering/usage_recorder.cc
    agent.cc agent_metrics.cc agent_state.cc applicant.cc attestation.cc beacon_finder.cc burst.cc burst_message.cc enrolment.cc fence_watch.cc firmware_process.cc governor_host.cc governor_process.cc metering/job_account.cc metering/live_meter.cc machine.cc metering/meter.cc
    metering/meter_core.cc metering/metering_state.cc
    offers.cc outbox.cc progress_summary.cc ranging_client.cc round.cc transport.cc words.cc
  TESTS agent_metrics_test.cc agent_orders_test.cc agent_renewal_test.cc agent_state_test.cc agent_test.cc applicant_test.cc attestation_test.cc beacon_finder_test.cc burst_message_test.cc burst_test.cc egress_test.cc fence_watch_test.cc governor_process_test.cc metering/live_meter_test.cc metering/meter_sources_test.cc metering/meter_test.cc
    beacon_mesh_test.cc image_build_test.cc offers_test.cc outbox_test.cc
    tpm_process_test.cc
    ranging_client_test.cc
  DEPENDS daymark::authority_client daymark::beacon daymark::device daymark::governor daymark::ranging daymark::usage daymark::net daymark::tpm
  PRIVATE_DEPENDS daymark::os fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark::authority daymark_governor_testing daymark_tpm_testing)
