// Reading a chip's records from an authority: its history, its transfer and its bundle.
#include <optional>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/authority/client/bundle_collector.h"
#include "daymark/authority/client/chip_history.h"
#include "daymark/authority/client/client_testing.h"
#include "daymark/authority/client/drafting.h"
#include "daymark/authority/client/transfer.h"
#include "daymark/bundle/verify.h"
#include "daymark/governor/governor_testing.h"

namespace daymark::client {

namespace {

using testing::verdict;
using testing::World;
using ChipRecordsTest = testing::ClientTest;

TEST_F(ChipRecordsTest, OrdersAreProvenOnlyUnderATrustedCharter) {
  enrol(*served, 1);
  const auto proof_under = [&](const std::optional<std::vector<Byte>>& trusted) {
    return fetch_chip_history(server, World::chip(1).id, trusted)
        .value()
        .record["orders"][0]["proof"];
  };
  EXPECT_EQ(proof_under({}), "proven");
  EXPECT_EQ(proof_under(charter), "proven");
  EXPECT_EQ(proof_under(order::testing::encoded(world().other_fleet())),
            "made under another charter");
  EXPECT_EQ(verdict(fetch_chip_history(server, World::chip(2).id, {})), "authority_not_found");
}

TEST_F(ChipRecordsTest, ATransferComesWithTheCharterThatItWasSignedUnder) {
  enrol(*served, 1);
  const ChipId chip = World::chip(1).id;
  EXPECT_EQ(verdict(fetch_transfer(server, chip, {})), "usage_wrong");
  const World other(2);
  crypto::SecretSigner buyer(other.party("owner").key.sign);
  OrderRequest request;
  request.kind = order::OrderKind::transfer;
  request.chips = {chip};
  request.new_charter = other.encoded_charter();
  request.new_owner = &buyer;
  const auto drafted = draft_order(server, request, world().now, random);
  ASSERT_TRUE(drafted) << describe(drafted.error());
  const order::OrderFile& file = *drafted;
  ASSERT_EQ(verdict(sign_and_submit(file, {"owner", "regulator-a"})), "ok");

  const authority::Handover handover = fetch_transfer(server, chip, {}).value();
  EXPECT_EQ(handover.transfer.content, file.content);
  EXPECT_EQ(handover.charter, charter);
  EXPECT_EQ(verdict(fetch_transfer(server, chip, request.new_charter)), "order_charter");
}

TEST_F(ChipRecordsTest, ACollectedBundleVerifies) {
  governor::testing::Device device(world());
  const Digest nonce = device.client().begin_enrolment().value();
  ASSERT_EQ(verdict(sign_and_submit(world().enrol(device.chip, nonce), {"owner", "authority"})),
            "ok");
  const auto receipt =
      device.client().enrol(host.feed(device.chip.id, 0, 0).value().at(0), charter);
  ASSERT_EQ(verdict(host.post_receipt(receipt.value().bytes)), "ok");

  BundleRequest request{device.chip.id, {}, {}, {}};
  EXPECT_EQ(verdict(collect_bundle(server, request)), "authority_not_found");
  request.attestation = device.client().attest(Digest{1}).value().bytes;
  const std::vector<Byte> collected = collect_bundle(server, request).value();
  EXPECT_EQ(bundle::verify_bundle(collected, world().charter().hash).result,
            bundle::BundleResult::verified);
}

}  // namespace

}  // namespace daymark::client
