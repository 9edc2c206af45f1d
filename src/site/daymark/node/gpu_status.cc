#include "daymark/node/gpu_status.h"

#include <algorithm>

#include "daymark/agent/metering/metering_state.h"
#include "daymark/agent/words.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/errors.h"

namespace daymark::node {

namespace {

/// An agent of another version may report an error that we don't know. Its text is then kept.
agent::Problem reported_problem(const nlohmann::json& item) {
  const auto table = error_table();
  const auto known = std::ranges::find(table, text_field(item, "name"), &ErrorEntry::name);
  Failure failure(errc::json_malformed, {}, text_field(item, "text"));
  if (known != table.end())
    failure = Failure(known->code, text_field(item, "subject"), text_field(item, "detail"));
  return {text_field(item, "step"), std::move(failure)};
}

}  // namespace

Outcome<agent::AgentState> query_gpu(governor::Client& governor) {
  agent::AgentState out;
  DAYMARK_TRY(const governor::Identity identity, governor.identify());
  out.chip = crypto::chip_id(identity.chip);
  DAYMARK_TRY(out.status, governor.status());
  out.time = out.status.status.clock.latest;
  if (out.status.status.denied != 0) out.denial = out.status.status.denial_reason;
  return out;
}

void add_agent_report(const std::string& state_file, agent::AgentState& state) {
  constexpr std::size_t size_max = std::size_t{1} << 20U;
  auto parsed = parse_json(read_text(state_file, size_max).value_or(""));
  if (!parsed || text_field(*parsed, "chip") != to_hex(state.chip.view())) return;
  nlohmann::json& report = *parsed;
  state.cycle = number_field(report, "cycle").value_or(0);
  if (state.time.value == 0) state.time = time_field(report, "time").value_or(UnixMillis{});
  state.orders_applied = number_field(report, "orders_applied").value_or(0);
  state.licences_accepted = number_field(report, "licences_accepted").value_or(0);
  state.licence_validity =
      seconds(static_cast<std::uint32_t>(number_field(report, "licence_validity_s").value_or(0)));
  state.absent = report["absent"] == true;
  if (report["not_metered"].is_object())
    state.metering = std::unexpected(reported_problem(report["not_metered"]).failure);
  state.consistent = report["consistent"] != false;
  if (report["problems"].is_array()) {
    for (const nlohmann::json& item : report["problems"])
      state.problems.push_back(reported_problem(item));
  }
  if (state.denial.empty() || text_field(report, "denial") != state.denial) return;
  state.appeal_until = time_field(report, "appeal_until").value_or(UnixMillis{});
  state.finding = from_hex_fixed<32>(text_field(report, "finding")).value_or(Digest{});
}

std::vector<UpcomingEvent> upcoming_events(const governor::Status& status) {
  using enum governor::NextEvent;
  std::vector<UpcomingEvent> out;
  // Without signed time, the governor can't say how long it is until a date.
  const UnixMillis now = status.clock.earliest;
  if (now.value > 0) {
    for (const governor::Announced& order : std::span(status.pending).first(status.pending_count))
      out.push_back({restriction_binds, order.binds_at, order.binds_at - now, order.kind});
    const UnixMillis stricter = status.queued.not_before;
    if (status.queued.id != 0) out.push_back({restriction_binds, stricter, stricter - now, {}});
  }
  const bool is_licensed = status.standing == governor::Standing::licensed;
  if (is_licensed && status.current.id != 0 && status.next != licence_ends) {
    const UnixMillis end = status.current.not_after;
    out.push_back({licence_ends, end, end - status.clock.latest, {}});
  }
  const bool is_routine = status.next == time_ages && status.next_in >= days(1);
  if (status.next == sunset && !status.clock.fresh) {
    out.push_back({time_ages, {}, {}, {}});
  } else if (status.next != none && status.next != restriction_binds && !is_routine) {
    out.push_back({status.next, status.next_at, status.next_in, {}});
  }
  std::ranges::stable_sort(out, {}, &UpcomingEvent::left);
  return out;
}

Outcome<OrderSummary> summarise_order(const governor::OrderParts& parts, const Digest& hash,
                                      ByteView charter) {
  DAYMARK_TRY(const order::SignedOrder parsed,
              about(order::parse_signed_order(parts.envelope), "order"));
  if (parsed.order.hash != hash ||
      order::commit(parts.salt, parts.content) != parsed.order.commitment) {
    return refuse(errc::order_commitment, to_hex(hash));
  }
  DAYMARK_TRY(const order::Charter pinned, about(order::parse_charter(charter), "charter"));
  OrderSummary out{parsed.order.kind, {}, {}};
  for (const cbor::SignerEntry& signer : parsed.envelope.signer_list()) {
    const auto party = pinned.party_of(signer.key);
    out.signers.push_back(party ? std::string(pinned.parties[*party].name)
                                : to_hex(signer.key.view()));
  }
  if (const auto scope = order::parse_scope(parts.content)) out.reason = scope->reason;
  return out;
}

bool passes_health_check(const agent::AgentState& state) {
  return state.absent || (agent::may_work(state.status.status.standing) &&
                          !agent::is_metering_fault(state.metering));
}

std::vector<Digest> restricting_orders(const governor::Status& status) {
  std::vector<Digest> out;
  if (status.suspending != Digest{}) out.push_back(status.suspending);
  for (std::size_t i = 0; i < status.pending_count; ++i)
    if (status.pending[i].kind != order::OrderKind::license) out.push_back(status.pending[i].order);
  return out;
}

}  // namespace daymark::node
