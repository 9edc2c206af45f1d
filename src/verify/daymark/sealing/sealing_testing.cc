#include "daymark/sealing/sealing_testing.h"

#include <gtest/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/ranging/receipt_batch.h"

namespace daymark::sealing::testing {

using governor::testing::verdict;
using order::testing::Logged;

GovernedHost::GovernedHost(std::uint64_t chip) : device(world, chip) {
  enrol();
  device.range();
  governor::testing::Terms first;
  first.length = days(1);
  first.id = 0;
  license(first);
  device.live(world.charter().bounds.notice + minutes(1));
  license({});
}

void GovernedHost::enrol() {
  const auto nonce = device.client().begin_enrolment();
  ASSERT_EQ(verdict(nonce), "ok");
  const Logged order = world.prove(world.enrol(device.chip, *nonce), {"owner", "authority"});
  enrolment_ = governor::testing::parts_of(order);
  const auto receipt = device.client().enrol(enrolment_, world.encoded_charter());
  ASSERT_EQ(verdict(receipt), "ok");
  receipt_ = receipt->bytes;
}

void GovernedHost::license(const governor::testing::Terms& terms) {
  const auto request = device.client().request_renewal();
  ASSERT_EQ(verdict(request), "ok");
  leaf_ = device.make_leaf(*request, terms);
  ASSERT_EQ(verdict(device.client().accept_leaf(leaf_)), "ok");
}

void GovernedHost::transfer() {
  const Logged order = world.prove(
      world.transfer(device.target(), device.chip, world.other_fleet()), {"owner", "regulator-a"});
  transfer_ = governor::testing::parts_of(order);
  transfer_receipt_ = device.apply(order).value().bytes;
  device.live(world.charter().bounds.notice + hours(1));
}

std::string GovernedHost::fingerprint() const {
  return to_hex(world.charter().hash);
}

governor::Signed<governor::Attestation> GovernedHost::attest(ByteView nonce) {
  auto attestation = device.client().attest(nonce);
  EXPECT_EQ(verdict(attestation), "ok");
  return *std::move(attestation);
}

std::vector<Byte> GovernedHost::range(std::size_t beacon, const Asking& how) {
  ranging::Receipt receipt;
  receipt.chip = device.chip.key;
  receipt.place = world.charter().beacons.at(beacon).place;
  constexpr double nanoseconds = 1e6;
  receipt.least_round_trip.value =
      static_cast<std::int64_t>(how.round_trips_ms.at(beacon) * nanoseconds);
  receipt.exchanges = 1;
  receipt.time = world.now - how.ranged_ago;
  receipt.radius = Millis{10};
  const auto batch = ranging::sign_batch(std::vector<ranging::ReceiptLeaf>{receipt}, receipt,
                                         world.beacon_key(beacon));
  EXPECT_TRUE(batch);
  return batch->front();
}

std::vector<Byte> GovernedHost::history(ByteView attestation, const Asking& how) {
  auto builder = bundle::Builder::begin(world.encoded_charter()).value();
  EXPECT_TRUE(builder.add_order(enrolment_));
  builder.add_receipt(receipt_);
  if (transfer_) {
    EXPECT_TRUE(builder.add_order(*transfer_));
    builder.add_receipt(transfer_receipt_);
  }
  // The device's batches hold its own leaf and one of nobody.
  EXPECT_TRUE(builder.add_leaf(leaf_.batch, {leaf_.leaf, leaf_.index, TreeSize{2}, leaf_.path}));
  for (std::size_t i = 0; i < how.round_trips_ms.size(); ++i)
    if (how.round_trips_ms.at(i) > 0) builder.add_ranging(range(i, how));
  builder.add_attestation({attestation.begin(), attestation.end()});
  const auto parts = std::move(builder).finish();
  EXPECT_EQ(verdict(parts), "ok");
  return bundle::print_bundle(*parts);
}

GovernedHost::Asked GovernedHost::ask(const Digest& sealed, const Asking& how) {
  Asked out;
  out.secret.bytes = crypto::SeededRandom(++asked_).draw<32>();
  Request request;
  request.statement = print_statement({sealed, crypto::x25519_public(out.secret), how.challenge});
  request.attestation = attest(nonce_of(request.statement)).bytes;
  if (how.history) request.history = history(request.attestation, how);
  out.file = print_request(request);
  return out;
}

DataOwner::DataOwner(const std::string& policy) {
  random.fill(key.data);
  random.fill(key.sign.seed);
  StreamSealer stream(key.data);
  key.header = print_header({crypto::ed25519_public(key.sign), policy, stream.start()});
  header = parse_header(key.header).value();
  sealed = key.header;
  const Sink sink = [this](ByteView bytes) -> Outcome<void> {
    sealed.insert(sealed.end(), bytes.begin(), bytes.end());
    return {};
  };
  EXPECT_TRUE(stream.put(bytes_of("data"), sink));
  EXPECT_TRUE(stream.finish(sink));
  log = begin_log(key.header);
}

Outcome<ReleaseAnswer> DataOwner::answer(ByteView request, UnixMillis now,
                                         std::vector<Byte> challenge) {
  DAYMARK_TRY(const ReleasePolicy policy, parse_policy(header.header.policy));
  DAYMARK_TRY(const auto zone, shipped_zone(policy));
  DAYMARK_TRY(const ReleaseLog before, read_log(log));
  const JudgeQuestion question{policy, header.id, now, zone, std::move(challenge)};
  DAYMARK_TRY(ReleaseAnswer out,
              answer_request(request, {key.sign, key.data, before, header.header.policy, question},
                             random));
  log.insert(log.end(), out.entry.begin(), out.entry.end());
  return out;
}

Outcome<std::optional<geo::Zone>> shipped_zone(const ReleasePolicy& policy) {
  if (!policy.zone || !policy.zone->is_ranged()) return std::nullopt;
  static const geo::Borders borders =
      geo::load_borders(DAYMARK_SOURCE_DIR "/data/borders/countries.txt").value();
  DAYMARK_TRY(geo::Zone zone, zone_of(*policy.zone, borders));
  return zone;
}

}  // namespace daymark::sealing::testing
