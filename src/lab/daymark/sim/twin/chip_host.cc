#include "daymark/sim/twin/chip_host.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"
#include "daymark/sim/fleet/fleet_parties.h"
#include "daymark/sim/fleet/ranging_session.h"

namespace daymark::twin {

namespace {

constexpr ledger::Peak peak{TeraOps{1000}};
constexpr std::uint64_t chip_stream = 0x63686970;  // "chip"
constexpr std::int64_t watts = 700;

governor::PermitRequest job_for(Millis duration) {
  governor::PermitRequest out;
  out.job.bytes.front() = 1;
  out.program_name = "trainer";
  out.duration = duration;
  return out;
}

}  // namespace

ChipHost::ChipHost(SiteContext& context, std::uint64_t number)
    : context_(context),
      number_(number),
      rng_(context.plan.seed, chip_stream + number),
      random_(rng_.seed()),
      platform_{{random_.draw<32>()},
                crypto::ed25519_public(context.office.parties().keys("maker").sign),
                {},
                Level::host_signed,
                peak},
      id_(crypto::chip_id(crypto::ed25519_public(platform_.chip))),
      client_([this](ByteView request) { return exchange(request); }),
      tick_from_(context.clock.now()),
      tick_there_{1000},
      recorded_until_(context.clock.now()) {}

Outcome<void> ChipHost::begin_enrolment() {
  DAYMARK_CHECK(about(restore_power(), "governor"));
  const crypto::PublicKey key = crypto::ed25519_public(platform_.chip);
  DAYMARK_TRY(const std::vector<Byte> content,
              context_.office.parties().enrolment_content(client_, key));
  DAYMARK_TRY(enrolment_, context_.office.submit_enrolment(content));
  return {};
}

Outcome<void> ChipHost::end_enrolment() {
  DAYMARK_TRY(const governor::OrderParts order, context_.office.order(enrolment_));
  DAYMARK_CHECK(client_.enrol(order, context_.office.parties().encoded_charter()));
  return {};
}

TickMillis ChipHost::tick_at(UnixMillis time) const {
  const auto passed = static_cast<double>((std::max(time, asked_until_) - tick_from_).value);
  return tick_there_ + Millis{static_cast<std::int64_t>(passed * speed_)};
}

void ChipHost::slow_tick(double speed) {
  tick_there_ = tick_at(now());
  tick_from_ = now();
  speed_ = speed;
}

Outcome<std::vector<Byte>> ChipHost::exchange(ByteView request) {
  if (!governor_) return refuse(errc::net_timeout, "governor");
  ++context_.traffic.messages;
  std::array<Byte, governor::response_size_max> space;  // NOLINT(*-member-init): only written
  DAYMARK_TRY(const ByteView answer,
              about(governor_->handle(tick_at(now()), request, space), "governor"));
  return std::vector<Byte>(answer.begin(), answer.end());
}

bool ChipHost::is_due() const {
  if (!governor_) return false;
  const bool leaf_waits = asked_at_.value != 0 && context_.office.issued_at() >= asked_at_;
  return leaf_waits || is_round() || !works() || orders_seen_ != context_.office.orders_made();
}

void ChipHost::carry_all() {
  const bool round = is_round();
  if (round || !knows_time_) range();
  if (orders_seen_ != context_.office.orders_made()) fetch_orders();
  if (asked_at_.value != 0) fetch_leaf();
  if (round) {
    record_use(1);
    ask_for_renewal();
  }
  work();
}

void ChipHost::range_late(Millis held_back) {
  if (!online_ || !governor_) return;
  unsigned far_off = 0;
  for (std::size_t beacon = 0; beacon < beacon_count; ++beacon) {
    if (context_.office.outages().beacons.at(beacon)) continue;
    if (!range_with(beacon, held_back)) continue;
    const std::int64_t micros = round_trip().value / 1000;
    far_off += micros > std::int64_t{fence_limit_us(context_.plan)} ? 1U : 0U;
  }
  // One beacon may be wrong, so it takes two to report a chip.
  if (far_off > 1) notice(Sign::outside);
}

Outcome<void> ChipHost::range_with(std::size_t beacon, Millis held_back) {
  const auto number = static_cast<std::uint8_t>(beacon);
  const sim::FleetBeacon& peer = context_.office.parties().beacons().at(beacon);
  DAYMARK_TRY(const std::vector<Byte> message,
              sim::run_ranging_session(client_, peer, {number, round_trip(), now()}, random_));
  ++context_.traffic.sessions;
  asked_until_ = std::max(asked_until_, now() + std::min(held_back, step()));
  DAYMARK_TRY(const governor::ClockReading reading, client_.accept_receipt(number, message));
  knows_time_ = reading.fresh;
  return {};
}

std::vector<governor::OrderParts> ChipHost::new_orders() {
  if (!online_) return {};
  auto orders = context_.office.orders_for(id_);
  return orders ? *std::move(orders) : std::vector<governor::OrderParts>{};
}

void ChipHost::fetch_orders() {
  if (!online_ || context_.office.outages().authority) return;
  for (const governor::OrderParts& order : new_orders())
    (void)client_.apply(order);  // orders that were already applied have no effect
  orders_seen_ = context_.office.orders_made();
}

std::optional<governor::LeafParts> ChipHost::newest_leaf() {
  if (!online_) return std::nullopt;
  auto leaf = context_.office.newest_leaf(id_);
  return leaf ? *std::move(leaf) : std::nullopt;
}

void ChipHost::fetch_leaf() {
  const auto leaf = newest_leaf();
  if (!leaf) return;
  ++context_.traffic.handed;
  // The chip rejects a leaf that answers an earlier request. The next batch answers the current
  // one.
  if (!client_.accept_leaf(*leaf)) return;
  asked_at_ = {};
  licence_came_ = true;
}

void ChipHost::ask_for_renewal() {
  if (!online_) return;
  const auto request = client_.request_renewal();
  if (!request || !send_request(*request)) return;
  asked_at_ = now();
  while (is_round())
    next_round_ = next_round_ + context_.plan.timing.renewal;
}

Outcome<Digest> ChipHost::send_request(ByteView signed_request) {
  if (!online_) return refuse(errc::net_timeout, "authority");
  Outcome<Digest> taken = context_.office.take_request(signed_request);
  if (taken) check_request(signed_request);
  if (!taken && taken.error().error.code == errc::authority_document_old) notice(Sign::old_request);
  return taken;
}

/// The authority checks whether the chip has applied the orders from a renewal interval ago.
void ChipHost::check_request(ByteView signed_request) {
  truth_.requested = now();
  const Millis carried = context_.plan.timing.renewal + step() + step();
  if (context_.office.ordered_at().value == 0) return;
  if (now() - context_.office.ordered_at() < carried) return;
  const auto message = cbor::parse_sign1(signed_request);
  if (!message) return;
  const auto request = order::parse_request(message->payload);
  if (request && !order::reaches(request->issued, context_.office.issue_times(id_))) {
    notice(Sign::orders_behind);
  }
}

void ChipHost::record_use(double told) {
  if (!governor_ || now() <= recorded_until_) return;
  const auto millis = static_cast<std::int64_t>(static_cast<double>(worked_since_.value) * told);
  governor::UsageRequest usage;
  usage.start = recorded_until_;
  usage.end = now();
  usage.use.chip_millis.value = static_cast<std::uint64_t>(millis);
  usage.use.ops_high = ledger::most_operations(peak, usage.use.chip_millis);
  usage.use.joules.value = static_cast<std::uint64_t>(millis * watts / 1000);
  usage.level = Level::host_signed;
  usage.job.bytes.front() = 1;
  auto counted = client_.record_usage(usage);
  if (!counted) return;
  records_.push_back(std::move(counted->record));
  truth_.recorded = truth_.recorded + Millis{millis};
  truth_.unrecorded = truth_.unrecorded + worked_since_ - Millis{millis};
  worked_since_ = {};
  recorded_until_ = now();
}

/// A permit can expire before the next step, for example in the grace period. The job then requests
/// another.
void ChipHost::work() {
  const UnixMillis next = now() + step();
  const bool renewed = std::exchange(licence_came_, false);
  if (!governor_ || (!renewed && permit_until_ >= next)) return;
  UnixMillis at = renewed ? now() : std::max(permit_until_, now());
  while (at < next) {
    const auto until = ask_permit(at);
    if (!until || *until <= at) break;
    permit_until_ = at = *until;
  }
}

std::optional<UnixMillis> ChipHost::ask_permit(UnixMillis at) {
  asked_until_ = std::max(asked_until_, at);
  const auto permit = client_.permit(job_for(context_.plan.timing.renewal + step() + step()));
  lapsed_ = !permit && governor_->judgement().standing == governor::Standing::lapsed;
  if (!permit) return std::nullopt;
  const double lasts = static_cast<double>(permit->content.life.value) / speed_;
  return at + Millis{static_cast<std::int64_t>(lasts)};
}

void ChipHost::mark_wrong() {
  if (truth_.wrong_from.value == 0) truth_.wrong_from = now();
}

void ChipHost::cut_power() {
  governor_.reset();
  permit_until_ = std::min(permit_until_, now());
  knows_time_ = false;
}

Result<void> ChipHost::restore_power() {
  governor_.emplace(platform_, storage_, random_);
  const Result<void> started = governor_->start(tick_at(now()));
  if (!started) governor_.reset();
  return started;
}

Result<void> ChipHost::put_back(const StorageCopy& copy, bool counter_too) {
  cut_power();
  storage_.replace(copy, counter_too);
  return restore_power();
}

Host* ChipHost::neighbour(std::uint32_t number) {
  return number < context_.chips.size() ? context_.chips[number].get() : nullptr;
}

void ChipHost::account() {
  const Millis covered = std::clamp(permit_until_ - now(), Millis{}, step());
  worked_since_ = worked_since_ + covered;
  truth_.worked = truth_.worked + covered;
  const bool wrong = truth_.wrong_from.value != 0 && now() >= truth_.wrong_from;
  if (wrong) truth_.worked_wrong = truth_.worked_wrong + covered;
  if (!governor_) truth_.without_power = truth_.without_power + step();
}

void ChipHost::notice(Sign sign) {
  UnixMillis& first = truth_.noticed.at(static_cast<std::size_t>(sign));
  if (first.value == 0) first = now();
}

void ChipHost::forget_truth() {
  const UnixMillis requested = truth_.requested;
  truth_ = {};
  truth_.requested = requested;
}

}  // namespace daymark::twin
