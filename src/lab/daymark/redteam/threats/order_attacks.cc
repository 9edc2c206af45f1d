#include "daymark/redteam/threats/order_attacks.h"

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/order/batch.h"
#include "daymark/order/content_writer.h"
#include "daymark/redteam/threats/tally.h"
#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::threats {

namespace {

using sim::SmallFleet;

constexpr std::uint32_t emergency_hours = 8;

AttackResult order_row(std::string threat, std::string attack, std::string passes,
                       std::string seen_by) {
  AttackResult out;
  out.threat = std::move(threat);
  out.attack = std::move(attack);
  out.ground = "law";
  out.passes = std::move(passes);
  out.seen_by = std::move(seen_by);
  return out;
}

/// A suspension signed by a quorum reaches the log after it has expired.
Outcome<void> log_expired(SmallFleet& fleet) {
  DAYMARK_TRY(order::OrderFile file, fleet.draft({.expires = hours(1)}));
  fleet.sign(file, {"regulator-a", "regulator-b"});
  fleet.clock().step(hours(2));
  DAYMARK_TRY([[maybe_unused]] const std::string answer, fleet.submit(file));
  return {};
}

/// A batch denies a chip its licence, citing a finding that was never published.
Outcome<void> deny_without_finding(SmallFleet& fleet, std::size_t chip) {
  const std::string finding = to_hex(fleet.random().draw<32>());
  const std::string id = to_hex(fleet.chips().at(chip)->id().view());
  DAYMARK_TRY([[maybe_unused]] const auto drafted,
              fleet.authority().client().draft_batch(
                  fmt::format(R"({{"validity_s":86400,"allowance_teraops":1000000,"deny":{{"{}":)"
                              R"({{"reason":"abroad","finding":"{}"}}}}}})",
                              id, finding)));
  return {};
}

/// A batch omits one chip's leaf and is shown to a signer that checks all leaves.
Outcome<void> omit_leaf(SmallFleet& fleet, std::size_t chip) {
  const std::string id = to_hex(fleet.chips().at(chip)->id().view());
  const authority::AuthorityClient& client = fleet.authority().client();
  DAYMARK_TRY(const authority::DraftedBatch drafted,
              client.draft_batch(fmt::format(R"({{"validity_s":86400,"allowance_teraops":1000000,)"
                                             R"("simulate_omission":["{}"]}})",
                                             id)));
  std::vector<std::vector<Byte>> leaves;
  DAYMARK_CHECK(client.each_leaf(drafted.content.root, [&](ByteView leaf) -> Outcome<void> {
    leaves.emplace_back(leaf.begin(), leaf.end());
    return {};
  }));
  std::vector<ChipId> scope;
  for (const auto& each : fleet.chips())
    scope.push_back(each->id());
  return about(order::verify_batch_complete(scope, leaves, drafted.content), "batch");
}

/// Uses the owner's key to grant one emergency hour at a time until the chip refuses. Returns the
/// total that the chip accepted.
Millis grant_stolen_hours(SmallFleet& fleet, std::size_t number, std::string& refusal) {
  sim::FleetChip& chip = *fleet.chips().at(number);
  const Millis before = chip.state().emergency.total;
  for (std::uint32_t i = 0; i < 3 * emergency_hours; ++i) {
    const order::EmergencySource grant{fleet.charter().fleet, chip.id(),
                                       fleet.clock().now(),   hours(1),
                                       "no licence comes",    chip.state().emergency.total};
    const auto taken =
        chip.client().emergency(order::make_emergency(grant, fleet.keys("owner").sign));
    if (taken) continue;
    refusal = refusal_name(taken.error());
    break;
  }
  return chip.state().emergency.total - before;
}

AttackResult steal_owner_key(SmallFleet& fleet) {
  AttackResult row =
      order_row("owner-key", "a thief of the owner's key grants a chip emergency hours, on and on",
                fmt::format("the GPU accepts more than the {} hours that the charter allows",
                            emergency_hours),
                "owner, authority: each attestation states them");
  Tally tally(std::move(row));
  std::vector<Millis> gained;
  std::uint64_t attested = 0;
  for (std::size_t i = 0; i < fleet.chips().size(); ++i) {
    std::string refusal;
    gained.push_back(grant_stolen_hours(fleet, i, refusal));
    gained.back() > hours(emergency_hours) ? tally.count_passed() : tally.count_refused(refusal);
    const auto stated = fleet.chips().at(i)->client().attest(Digest{1});
    attested += stated && stated->content.emergency_total == gained.back() ? 1U : 0U;
  }
  AttackResult out = tally.finish();
  out.noticed = attested;
  out.worked_on = median_of(std::move(gained), 0);
  return out;
}

}  // namespace

Outcome<std::vector<AttackResult>> attack_orders(std::uint64_t seed, std::uint64_t tries) {
  const sim::FleetPlan plan{.seed = seed, .chips = tries, .adjust = [](order::CharterSpec& spec) {
                              spec.emergency_chip_hours = emergency_hours;
                            }};
  DAYMARK_TRY(const auto fleet, SmallFleet::open(plan));
  Tally expired(order_row("order-expired", "a suspension reaches the log after its expiry",
                          "it is logged", "authority"));
  Tally denied(order_row("denial-without-reason",
                         "a licence is denied by a finding that nobody has seen",
                         "the batch is drafted", "authority"));
  Tally omitted(order_row("leaf-omitted", "a licence batch leaves a chip out",
                          "a signer who checks every leaf signs the batch", "signers"));
  for (std::size_t i = 0; i < tries; ++i) {
    expired.count(log_expired(*fleet));
    denied.count(deny_without_finding(*fleet, i));
    omitted.count(omit_leaf(*fleet, i));
  }
  return std::vector{expired.finish(), denied.finish(), omitted.finish(), steal_owner_key(*fleet)};
}

}  // namespace daymark::threats
