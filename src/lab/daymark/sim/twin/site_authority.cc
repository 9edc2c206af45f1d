#include "daymark/sim/twin/site_authority.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/net/errors.h"
#include "daymark/order/content_writer.h"
#include "daymark/sim/fleet/direct_authority.h"
#include "daymark/sim/twin/memory_disk.h"

namespace daymark::twin {

namespace {

using order::OrderKind;

static_assert(witness_count == sim::witness_names.size());

/// Licence terms with the plan's timing and a larger allowance than a chip can use.
std::string terms_of(const TwinPlan& plan) {
  const std::int64_t validity = plan.timing.validity.value / 1000;
  std::string clauses;
  for (std::size_t i = 0; i < beacon_count; ++i) {
    clauses +=
        fmt::format(R"({}{{"beacon":{},"rtt_us":{}}})", i == 0 ? "" : ",", i, fence_limit_us(plan));
  }
  return fmt::format(R"({{"validity_s":{},"allowance_teraops":{},"cluster_max":64,)"
                     R"("fence":{{"faults":1,"alternatives":[{{"needed":3,"clauses":[{}]}}]}}}})",
                     validity, 2000 * validity, clauses);
}

/// How long after its last ranging session a chip must still be able to prove its location.
Millis location_max_age(const TwinPlan& plan) {
  return plan.timing.renewal + plan.step + plan.step;
}

}  // namespace

Millis notice_of(const TwinPlan& plan) {
  const order::Bounds usual = order::default_bounds(order::Edition::second);
  const Millis licensed = plan.timing.validity - plan.timing.renewal;
  const Millis shortest = std::min({licensed, usual.time_age, location_max_age(plan)});
  return std::min(usual.notice, shortest + plan.timing.grace);
}

std::uint32_t fence_limit_us(const TwinPlan& plan) {
  return static_cast<std::uint32_t>(near.value / 1000 +
                                    location_max_age(plan).value / 1000 * 2003 / 1000);
}

SiteAuthority::SiteAuthority(const TwinPlan& plan, std::uint64_t site, sim::SteppedClock& clock)
    : clock_(clock), random_(Rng(plan.seed, site).seed()), terms_(terms_of(plan)) {}

SiteAuthority::~SiteAuthority() = default;

Outcome<std::unique_ptr<SiteAuthority>> SiteAuthority::open(const TwinPlan& plan,
                                                            std::uint64_t site,
                                                            sim::SteppedClock& clock) {
  std::unique_ptr<SiteAuthority> out(new SiteAuthority(plan, site, clock));
  DAYMARK_CHECK(out->start(plan));
  return out;
}

Outcome<void> SiteAuthority::start(const TwinPlan& plan) {
  sim::PartiesPlan parties;
  parties.charter_name = "A site of the fleet twin";
  parties.adjust = [&plan](order::CharterSpec& spec) {
    spec.bounds.notice = notice_of(plan);
    spec.bounds.grace = plan.timing.grace;
    spec.bounds.licence_longest = plan.timing.validity;
    spec.bounds.renewal = plan.timing.renewal;
  };
  DAYMARK_TRY(parties_, sim::FleetParties::create(parties, clock_, random_));
  DAYMARK_TRY(records_, authority::open_sqlite_records(":memory:", &archive_));
  DAYMARK_TRY(tlog::LogStore log,
              tlog::LogStore::create_on(std::make_unique<MemoryDisk>(), parties_->logs().front()));
  sim::AuthorityStorage storage{
      archive_,
      std::move(log),
      {records_.get(), std::make_unique<MemoryDisk>(), lanes::library_verifier()}};
  DAYMARK_TRY(authority_,
              sim::DirectAuthority::open(*parties_, std::move(storage), clock_, random_));
  return {};
}

void SiteAuthority::set_outages(const OutageState& outages) {
  outages_ = outages;
  for (std::size_t i = 0; i < witness_count; ++i)
    parties_->witness(sim::witness_names.at(i)).silent = outages.witnesses.at(i);
}

/// Drafts an enrolment or a suspension, and signs it with the quorum of charter_spec.h.
Outcome<order::OrderFile> SiteAuthority::signed_order(OrderKind kind, ByteView content,
                                                      UnixMillis until) {
  const UnixMillis now = clock_.now();
  const order::DraftRequest request{
      .kind = kind, .times = {now, now + days(1), {}, until}, .content = content, .fleet_head = {}};
  DAYMARK_TRY(order::OrderFile out, parties_->draft(request));
  DAYMARK_CHECK(parties_->sign(out, "owner"));
  DAYMARK_CHECK(parties_->sign(out, kind == OrderKind::enrol ? "authority" : "regulator"));
  return out;
}

Outcome<Digest> SiteAuthority::submit_enrolment(ByteView content) {
  DAYMARK_TRY(const order::OrderFile file, signed_order(OrderKind::enrol, content, {}));
  // The witnesses stay offline until publish(), so that all enrolments share one checkpoint.
  const OutageState before = outages_;
  OutageState offline = before;
  offline.witnesses.fill(true);
  set_outages(offline);
  const Outcome<authority::Acceptance> accepted = authority_->submit(file);
  set_outages(before);
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  DAYMARK_TRY(const auto stored, records_->order(parsed.hash));
  if (!stored && !accepted) return std::unexpected(accepted.error());
  return parsed.hash;
}

Outcome<void> SiteAuthority::publish() {
  DAYMARK_TRY(const authority::PendingReport report, authority_->orders().publish_pending());
  if (!report.unpublished.empty()) return std::unexpected(report.unpublished.front().why);
  DAYMARK_TRY(const std::vector<authority::ChipRecord> all, records_->chips());
  for (const authority::ChipRecord& chip : all)
    chips_.insert_or_assign(chip.chip, chip);
  return {};
}

Outcome<UnixMillis> SiteAuthority::suspend(std::span<const ChipId> chips, Millis lasting) {
  const UnixMillis effective = clock_.now() + parties_->charter().bounds.notice;
  for (std::size_t at = 0; at < chips.size();) {
    order::ScopeContent scope;
    scope.reason = "planned by the twin";
    while (at < chips.size() && scope.target_count < scope.targets.size())
      scope.targets[scope.target_count++].chip = chips[at++];
    DAYMARK_TRY(const order::OrderFile file,
                signed_order(OrderKind::suspend, order::write_scope(scope), effective + lasting));
    DAYMARK_CHECK(authority_->submit(file));
    ++orders_made_;
    ordered_at_ = clock_.now();
  }
  return effective;
}

Outcome<void> SiteAuthority::issue() {
  DAYMARK_TRY(const authority::BatchDraft drafted, authority_->draft_batch(terms_));
  counts_.leaves += drafted.content.leaves;
  DAYMARK_TRY(const authority::Acceptance accepted, authority_->submit_batch(drafted));
  if (!accepted.publication) return {};
  issued_at_ = clock_.now();
  batch_root_ = drafted.content.root;
  DAYMARK_TRY(batch_, this->order(accepted.hash));
  return {};
}

Outcome<Digest> SiteAuthority::take_request(ByteView signed_request) {
  if (outages_.authority) return refuse(errc::net_timeout, "authority");
  DAYMARK_TRY(const Digest hash, authority_->renewals().take_one(signed_request));
  ++counts_.requests;
  return hash;
}

/// Every batch has a leaf for every slot, so this gives the same result as LeafDesk without a
/// database query for each chip.
Outcome<std::optional<governor::LeafParts>> SiteAuthority::newest_leaf(const ChipId& chip) {
  if (outages_.authority) return refuse(errc::net_timeout, "authority");
  const auto record = chips_.find(chip);
  if (record == chips_.end()) return refuse(errc::authority_not_found, "chip");
  if (batch_root_ == Digest{}) return std::optional<governor::LeafParts>{};
  DAYMARK_TRY(auto found, archive_.leaf(batch_root_, {record->second.slot}));
  return governor::LeafParts{batch_, std::move(found.leaf), found.index, std::move(found.path)};
}

Outcome<std::vector<governor::OrderParts>> SiteAuthority::orders_for(const ChipId& chip) {
  if (outages_.authority) return refuse(errc::net_timeout, "authority");
  DAYMARK_TRY(auto handed, authority_->orders().orders_for({chip, parties_->charter().hash}));
  std::vector<governor::OrderParts> out;
  out.reserve(handed.size());
  for (authority::HandedOrder& order : handed)
    out.push_back(sim::to_order_parts(std::move(order)));
  return out;
}

Outcome<governor::OrderParts> SiteAuthority::order(const Digest& hash) {
  return authority_->order(hash);
}

bool SiteAuthority::is_logged(const Digest& order) {
  const auto stored = records_->order(order);
  return stored && *stored && (*stored)->publication;
}

order::IssueTimes SiteAuthority::issue_times(const ChipId& chip) const {
  order::IssueTimes out = authority_->orders().issue_times({});
  const order::IssueTimes own = authority_->orders().issue_times(chip);
  for (std::size_t i = 0; i < out.size(); ++i)
    out[i] = std::max(out[i], own[i]);
  return out;
}

std::uint64_t SiteAuthority::log_size() const {
  return authority_->publisher().log().head().size.value;
}

// Names from version 0.2.
const std::vector<Byte>& SiteAuthority::encoded_charter() const {
  return parties_->encoded_charter();
}

const order::Charter& SiteAuthority::charter() const {
  return parties_->charter();
}

const crypto::KeyPair& SiteAuthority::keys(std::string_view party) const {
  return parties_->keys(party);
}

Outcome<Digest> SiteAuthority::enrol(const order::EnrolContent& content) {
  return submit_enrolment(order::write_enrol(content));
}

}  // namespace daymark::twin
