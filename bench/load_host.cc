#include "load_host.h"

#include "done.h"
#include <fmt/format.h>

#include "daymark/authority/protocol/grants.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/leaf.h"
#include "daymark/ranging/receipt_batch.h"

namespace daymark::bench {

std::string host_credential(std::size_t host) {
  crypto::SeededRandom random(host);
  return authority::make_credential(random);
}

LoadHost::LoadHost(LoadFleet& fleet, std::size_t number)
    : fleet_(fleet), direct_(fleet.url, {host_credential(number), {{}, fleet.pin}}) {
  std::size_t next = number * gpus_per_host;
  for (Gpu& gpu : gpus_) {
    gpu.number = next++;
    gpu.id = crypto::chip_id(fleet.swarm.key(gpu.number));
    gpu.head = {1, fleet.swarm.key(gpu.number).bytes};  // as in put_chips
  }
}

void LoadHost::start_syncing(std::function<void()> on_news) {
  const auto take_news = [this, start_round = std::move(on_news)] {
    if (fleet_.expects_order) count_arrived_orders();
    start_round();
  };
  sync_.emplace(direct_, authority::sync::ClientOptions{.on_news = take_news}, fleet_.clock,
                fleet_.random);
}

/// A real host starts its round at once, but these hosts wait for a few shared threads.
void LoadHost::count_arrived_orders() {
  for (Gpu& gpu : gpus_) {
    if (gpu.is_order_counted) continue;
    const auto orders = services().orders_for(gpu.id, fleet_.charter.hash);
    gpu.is_order_counted = orders && !orders->empty();
    if (gpu.is_order_counted) ++fleet_.ordered;
  }
}

const authority::ChipServices& LoadHost::services() const {
  if (sync_) return *sync_;
  return direct_;
}

/// The client repeats a sync that failed. A refused statement would spoil the measurement.
void LoadHost::check(const Outcome<void>& done) const {
  if (!done && !(sync_ && done.error().subject.ends_with("/sync"))) bench::done(done);
}

void LoadHost::open_requests() {
  for (Gpu& gpu : gpus_)
    gpu.request = fleet_.swarm.request(gpu.number, ++gpu.counter);
  fleet_.unlicensed += gpus_.size();
}

void LoadHost::sign_attestations() {
  for (Gpu& gpu : gpus_)
    sign_attestation(gpu);
}

void LoadHost::sign_attestation(Gpu& gpu) {
  const Digest nonce = fleet_.random.draw<32>();
  const UnixMillis now = fleet_.clock.now();
  governor::Attestation claims;
  claims.nonce = nonce;
  claims.chip = fleet_.swarm.key(gpu.number);
  claims.charter = fleet_.charter.hash;
  claims.edition = fleet_.charter.edition;
  claims.own_head = gpu.head;
  claims.standing = governor::Standing::licensed;
  claims.licence = gpu.licence;
  claims.taken.count = gpu.has_order ? 1 : 0;
  claims.counter = ++gpu.counter;
  claims.clock = {true, now, now};
  for (std::uint8_t beacon = 0; claims.time_count < fleet_.beacons.size(); ++beacon)
    claims.times.at(claims.time_count++) = {beacon, now, seconds(1), seconds(1)};
  governor::DocumentScratch space{};
  gpu.attestation =
      fleet_.swarm.sign(gpu.number, governor::write_attestation(claims, space).value(),
                        governor::attestation_purpose);
}

void LoadHost::sign_receipt(Gpu& gpu, const governor::OrderParts& order) {
  governor::OrderReceipt receipt;
  receipt.chip = gpu.id;
  receipt.order = order::parse_signed_order(order.envelope).value().order.hash;
  receipt.edition = fleet_.charter.edition;
  governor::DocumentScratch space{};
  gpu.receipt = fleet_.swarm.sign(gpu.number, governor::write_order_receipt(receipt, space).value(),
                                  governor::order_receipt_purpose);
}

/// A host's GPUs take turns with a beacon, so each receipt has its own signature.
void LoadHost::measure_round_trips() {
  for (Gpu& gpu : gpus_) {
    for (std::size_t i = 0; i < fleet_.beacons.size(); ++i) {
      ranging::Receipt receipt{};
      receipt.chip = fleet_.swarm.key(gpu.number);
      receipt.least_round_trip = {1'000'000};
      receipt.exchanges = 10;
      receipt.place = fleet_.charter.beacon_list()[i].place;
      receipt.time = fleet_.clock.now();
      gpu.round_trips.push_back(ranging::sign_receipt(receipt, fleet_.beacons[i]).value());
    }
  }
}

bool LoadHost::post_application(const Gpu& gpu) {
  const Digest charter = crypto::sha256(done(sync_->direct().charter()));
  return done(
      sync_->direct().post_admission({fleet_.swarm.key(gpu.number),
                                      "H20",
                                      std::to_string(gpu.number),
                                      order::make_answer({}, charter, swarm_secret(gpu.number)),
                                      {},
                                      {}}));
}

void LoadHost::apply() {
  for (Gpu& gpu : gpus_)
    gpu.is_enrolled = post_application(gpu);
  fleet_.unenrolled += gpus_.size();
}

void LoadHost::take_enrolment(Gpu& gpu) {
  const auto awaited = sync_->awaited_enrolment(gpu.id);
  if (!awaited) return check(std::unexpected(awaited.error()));
  if (*awaited) return;
  require(post_application(gpu), "a GPU neither waits nor is enrolled");
  const governor::OrderParts order = done(sync_->direct().feed(gpu.id, INT64_MAX, 0)).at(0);
  sign_receipt(gpu, order);
  done(sync_->direct().post_receipt(std::exchange(gpu.receipt, {})));
  gpu.is_enrolled = true;
  gpu.head.hash = order::parse_signed_order(order.envelope).value().order.hash;
  sign_attestation(gpu);
  --fleet_.unenrolled;
}

void LoadHost::take_orders(Gpu& gpu) {
  const auto orders = services().orders_for(gpu.id, fleet_.charter.hash);
  if (!orders) return check(std::unexpected(orders.error()));
  if (orders->empty() || std::exchange(gpu.has_order, true)) return;
  sign_receipt(gpu, orders->front());
  sign_attestation(gpu);
}

void LoadHost::renew(Gpu& gpu) {
  if (gpu.request.empty()) return;
  const auto parts = done(services().leaf(gpu.id));
  const auto leaf = order::parse_leaf(parts ? ByteView(parts->leaf) : ByteView());
  if (!leaf || leaf->request != order::request_hash(gpu.request))
    return check(services().post_renewal(gpu.request));
  require(leaf->kind == order::LeafKind::licence && leaf->chip == gpu.id, "a GPU got a wrong leaf");
  gpu.request.clear();
  gpu.licence = leaf->id;
  if (fleet_.attests_licences) sign_attestation(gpu);
  --fleet_.unlicensed;
}

void LoadHost::renew_all() {
  for (Gpu& gpu : gpus_)
    renew(gpu);
}

void LoadHost::fetch_helpers() {
  for (std::size_t i = 0; i < gpus_.size(); ++i)
    done(direct_.helpers());
}

void LoadHost::run_round() {
  for (Gpu& gpu : gpus_) {
    if (!gpu.is_enrolled) take_enrolment(gpu);
    if (!gpu.is_enrolled) continue;
    if (!gpu.round_trips.empty())
      check(services().post_ranging(gpu.id, std::exchange(gpu.round_trips, {})));
    take_orders(gpu);
    if (!gpu.receipt.empty() && services().post_receipt(gpu.receipt)) {
      gpu.receipt.clear();
      ++fleet_.receipted;
    }
    renew(gpu);
    const auto attested = services().post_attestation(gpu.attestation);
    if (!attested) check(std::unexpected(attested.error()));
    if (sync_) {
      sync_->set_name(gpu.id, fmt::format("host{}/gpu{}", gpu.number / gpus_per_host,
                                          gpu.number % gpus_per_host));
    }
  }
  if (sync_) sync_->end_round(minutes(1));
}

}  // namespace daymark::bench
