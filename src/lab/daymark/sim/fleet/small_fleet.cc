#include "daymark/sim/fleet/small_fleet.h"

#include <cstdlib>
#include <thread>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"
#include "daymark/sim/fleet/fleet_parties.h"

namespace daymark::sim {

using order::OrderKind;

SmallFleet::SmallFleet(const FleetPlan& plan)
    : next_chip_(plan.seed * 1000),
      clock_(plan.clock ? plan.clock : std::make_shared<SteppedClock>(simulation_start)),
      random_(plan.seed) {}

SmallFleet::~SmallFleet() = default;

Outcome<std::unique_ptr<SmallFleet>> SmallFleet::open(const FleetPlan& plan) {
  std::unique_ptr<SmallFleet> out(new SmallFleet(plan));
  PartiesPlan parties;
  parties.charter_name = "A small fleet";
  parties.edition = plan.edition;
  parties.regulators = {"regulator-a", "regulator-b"};
  parties.spare_keys = true;
  parties.standby = plan.standby;
  parties.adjust = plan.adjust;
  DAYMARK_TRY(out->parties_, FleetParties::create(parties, *out->clock_, out->random_));
  for (const tlog::NoteSigner& log : out->parties_->logs())
    DAYMARK_CHECK(out->start_authority(log));
  std::vector<const authority::ChipServices*> members;
  for (const auto& authority : out->authorities_)
    members.push_back(&authority->agents_client());
  out->services_ = std::make_unique<authority::SeveralAuthorities>(std::move(members));
  if (plan.standby) out->authorities_[1]->follow(out->authorities_[0]->client());
  for (std::size_t i = 0; i < plan.chips; ++i)
    DAYMARK_CHECK(out->add_chip());
  // Wait until the first licence terms take effect.
  if (plan.chips > 0) out->wait(out->charter().bounds.notice + days(1));
  return out;
}

Outcome<void> SmallFleet::add_chip() {
  chips_.push_back(std::make_unique<FleetChip>(
      next_chip_++, crypto::ed25519_public(keys("maker").sign), *clock_));
  return enrol(*chips_.back());
}

std::vector<Byte> SmallFleet::purchase_of(const FleetChip& chip) const {
  const auto consent =
      order::make_consent({chip.key(), charter().hash, Digest{}}, keys("owner").sign);
  return order::write_transfer(
      {{chip.id(), 1, {}}, charter().fleet, parties_->encoded_charter(), consent});
}

Outcome<void> SmallFleet::take_in(SmallFleet& seller, const std::string& transfer) {
  authority::Handover handover{seller.parties_->encoded_charter(), {}};
  DAYMARK_TRY(handover.transfer, seller.authority().client().message(transfer));
  DAYMARK_CHECK(authority().client().take_in(handover));
  chips_.push_back(std::move(seller.chips_.front()));
  seller.chips_.erase(seller.chips_.begin());
  chips_.back()->end_agents();
  chips_.back()->add_agent(*services_);
  return {};
}

Outcome<std::vector<Byte>> SmallFleet::successor(
    const std::function<void(order::Charter&)>& change) const {
  order::Charter next = charter();
  ++next.revision;
  change(next);
  std::vector<Byte> out(order::charter_size_max);
  DAYMARK_TRY(const ByteView written, about(order::write_charter(next, out), "charter"));
  out.resize(written.size());
  return out;
}

Outcome<void> SmallFleet::follow(std::vector<Byte> charter) {
  return parties_->set_charter(std::move(charter));
}

const order::Charter& SmallFleet::charter() const {
  return parties_->charter();
}

const crypto::KeyPair& SmallFleet::keys(std::string_view party) const {
  return parties_->keys(party);
}

std::vector<FleetBeacon>& SmallFleet::beacons() {
  return parties_->beacons();
}

Outcome<void> SmallFleet::start_authority(const tlog::NoteSigner& log) {
  DAYMARK_TRY(auto started,
              FleetAuthority::start({clock_.get(), &random_, parties_->encoded_charter(), log,
                                     parties_->witness_client()}));
  authorities_.push_back(std::move(started));
  return {};
}

FleetAuthority& SmallFleet::authority() const {
  const auto alive =
      std::ranges::find_if(authorities_, [](const auto& authority) { return !authority->ended(); });
  return alive == authorities_.end() ? *authorities_.front() : **alive;
}

Outcome<void> SmallFleet::enrol(FleetChip& chip) {
  DAYMARK_CHECK(about(chip.restart(), "governor"));
  OrderSpec spec{.kind = OrderKind::enrol};
  DAYMARK_TRY(spec.content, parties_->enrolment_content(chip.client(), chip.key()));
  DAYMARK_TRY(order::OrderFile file, draft(spec));
  sign(file, {"owner", "authority"});
  DAYMARK_CHECK(submit(file));
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  DAYMARK_TRY(const governor::OrderParts parts, authority().client().message(to_hex(parsed.hash)));
  DAYMARK_TRY([[maybe_unused]] const auto receipt,
              chip.client().enrol(parts, parties_->encoded_charter()));
  chip.add_agent(*services_);
  return {};
}

/// Runs one cycle of every chip. Each chip is used by only one thread.
void SmallFleet::run_chips() {
  const auto run_from = [this](std::size_t first) {
    for (std::size_t i = first; i < chips_.size() && !stop.stop_requested(); i += threads) {
      chips_[i]->range(beacons());
      chips_[i]->run_agents();
    }
  };
  std::vector<std::jthread> others;
  for (std::size_t i = 1; i < threads; ++i)
    others.emplace_back(run_from, i);
  run_from(0);
}

void SmallFleet::wait(Millis span) {
  while (span.value > 0) {
    clock_->step(std::min(span, step));
    span = span - step;
    run_chips();
    if (stop.stop_requested()) return;
    if (each_step) each_step();
    for (const auto& authority : authorities_)
      authority->attend();
    if (!issuing || clock_->now() - issued_at_ < days(1)) continue;
    if (issue(terms)) issued_at_ = clock_->now();
  }
}

Outcome<std::vector<Byte>> SmallFleet::content_of(const OrderSpec& spec) const {
  if (!spec.content.empty()) return spec.content;
  if (spec.kind == OrderKind::policy) return order::write_policy({});
  order::ScopeContent scope;
  scope.reason = "export review";
  for (const std::size_t number : spec.chips)
    scope.targets.at(scope.target_count++).chip = chips_.at(number)->id();
  return order::write_scope(scope);
}

Outcome<order::OrderFile> SmallFleet::draft(const OrderSpec& spec) {
  DAYMARK_TRY(const std::vector<Byte> content, content_of(spec));
  const UnixMillis now = clock_->now() + spec.issued;
  order::DraftRequest request{.kind = spec.kind,
                              .times = {now, now + spec.expires, {}, {}},
                              .content = content,
                              .fleet_head = {}};
  if (spec.not_before.value != 0) request.times.not_before = now + spec.not_before;
  const bool ends = spec.kind == OrderKind::suspend ||
                    (spec.kind == OrderKind::policy && charter().edition >= order::Edition::second);
  if (ends) {
    request.times.until = now + std::max(charter().bounds.notice, spec.not_before) + spec.lasting;
  }
  return parties_->draft(request);
}

void SmallFleet::sign(order::OrderFile& file, std::initializer_list<std::string_view> names) const {
  for (const std::string_view name : names)
    (void)parties_->sign(file, name);
}

Outcome<std::string> SmallFleet::submit(const order::OrderFile& file) {
  return authority().client().submit(order::print_order_file(file));
}

Outcome<std::string> SmallFleet::order(const OrderSpec& spec,
                                       std::initializer_list<std::string_view> names) {
  DAYMARK_TRY(order::OrderFile file, draft(spec));
  sign(file, names);
  return submit(file);
}

Outcome<order::OrderFile> SmallFleet::draft_batch(const BatchSpec& spec) {
  const std::string fence = spec.fence.empty() ? "" : fmt::format(R"(,"fence":{})", spec.fence);
  DAYMARK_TRY(const authority::DraftedBatch drafted,
              authority().client().draft_batch(fmt::format(
                  R"({{"validity_s":{},"allowance_teraops":{},"cluster_max":{}{}}})",
                  spec.validity.value / 1000, spec.allowance_teraops, spec.cluster_max, fence)));
  return about(order::parse_order_file(drafted.order_file), "batch");
}

Outcome<std::string> SmallFleet::issue(const BatchSpec& spec) {
  DAYMARK_TRY(order::OrderFile file, draft_batch(spec));
  sign(file, {"authority"});
  return submit(file);
}

void SmallFleet::silence(std::string_view witness, bool silent) {
  parties_->witness(witness).silent = silent;
}

void SmallFleet::set_clock(std::string_view witness, Millis error) {
  parties_->witness(witness).clock.error = error;
}

}  // namespace daymark::sim
