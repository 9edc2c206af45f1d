#include "daymark/agent/round.h"

#include <utility>

#include "daymark/agent/agent_metrics.h"
#include "daymark/agent/beacon_finder.h"
#include "daymark/authority/client/sync_client.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/encode.h"

namespace daymark::agent {

void Teller::tell(const Outcome<void>& done) {
  const std::string line = done ? "" : describe(done.error());
  if (std::exchange(told_, line) != line && !line.empty()) write_log(LogLevel::warning, who_, line);
}

Outcome<void> BeaconSearch::look(Agent& agent) {
  constexpr Millis look_again = minutes(5);
  const Digest& held = agent.state().status.status.charter;
  if (held == Digest{}) return {};
  if (held == charter_ && clock_.tick() - looked_ < look_again) return {};
  return update(agent, std::nullopt);
}

Outcome<void> BeaconSearch::look_in(const std::vector<Byte>& announced, Agent& agent) {
  const Digest& held = agent.state().status.status.charter;
  // Which announcement counts also depends on the time.
  const bool is_same =
      held == charter_ && announced == announced_ && clock_.tick() - looked_ < minutes(5);
  if (held == Digest{} || is_same) return {};
  announced_ = announced;
  return update(agent, announced);
}

Outcome<void> BeaconSearch::update(Agent& agent, std::optional<ByteView> announced) {
  DAYMARK_TRY(const std::vector<Byte> encoded, chip_.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  const governor::ClockReading& clock = agent.state().status.status.clock;
  const UnixMillis now = clock.fresh ? clock.latest : agent.state().time;
  if (saved_.empty() && !file_.empty()) {
    saved_ = read_file(file_).value_or(std::vector<Byte>());
    take(saved_, charter, now);
  }
  if (announced) take(*announced, charter, now);
  Outcome<void> asked = announced ? Outcome<void>{} : ask(authority_, charter, now);
  if (standby_ != nullptr && ask(*standby_, charter, now)) asked = {};
  std::vector<authority::Helper> helpers;
  helpers.reserve(beacons_.size());
  for (const auto& [key, beacon] : beacons_)
    helpers.push_back(beacon.helper);
  agent.set_beacons(routes_to(charter, helpers));
  DAYMARK_CHECK(asked);
  charter_ = agent.state().status.status.charter;
  looked_ = clock_.tick();
  return save();
}

Outcome<void> BeaconSearch::ask(const authority::AuthorityClient& authority,
                                const order::Charter& charter, UnixMillis now) {
  DAYMARK_TRY(const std::string list, authority.get("/helpers"));
  take(bytes_of(list), charter, now);
  return {};
}

/// Keeps the newest announcement of each beacon. A limited number of beacons that only the next
/// charter names are kept too, because the amendment may take effect during an outage.
void BeaconSearch::take(ByteView list, const order::Charter& charter, UnixMillis now) {
  constexpr std::size_t beacons_kept = 64;
  for (authority::SignedHelper& word : authority::open_helpers(list)) {
    const crypto::PublicKey key = word.helper.key;
    if (word.helper.kind != authority::HelperKind::beacon) continue;
    const auto known = beacons_.find(key);
    const bool is_kept = known != beacons_.end()
                             ? authority::supersedes(word.helper, known->second.helper, now)
                             : beacons_.size() < beacons_kept || is_named_by(charter, word.helper);
    if (is_kept) beacons_[key] = std::move(word);
  }
}

Outcome<void> BeaconSearch::save() {
  std::vector<Byte> list = cbor::encode([&](cbor::Writer& out) {
    out.open_array(beacons_.size());
    for (const auto& [key, beacon] : beacons_)
      out.put_bytes(beacon.message);
  });
  if (file_.empty() || list == saved_) return {};
  DAYMARK_CHECK(write_file(file_, list));
  saved_ = std::move(list);
  return {};
}

Round::Round(Agent& agent, governor::Client& chip, const authority::AuthorityClient& authority,
             RoundOptions options)
    : agent_(agent),
      options_(std::move(options)),
      applicant_(chip, authority, options_.label, options_.enrolment),
      asks_(!options_.label.model.empty()),
      beacons_(authority, chip, options_.beacons_file, options_.standby),
      waiting_(options_.who),
      working_(options_.who),
      searching_(options_.who) {}

void Round::run(const std::stop_token& stop) {
  relay(stop);
  report();
}

void Round::relay(const std::stop_token& stop) {
  apply();
  waiting_.tell(applied_);
  cycled_ = agent_.cycle(stop);
  if (agent_.state().status.status.standing == governor::Standing::unprovisioned)
    agent_.step("enrolment", applied_);
}

void Round::report() {
  working_.tell(cycled_ ? write_down() : cycled_);
  if (!options_.finds_beacons) return;
  const auto announced = options_.sync == nullptr ? std::nullopt : options_.sync->helpers();
  searching_.tell(announced ? beacons_.look_in(*announced, agent_) : beacons_.look(agent_));
}

/// Whether asking again would be in vain, because the sync has no news or is backing off.
bool Round::awaits_enrolment() {
  const AgentState& state = agent_.state();
  if (options_.sync == nullptr || state.cycle == 0) return false;
  if (state.status.status.standing != governor::Standing::unprovisioned) return false;
  const auto awaited = options_.sync->awaited_enrolment(state.chip);
  if (!awaited) {
    applied_ = std::unexpected(awaited.error());
    applied_at_.reset();
    return true;
  }
  if (!applied_at_ || !awaited->has_value()) return false;
  if (awaited_ == authority::sync::Tag{}) awaited_ = **awaited;
  // The authority drops a request that is not repeated.
  return awaited_ == **awaited &&
         !has_elapsed(minutes(10), *applied_at_, options_.enrolment.clock->now());
}

/// Requests the enrolment every few seconds, until the GPU is enrolled.
void Round::apply() {
  constexpr Millis look_again = seconds(3);
  if (!asks_ || awaits_enrolment() || clock_.tick() < ask_again_) return;
  ask_again_ = clock_.tick() + look_again;
  const EnrolmentPolicy& policy = options_.enrolment;
  const bool sends = policy.clock != nullptr && (!policy.may_ask || policy.may_ask());
  const Outcome<bool> enrolled = applicant_.step();
  applied_ = enrolled ? Outcome<void>{} : std::unexpected(enrolled.error());
  asks_ = !enrolled.value_or(false);
  applied_at_ = sends && enrolled ? std::optional(policy.clock->now()) : std::nullopt;
  awaited_ = {};
}

/// On a full disk, the files go out of date but the agent keeps running.
Outcome<void> Round::write_down() const {
  if (!options_.state_file.empty())
    DAYMARK_CHECK(write_text(options_.state_file, agent_state_json(agent_.state())));
  if (options_.metrics_file.empty()) return {};
  return write_text(options_.metrics_file, agent_metrics(agent_.state()));
}

}  // namespace daymark::agent
