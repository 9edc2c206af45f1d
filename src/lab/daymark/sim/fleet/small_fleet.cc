#include "daymark/sim/fleet/small_fleet.h"

#include <array>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include <fmt/format.h>

#include "daymark/authority/sqlite_records.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/net/errors.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"
#include "daymark/order/errors.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::sim {

namespace {

using order::OrderKind;

/// 2027-03-01T00:00:00Z: far from every date that a real clock could meet.
constexpr UnixMillis fleet_start{1'803'859'200'000};
constexpr std::array<std::string_view, 2> log_names = {"log.example", "standby.example"};

struct Party {
  std::string_view name;
  order::Role role;
};

constexpr std::array parties = {
    Party{"owner", order::Role::owner}, Party{"maker", order::Role::maker},
    Party{"regulator-a", order::Role::regulator}, Party{"regulator-b", order::Role::regulator},
    Party{"authority", order::Role::authority}};

struct Landmark {
  std::string_view name;
  order::PlaceE7 place;
};

constexpr std::array landmarks = {Landmark{"jurong", {13'500'000, 1'038'200'000}},
                                  Landmark{"jakarta", {-62'088'000, 1'068'456'000}},
                                  Landmark{"cikarang", {-63'000'000, 1'071'500'000}},
                                  Landmark{"johor", {14'927'000, 1'037'414'000}}};

constexpr std::array<std::string_view, 3> witness_names = {"north", "east", "west"};

bool is_mirror(std::string_view witness) {
  return witness != witness_names.front();
}

/// Keeps the newest head in memory.
class MemoryHeads final : public tlog::WitnessStore {
 public:
  Outcome<std::optional<tlog::CosignedHead>> latest(const std::string& origin) override {
    const auto found = heads_.find(origin);
    return found == heads_.end() ? std::optional<tlog::CosignedHead>{}
                                 : std::optional(found->second);
  }

  Outcome<void> record(const std::string& origin, const tlog::CosignedHead& head) override {
    heads_[origin] = head;
    return {};
  }

 private:
  std::map<std::string, tlog::CosignedHead> heads_;
};

/// What a mirror would store lies in this process.
class SharedEntries final : public tlog::MirrorArchive {
 public:
  bool stored_through(std::string_view, const tlog::TreeHead&) override { return true; }
};

}  // namespace

struct FleetWitness {
  FleetWitness(const crypto::KeyPair& key, const std::optional<crypto::KeyPair>& mirror,
               Clock& truth)
      : clock(truth),
        witness({key.name, key.sign}, heads, clock,
                mirror ? tlog::MirrorRole{&entries, tlog::NoteSigner{mirror->name, mirror->sign}}
                       : tlog::MirrorRole{}) {}

  SkewedClock clock;
  MemoryHeads heads;
  SharedEntries entries;
  tlog::Witness witness;
  bool silent = false;
};

SmallFleet::SmallFleet(const FleetPlan& plan)
    : next_chip_(plan.seed * 1000),
      clock_(plan.clock ? plan.clock : std::make_shared<SteppedClock>(fleet_start)),
      random_(plan.seed) {}

SmallFleet::~SmallFleet() = default;

Outcome<std::unique_ptr<SmallFleet>> SmallFleet::open(const FleetPlan& plan) {
  std::unique_ptr<SmallFleet> out(new SmallFleet(plan));
  DAYMARK_CHECK(out->make_charter(plan));
  for (std::size_t i = 0; i < (plan.standby ? 2U : 1U); ++i)
    DAYMARK_CHECK(out->start_authority(out->keys(log_names.at(i))));
  std::vector<const authority::ChipServices*> members;
  for (const auto& authority : out->authorities_)
    members.push_back(&authority->agents_client());
  out->services_ = std::make_unique<authority::SeveralAuthorities>(std::move(members));
  if (plan.standby) out->authorities_[1]->follow(out->authorities_[0]->client());
  for (std::size_t i = 0; i < plan.chips; ++i)
    DAYMARK_CHECK(out->add_chip());
  // Wait until the first licence terms take effect.
  if (plan.chips > 0) out->wait(out->charter_.bounds.notice + days(1));
  return out;
}

Outcome<void> SmallFleet::add_chip() {
  chips_.push_back(std::make_unique<FleetChip>(
      next_chip_++, crypto::ed25519_public(keys("maker").sign), *clock_));
  return enrol(*chips_.back());
}

std::vector<Byte> SmallFleet::purchase_of(const FleetChip& chip) const {
  const auto consent =
      order::make_consent({chip.key(), charter_.hash, Digest{}}, keys("owner").sign);
  return order::write_transfer({{chip.id(), 1, {}}, charter_.fleet, encoded_, consent});
}

Outcome<void> SmallFleet::take_in(SmallFleet& seller, const std::string& transfer) {
  authority::Handover handover{seller.encoded_, {}};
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
  order::Charter next = charter_;
  ++next.revision;
  change(next);
  std::vector<Byte> out(order::charter_size_max);
  DAYMARK_TRY(const ByteView written, about(order::write_charter(next, out), "charter"));
  out.resize(written.size());
  return out;
}

Outcome<void> SmallFleet::follow(std::vector<Byte> charter) {
  encoded_ = std::move(charter);
  DAYMARK_TRY(charter_, about(order::parse_charter(encoded_), "charter"));
  return {};
}

const crypto::KeyPair& SmallFleet::keys(std::string_view party) const {
  return keys_.find(party)->second;
}

Outcome<void> SmallFleet::make_charter(const FleetPlan& plan) {
  const auto draw = [this](std::string_view name) -> const crypto::KeyPair& {
    return keys_
        .insert_or_assign(std::string(name), crypto::generate_keys(std::string(name), random_))
        .first->second;
  };
  order::CharterSpec spec;
  spec.name = "A small fleet";
  spec.edition = plan.edition;
  spec.bounds = order::default_bounds(plan.edition);
  spec.faults = 1;
  spec.silence = {order::OnSilence::lapse, days(90), fleet_start + days(3000)};
  for (const Party& party : parties) {
    const std::string spare = fmt::format("{}-spare", party.name);
    spec.parties.push_back(
        {party.role, crypto::public_keys(draw(party.name)), crypto::public_keys(draw(spare))});
  }
  for (const std::string_view name : std::span(log_names).first(plan.standby ? 2 : 1)) {
    const crypto::KeyPair& log = draw(name);
    spec.logs.push_back({"", tlog::format_vkey({log.name, log.sign}, tlog::type_ed25519), ""});
  }
  for (const std::string_view name : witness_names) {
    const crypto::KeyPair& key = draw(name);
    std::optional<crypto::KeyPair> mirror;
    if (is_mirror(name)) mirror = draw(fmt::format("{}.mirror", name));
    auto witness = std::make_unique<FleetWitness>(key, mirror, *clock_);
    for (const order::WitnessSpec& log : spec.logs)
      DAYMARK_CHECK(about(witness->witness.add_log(log.vkey), std::string(name)));
    const std::string url = fmt::format("http://{}", name);
    spec.witnesses.push_back({std::string(name), witness->witness.vkey(), url});
    if (mirror) {
      const tlog::NoteSigner signer{mirror->name, mirror->sign};
      spec.mirrors.push_back(
          {mirror->name, tlog::format_vkey(signer, tlog::type_cosignature), url});
    }
    witnesses_[url] = std::move(witness);
  }
  for (const Landmark& landmark : landmarks) {
    const crypto::KeyPair& key = draw(landmark.name);
    spec.beacons.push_back({std::string(landmark.name), std::string(landmark.name),
                            crypto::ed25519_public(key.sign), landmark.place});
    beacons_.push_back({key.sign, landmark.place});
  }
  if (plan.adjust != nullptr) plan.adjust(spec);
  DAYMARK_TRY(encoded_, order::charter_new(spec, random_));
  DAYMARK_TRY(charter_, about(order::parse_charter(encoded_), "charter"));
  return {};
}

Outcome<void> SmallFleet::start_authority(const crypto::KeyPair& log) {
  const auto ask = [this](const net::WitnessPeer& peer, const net::CosignatureRequest& request) {
    return cosign(peer, request);
  };
  DAYMARK_TRY(auto started,
              FleetAuthority::start({clock_.get(), &random_, encoded_, {log.name, log.sign}, ask}));
  authorities_.push_back(std::move(started));
  return {};
}

FleetAuthority& SmallFleet::authority() const {
  const auto alive =
      std::ranges::find_if(authorities_, [](const auto& authority) { return !authority->ended(); });
  return alive == authorities_.end() ? *authorities_.front() : **alive;
}

/// The witness's own decision, without a socket between.
Outcome<std::string> SmallFleet::cosign(const net::WitnessPeer& peer,
                                        const net::CosignatureRequest& request) {
  FleetWitness& asked = *witnesses_.at(peer.url);
  if (asked.silent) return refuse(errc::net_timeout, peer.url);
  DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(peer.vkey), peer.url));
  DAYMARK_TRY(const tlog::Checkpoint checkpoint,
              about(tlog::parse_checkpoint(request.checkpoint), peer.url));
  TreeSize older = request.known_size;
  for (int attempt = 0; attempt < 2; ++attempt) {
    std::vector<Digest> path;
    if (older.value > 0 && older < checkpoint.head.size) {
      DAYMARK_TRY(path, about(request.consistency(older, checkpoint.head.size), peer.url));
    }
    const tlog::WitnessAnswer answer =
        asked.witness.add_checkpoint(tlog::make_add_checkpoint(older, path, request.checkpoint));
    if (answer.status == 200) {
      return about(tlog::accept_cosignatures(request.checkpoint, answer.body, key), peer.url);
    }
    if (answer.status != 409) break;
    DAYMARK_TRY(older, about(tlog::parse_witness_size(answer.body), peer.url));
  }
  return refuse(errc::net_witness_refused, peer.url);
}

Outcome<void> SmallFleet::enrol(FleetChip& chip) {
  DAYMARK_CHECK(about(chip.restart(), "governor"));
  DAYMARK_TRY(const Digest nonce, chip.client().begin_enrolment());
  DAYMARK_TRY(const std::vector<Byte> answer, chip.client().answer_enrolment(encoded_));
  order::EnrolContent content;
  content.chip = chip.key();
  content.owner = crypto::ed25519_public(keys("owner").sign);
  content.nonce = nonce;
  const auto voucher =
      order::make_voucher({chip.key(), content.owner, "simulated", "1"}, keys("maker").sign);
  const auto consent = order::make_consent({chip.key(), charter_.hash, nonce}, keys("owner").sign);
  content.voucher = voucher;
  content.consent = consent;
  content.answer = answer;
  const OrderSpec wish{.kind = OrderKind::enrol, .content = order::write_enrol(content)};
  DAYMARK_TRY(order::OrderFile file, draft(wish));
  sign(file, {"owner", "authority"});
  DAYMARK_CHECK(submit(file));
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  DAYMARK_TRY(const governor::OrderParts parts, authority().client().message(to_hex(parsed.hash)));
  DAYMARK_TRY([[maybe_unused]] const auto receipt, chip.client().enrol(parts, encoded_));
  chip.add_agent(*services_);
  return {};
}

/// Runs one cycle of every chip. Each chip is used by only one thread.
void SmallFleet::run_chips() {
  const auto run_from = [this](std::size_t first) {
    for (std::size_t i = first; i < chips_.size() && !stop.stop_requested(); i += threads) {
      chips_[i]->range(beacons_);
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

Outcome<std::vector<Byte>> SmallFleet::content_of(const OrderSpec& wish) const {
  if (!wish.content.empty()) return wish.content;
  if (wish.kind == OrderKind::policy) return order::write_policy({});
  order::ScopeContent scope;
  scope.reason = "export review";
  for (const std::size_t number : wish.chips)
    scope.targets.at(scope.target_count++).chip = chips_.at(number)->id();
  return order::write_scope(scope);
}

Outcome<order::OrderFile> SmallFleet::draft(const OrderSpec& wish) {
  DAYMARK_TRY(const std::vector<Byte> content, content_of(wish));
  const UnixMillis now = clock_->now() + wish.issued;
  order::DraftRequest request{.kind = wish.kind,
                              .times = {now, now + wish.expires, {}, {}},
                              .content = content,
                              .fleet_head = {}};
  if (wish.not_before.value != 0) request.times.not_before = now + wish.not_before;
  const bool ends = wish.kind == OrderKind::suspend ||
                    (wish.kind == OrderKind::policy && charter_.edition == order::Edition::second);
  if (ends) {
    request.times.until = now + std::max(charter_.bounds.notice, wish.not_before) + wish.lasting;
  }
  return about(order::draft_order(request, charter_, random_), "draft");
}

void SmallFleet::sign(order::OrderFile& file, std::initializer_list<std::string_view> names) const {
  for (const std::string_view name : names)
    (void)order::sign_order(file, charter_, keys(name));
}

Outcome<std::string> SmallFleet::submit(const order::OrderFile& file) {
  return authority().client().submit(order::print_order_file(file));
}

Outcome<std::string> SmallFleet::order(const OrderSpec& wish,
                                       std::initializer_list<std::string_view> names) {
  DAYMARK_TRY(order::OrderFile file, draft(wish));
  sign(file, names);
  return submit(file);
}

Outcome<order::OrderFile> SmallFleet::draft_batch(const BatchSpec& wish) {
  const std::string fence = wish.fence.empty() ? "" : fmt::format(R"(,"fence":{})", wish.fence);
  DAYMARK_TRY(const authority::DraftedBatch drafted,
              authority().client().draft_batch(fmt::format(
                  R"({{"validity_s":{},"allowance_teraops":{},"cluster_max":{}{}}})",
                  wish.validity.value / 1000, wish.allowance_teraops, wish.cluster_max, fence)));
  return about(order::parse_order_file(drafted.order_file), "batch");
}

Outcome<std::string> SmallFleet::issue(const BatchSpec& wish) {
  DAYMARK_TRY(order::OrderFile file, draft_batch(wish));
  sign(file, {"authority"});
  return submit(file);
}

void SmallFleet::silence(std::string_view witness, bool silent) {
  witnesses_.at(fmt::format("http://{}", witness))->silent = silent;
}

void SmallFleet::set_clock(std::string_view witness, Millis error) {
  witnesses_.at(fmt::format("http://{}", witness))->clock.error = error;
}

}  // namespace daymark::sim
