#include "daymark/sim/twin/site_authority.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/errors.h"
#include "daymark/authority/sqlite_records.h"
#include "daymark/net/errors.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"
#include "daymark/sim/twin/memory_disk.h"
#include "daymark/tlog/witness_store.h"

namespace daymark::twin {

namespace {

using order::OrderKind;
using order::Role;

constexpr std::string_view log_name = "log.example";
constexpr std::array<std::string_view, witness_count> witness_names{"north", "east", "west"};
constexpr std::array<std::string_view, beacon_count> beacon_names{"jurong", "jakarta", "cikarang",
                                                                  "johor"};
constexpr std::array<order::PlaceE7, beacon_count> beacon_places{{{13'500'000, 1'038'200'000},
                                                                  {-62'088'000, 1'068'456'000},
                                                                  {-63'000'000, 1'071'500'000},
                                                                  {14'927'000, 1'037'414'000}}};

constexpr std::array parties{std::pair{std::string_view("owner"), Role::owner},
                             std::pair{std::string_view("maker"), Role::maker},
                             std::pair{std::string_view("regulator"), Role::regulator},
                             std::pair{std::string_view("authority"), Role::authority}};

/// The parties that must sign each kind of order, under the quorums of charter_spec.h.
std::vector<std::string_view> signers_of(OrderKind kind) {
  switch (kind) {
    case OrderKind::enrol: return {"owner", "authority"};
    case OrderKind::license: return {"authority"};
    default: return {"owner", "regulator"};
  }
}

/// What a mirror would store lies in this process.
class EntriesHere final : public tlog::MirrorArchive {
 public:
  bool stored_through(std::string_view /*origin*/, const tlog::TreeHead& /*head*/) override {
    return true;
  }
};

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

governor::OrderParts parts_of(authority::HandedOrder&& order) {
  return {std::move(order.envelope), std::move(order.proof), order.salt, std::move(order.content)};
}

}  // namespace

/// A witness or mirror: the real decision, on a disk in memory.
struct Cosigner {
  Cosigner(tlog::FileWitnessStore heads_held, const crypto::KeyPair& key,
           std::optional<tlog::NoteSigner> mirror, HallClock& clock)
      : heads(std::move(heads_held)),
        witness({key.name, key.sign}, heads, clock,
                mirror ? tlog::MirrorRole{&entries, std::move(mirror)} : tlog::MirrorRole{}) {}

  tlog::FileWitnessStore heads;
  EntriesHere entries;
  tlog::Witness witness;
  TreeSize cosigned;
};

namespace {

/// How long after its last ranging session a chip must still be able to prove its location.
Millis shown_for(const TwinPlan& plan) {
  return plan.timing.renewal + plan.step + plan.step;
}

}  // namespace

Millis notice_of(const TwinPlan& plan) {
  const order::Bounds usual = order::default_bounds(order::Edition::second);
  const Millis licensed = plan.timing.validity - plan.timing.renewal;
  const Millis shortest = std::min({licensed, usual.time_age, shown_for(plan)});
  return std::min(usual.notice, shortest + plan.timing.grace);
}

std::uint32_t fence_limit_us(const TwinPlan& plan) {
  return static_cast<std::uint32_t>(near.value / 1000 + shown_for(plan).value / 1000 * 2003 / 1000);
}

SiteAuthority::SiteAuthority(const TwinPlan& plan, std::uint64_t hall, HallClock& clock)
    : clock_(clock), random_(Rng(plan.seed, hall).seed()), terms_(terms_of(plan)) {}

SiteAuthority::~SiteAuthority() = default;

Outcome<std::unique_ptr<SiteAuthority>> SiteAuthority::open(const TwinPlan& plan,
                                                            std::uint64_t hall, HallClock& clock) {
  std::unique_ptr<SiteAuthority> out(new SiteAuthority(plan, hall, clock));
  DAYMARK_CHECK(out->make_charter(plan));
  DAYMARK_CHECK(out->start());
  return out;
}

const crypto::KeyPair& SiteAuthority::make_keys(std::string_view name) {
  const std::string own(name);
  return keys_.insert_or_assign(own, crypto::generate_keys(own, random_)).first->second;
}

const crypto::KeyPair& SiteAuthority::keys(std::string_view party) const {
  return keys_.find(party)->second;
}

Outcome<void> SiteAuthority::make_charter(const TwinPlan& plan) {
  order::CharterSpec spec;
  spec.name = "A site of the fleet twin";
  spec.edition = order::Edition::second;
  spec.bounds = order::default_bounds(spec.edition);
  spec.bounds.notice = notice_of(plan);
  spec.bounds.grace = plan.timing.grace;
  spec.bounds.licence_longest = plan.timing.validity;
  spec.bounds.renewal = plan.timing.renewal;
  spec.faults = 1;
  spec.silence = {order::OnSilence::lapse, days(90), clock_.now() + days(3000)};
  for (const auto& [name, role] : parties)
    spec.parties.push_back({role, crypto::public_keys(make_keys(name)), {}});
  const crypto::KeyPair& log = make_keys(log_name);
  spec.logs.push_back({"", tlog::format_vkey({log.name, log.sign}, tlog::type_ed25519), ""});
  for (const std::string_view name : witness_names)
    DAYMARK_CHECK(add_cosigner(name, spec));
  for (std::size_t i = 0; i < beacon_count; ++i) {
    const std::string name(beacon_names[i]);
    const crypto::PublicKey key = crypto::ed25519_public(make_keys(name).sign);
    spec.beacons.push_back({name, name, key, beacon_places[i]});
  }
  DAYMARK_TRY(encoded_, order::charter_new(spec, random_));
  DAYMARK_TRY(charter_, about(order::parse_charter(encoded_), "charter"));
  return {};
}

/// Each witness is a mirror as well, but for the first.
Outcome<void> SiteAuthority::add_cosigner(std::string_view name, order::CharterSpec& spec) {
  const crypto::KeyPair& key = make_keys(name);
  const std::string url = fmt::format("http://{}", name);
  std::optional<tlog::NoteSigner> mirror;
  if (name != witness_names.front()) {
    const crypto::KeyPair& own = make_keys(fmt::format("{}.mirror", name));
    mirror = tlog::NoteSigner{own.name, own.sign};
    spec.mirrors.push_back({own.name, tlog::format_vkey(*mirror, tlog::type_cosignature), url});
  }
  DAYMARK_TRY(tlog::FileWitnessStore heads,
              tlog::FileWitnessStore::open_on(std::make_unique<MemoryDisk>()));
  auto cosigner = std::make_unique<Cosigner>(std::move(heads), key, std::move(mirror), clock_);
  DAYMARK_CHECK(about(cosigner->witness.add_log(spec.logs.front().vkey), std::string(name)));
  spec.witnesses.push_back({std::string(name), cosigner->witness.vkey(), url});
  cosigners_[url] = std::move(cosigner);
  return {};
}

Outcome<void> SiteAuthority::start() {
  DAYMARK_TRY(records_, authority::open_sqlite_records(":memory:", &archive_));
  const crypto::KeyPair& log = keys(log_name);
  DAYMARK_TRY(tlog::LogStore store,
              tlog::LogStore::create_on(std::make_unique<MemoryDisk>(), {log.name, log.sign}));
  const auto ask = [this](const net::WitnessPeer& peer, const net::CosignatureRequest& request) {
    return cosign(peer, request);
  };
  publisher_ = std::make_unique<authority::Publisher>(
      std::move(store), authority::PeerAccess{ask, {}, &clock_}, *records_);
  orders_ =
      std::make_unique<authority::OrderDesk>(*records_, archive_, *publisher_, clock_, encoded_);
  DAYMARK_CHECK(orders_->load());
  DAYMARK_TRY(renewals_,
              authority::RenewalDesk::open(
                  {records_.get(), std::make_unique<MemoryDisk>(), lanes::library_verifier()}));
  batches_ = std::make_unique<authority::BatchDesk>(
      authority::BatchStores{*records_, archive_, renewals_->chips()}, *orders_, clock_, random_);
  return {};
}

void SiteAuthority::set_away(const OutageState& away) {
  away_ = away;
}

/// The witness's own decision, without a socket between.
Outcome<std::string> SiteAuthority::cosign(const net::WitnessPeer& peer,
                                           const net::CosignatureRequest& request) {
  const auto at = std::ranges::find(witness_names, std::string_view(peer.url).substr(7));
  if (away_.witnesses.at(static_cast<std::size_t>(at - witness_names.begin()))) {
    return refuse(errc::net_timeout, peer.url);
  }
  Cosigner& asked = *cosigners_.at(peer.url);
  DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(peer.vkey), peer.url));
  const TreeSize size = publisher_->log().signed_size();
  std::vector<Digest> path;
  if (asked.cosigned.value > 0 && asked.cosigned < size) {
    DAYMARK_TRY(path, about(request.consistency(asked.cosigned, size), peer.url));
  }
  const tlog::WitnessAnswer answer = asked.witness.add_checkpoint(
      tlog::make_add_checkpoint(asked.cosigned, path, request.checkpoint));
  if (answer.status != 200) return refuse(errc::net_witness_refused, peer.url);
  asked.cosigned = size;
  return about(tlog::accept_cosignatures(request.checkpoint, answer.body, key), peer.url);
}

Outcome<order::OrderFile> SiteAuthority::draft(OrderKind kind, ByteView content, UnixMillis until) {
  const UnixMillis now = clock_.now();
  const order::DraftRequest request{
      .kind = kind, .times = {now, now + days(1), {}, until}, .content = content, .fleet_head = {}};
  DAYMARK_TRY(order::OrderFile out, about(order::draft_order(request, charter_, random_), "draft"));
  for (const std::string_view name : signers_of(kind))
    DAYMARK_CHECK(about(order::sign_order(out, charter_, keys(name)), std::string(name)));
  return out;
}

Outcome<Digest> SiteAuthority::enrol(const order::EnrolContent& content) {
  DAYMARK_TRY(const order::OrderFile file,
              draft(OrderKind::enrol, order::write_enrol(content), {}));
  // The witnesses stay offline until publish(), so that all enrolments share one checkpoint.
  const OutageState before = away_;
  away_.witnesses.fill(true);
  const Outcome<authority::Acceptance> accepted = orders_->submit(order::print_order_file(file));
  away_ = before;
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  DAYMARK_TRY(const auto stored, records_->order(parsed.hash));
  if (!stored && !accepted) return std::unexpected(accepted.error());
  return parsed.hash;
}

Outcome<void> SiteAuthority::publish() {
  DAYMARK_TRY(const authority::PendingReport report, orders_->publish_pending());
  if (!report.unpublished.empty()) return std::unexpected(report.unpublished.front().why);
  DAYMARK_TRY(const std::vector<authority::ChipRecord> all, records_->chips());
  for (const authority::ChipRecord& chip : all)
    chips_.insert_or_assign(chip.chip, chip);
  return {};
}

Outcome<UnixMillis> SiteAuthority::suspend(std::span<const ChipId> chips, Millis lasting) {
  const UnixMillis binds = clock_.now() + charter_.bounds.notice;
  for (std::size_t at = 0; at < chips.size();) {
    order::ScopeContent scope;
    scope.reason = "planned by the twin";
    while (at < chips.size() && scope.target_count < scope.targets.size())
      scope.targets[scope.target_count++].chip = chips[at++];
    DAYMARK_TRY(const order::OrderFile file,
                draft(OrderKind::suspend, order::write_scope(scope), binds + lasting));
    DAYMARK_CHECK(orders_->submit(order::print_order_file(file)));
    ++orders_made_;
    ordered_at_ = clock_.now();
  }
  return binds;
}

Outcome<void> SiteAuthority::issue() {
  DAYMARK_TRY(const authority::BatchDraft drafted, batches_->draft(terms_));
  counts_.leaves += drafted.content.leaves;
  DAYMARK_TRY(order::OrderFile file, about(order::parse_order_file(drafted.order_file), "batch"));
  DAYMARK_CHECK(about(order::sign_order(file, charter_, keys("authority")), "authority"));
  DAYMARK_TRY(const authority::Acceptance accepted, orders_->submit(order::print_order_file(file)));
  if (!accepted.publication) return {};
  issued_at_ = clock_.now();
  batch_root_ = drafted.content.root;
  DAYMARK_TRY(batch_, this->order(accepted.hash));
  return {};
}

Outcome<Digest> SiteAuthority::take_request(ByteView signed_request) {
  if (away_.authority) return refuse(errc::net_timeout, "authority");
  DAYMARK_TRY(const Digest hash, renewals_->take_one(signed_request));
  ++counts_.requests;
  return hash;
}

/// Every batch has a leaf for every slot, so this gives the same result as LeafDesk without a
/// database query for each chip.
Outcome<std::optional<governor::LeafParts>> SiteAuthority::newest_leaf(const ChipId& chip) {
  if (away_.authority) return refuse(errc::net_timeout, "authority");
  const auto record = chips_.find(chip);
  if (record == chips_.end()) return refuse(errc::authority_not_found, "chip");
  if (batch_root_ == Digest{}) return std::optional<governor::LeafParts>{};
  DAYMARK_TRY(auto found, archive_.leaf(batch_root_, {record->second.slot}));
  return governor::LeafParts{batch_, std::move(found.leaf), found.index, std::move(found.path)};
}

Outcome<std::vector<governor::OrderParts>> SiteAuthority::orders_for(const ChipId& chip) {
  if (away_.authority) return refuse(errc::net_timeout, "authority");
  DAYMARK_TRY(auto handed, orders_->orders_for({chip, charter_.hash}));
  std::vector<governor::OrderParts> out;
  out.reserve(handed.size());
  for (authority::HandedOrder& order : handed)
    out.push_back(parts_of(std::move(order)));
  return out;
}

Outcome<governor::OrderParts> SiteAuthority::order(const Digest& hash) {
  DAYMARK_TRY(const auto stored, records_->order(hash));
  if (!stored) return refuse(errc::authority_not_found, "order");
  DAYMARK_TRY(authority::HandedOrder handed, orders_->handed(*stored));
  return parts_of(std::move(handed));
}

bool SiteAuthority::is_logged(const Digest& order) {
  const auto stored = records_->order(order);
  return stored && *stored && (*stored)->publication;
}

order::IssueTimes SiteAuthority::issue_times(const ChipId& chip) const {
  order::IssueTimes out = orders_->issue_times({});
  const order::IssueTimes own = orders_->issue_times(chip);
  for (std::size_t i = 0; i < out.size(); ++i)
    out[i] = std::max(out[i], own[i]);
  return out;
}

}  // namespace daymark::twin
