// A chip with its governor, enrolled at an authority in memory. Tests only; link
// daymark_governor_testing.
#pragma once

#include <algorithm>

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/protocol/answers.h"
#include "daymark/authority/protocol/roles.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/ranging/receipt_batch.h"

namespace daymark::authority::testing {

[[nodiscard]] inline governor::OrderParts parts_of(const HandedOrder& handed) {
  return {handed.envelope, handed.proof, handed.salt, handed.content};
}

/// What a chip brings along that another world's fleet transferred to this one's.
[[nodiscard]] inline Handover transferred(const order::testing::Chip& chip,
                                          order::testing::World& seller,
                                          const order::testing::World& buyer) {
  const std::vector<Byte>& charter = buyer.encoded_charter();
  const order::Target target{chip.id, 2, Digest{1}};
  const auto consent = order::make_consent({chip.key, crypto::sha256(charter), target.prev},
                                           buyer.party("owner").key.sign);
  order::OrderFile file =
      seller.draft(order::OrderKind::transfer,
                   order::write_transfer({target, buyer.charter().fleet, charter, consent}));
  return {seller.encoded_charter(),
          governor::testing::parts_of(seller.prove(std::move(file), {"owner", "regulator-a"}))};
}

/// Whether an agent's credential for any chip is refused here: only a chip's own host reads its
/// records.
[[nodiscard]] inline bool needs_own_chip(Role role, std::string_view route) {
  const bool is_record = route.starts_with("/chips/") && std::ranges::count(route, '/') == 3;
  return role == Role::agent && (is_record || route.ends_with("/message"));
}

/// What the fleet's first beacon signs after it has measured the chip.
[[nodiscard]] inline auto ranging_receipt(order::testing::World& world,
                                          const crypto::PublicKey& chip) {
  ranging::Receipt receipt{};
  receipt.chip = chip;
  receipt.least_round_trip = {1'000'000};
  receipt.exchanges = 1;
  receipt.place = world.charter().beacon_list().front().place;
  receipt.time = world.now;
  receipt.radius = seconds(1);
  return ranging::sign_receipt(receipt, world.beacon_key(0)).value();
}

/// An office and chips that go through its desk. Each step fails the test where it is refused.
class Fleet {
 public:
  explicit Fleet(order::Edition edition = order::Edition::first) : office(edition) {}

  /// Enrols chip number `i` at office and governor.
  governor::testing::Device& enrol(std::uint64_t i) {
    devices_.push_back(std::make_unique<governor::testing::Device>(office.world, i));
    governor::testing::Device& device = *devices_.back();
    const Digest nonce = device.client().begin_enrolment().value();
    const auto done = office.submit(office.world.enrol(device.chip, nonce), {"owner", "authority"});
    EXPECT_EQ(verdict(done), "ok");
    const auto feed = office.desk->feed(device.chip.id, ~std::uint64_t{0} >> 1U, 0);
    EXPECT_EQ(feed->size(), 1U);
    const auto receipt =
        device.client().enrol(parts_of(feed->front()), office.world.encoded_charter());
    EXPECT_EQ(verdict(receipt), "ok");
    receipts.push_back(receipt->bytes);
    device.range();
    return device;
  }

  Office office;
  std::vector<std::vector<Byte>> receipts;  ///< of the enrolments

 private:
  std::vector<std::unique_ptr<governor::testing::Device>> devices_;
};

}  // namespace daymark::authority::testing
