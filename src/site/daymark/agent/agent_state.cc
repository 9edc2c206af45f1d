
#include "daymark/agent/agent.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/agent/words.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::agent {

namespace {

using Json = nlohmann::ordered_json;

Json clock_json(const governor::ClockReading& clock) {
  return {{"fresh", clock.fresh},
          {"earliest", time_or_null(clock.earliest)},
          {"latest", time_or_null(clock.latest)}};
}

Json licence_json(const governor::HeldLicence& licence) {
  if (licence.id == 0) return nullptr;
  return {{"id", licence.id},
          {"not_before", time_or_null(licence.not_before)},
          {"not_after", time_or_null(licence.not_after)},
          {"allowance_teraops", std::to_string(licence.allowance.value)},
          {"used_teraops", std::to_string(licence.used.value)},
          {"cluster_max", licence.cluster_max},
          {"fenced", licence.fenced}};
}

Json announced_json(const governor::Status& status) {
  Json out = Json::array();
  for (std::size_t i = 0; i < status.pending_count; ++i) {
    const governor::Announced& order = status.pending[i];
    const bool is_denial = order.kind == order::OrderKind::license;
    out.push_back({{"kind", is_denial ? "denial" : order::name_of(order.kind)},
                   {"order", to_hex(order.order)},
                   {"binds_at", time_or_null(order.binds_at)},
                   {"until", time_or_null(order.until)}});
  }
  return out;
}

Json refusals_json(const governor::Status& status) {
  Json out = Json::array();
  for (std::size_t i = 0; i < status.refusal_count; ++i) {
    const governor::Refusal& refusal = status.refusals[i];
    out.push_back({{"name", entry_of(refusal.code).name},
                   {"op", refusal.op},
                   {"when", time_or_null(refusal.when)}});
  }
  return out;
}

Json failure_json(const char* key, std::string_view value, const Failure& failure) {
  return {{key, value},
          {"name", entry_of(failure.error.code).name},
          {"text", describe(failure)},
          {"subject", failure.subject},
          {"detail", failure.detail}};
}

Json not_metered_json(const Outcome<void>& metering) {
  if (metering) return nullptr;
  return failure_json("reason", metering_state_name(metering), metering.error());
}

Json problems_json(const std::vector<Problem>& problems) {
  Json out = Json::array();
  for (const Problem& problem : problems)
    out.push_back(failure_json("step", problem.step, problem.failure));
  return out;
}

}  // namespace

std::string agent_state_json(const AgentState& state) {
  const governor::Status& status = state.status.status;
  const Json out{
      {"cycle", state.cycle},
      {"time", to_rfc3339(state.time)},
      {"chip", to_hex(state.chip.view())},
      {"state", name_of(status.standing)},
      {"absent", state.absent},
      {"not_metered", not_metered_json(state.metering)},
      {"reason", status.reason == Errc{} ? Json(nullptr) : Json(entry_of(status.reason).name)},
      {"next", name_of(status.next)},
      {"next_at", time_or_null(status.next_at)},
      {"next_in_ms", status.next_in.value},
      {"clock", clock_json(status.clock)},
      {"fleet_seq", status.fleet_head.seq},
      {"own_seq", status.own_head.seq},
      {"licence", licence_json(status.current)},
      {"queued", licence_json(status.queued)},
      {"licence_validity_s", state.licence_validity.value / 1000},
      {"denial", state.denial},
      {"appeal_until", time_or_null(state.appeal_until)},
      {"finding", state.finding == Digest{} ? Json(nullptr) : Json(to_hex(state.finding))},
      {"suspended_until", time_or_null(status.suspended_until)},
      {"grace_left_ms", status.grace_left.value},
      {"fence", name_of(status.fence)},
      {"announced", announced_json(status)},
      {"refusal_total", status.refusal_total},
      {"refusals", refusals_json(status)},
      {"counter", status.counter},
      {"orders_applied", state.orders_applied},
      {"licences_accepted", state.licences_accepted},
      {"consistent", state.consistent},
      {"problems", problems_json(state.problems)}};
  // A problem's text can quote a server's response, which need not be UTF-8.
  return print_json(out, 2) + "\n";
}

}  // namespace daymark::agent
