// Runs the image's side against the collector, with swtpm. A TPM whose PCRs are all zeros stands
// for the approved boot.
#include "daymark/audit/inspection/image_answer.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/image_collector.h"
#include "daymark/audit/inspection/inspection_testing.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/beacon/udp_chip_testing.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/machine_list.h"
#include "daymark/inventory/stocktake/image/machines.h"
#include "daymark/inventory/stocktake/new_stocktake.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/tpm/soft_tpm_testing.h"

namespace daymark::inspection {
namespace {

using tpm::testing::SoftTpm;

class AuditImage : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!SoftTpm::missing().empty()) GTEST_SKIP() << SoftTpm::missing();
    soft = std::make_unique<SoftTpm>();
    tpm::Tpm tpm = open_listed();
    const std::string key = to_hex(read_machine_identity(tpm).value().endorsement_key);
    stocktake::Challenge challenge;
    challenge.from = now - minutes(1);
    challenge.until = now + minutes(60);
    challenge.beacons = {{"jurong", crypto::ed25519_public(beacon.settings().key),
                          beacon.settings().place, net::print_endpoint(beacon.local())}};
    challenge.image = std::make_shared<const stocktake::ImageRequirement>(
        stocktake::ImageRequirement{crypto::ed25519_public({{9}}), {stocktake::ImagePcrs{}}, {}});
    const auto list = stocktake::parse_machine_list("Host,GPUs,EK\nnode7,2," + key, "list.csv", {});
    created = stocktake::create_stocktake(challenge, list.value(), random).value();
    restart_collector();
  }

  void restart_collector() {
    const auto store = [this](const std::string& name, ByteView file) -> Outcome<void> {
      if (is_disk_full) return refuse(errc::file_not_written, name);
      answers.emplace_back(file.begin(), file.end());
      return {};
    };
    collector =
        std::make_unique<ImageCollector>(CollectorSetup{created.challenge_file,
                                                        created.challenge,
                                                        created.inventory.machines,
                                                        {{9}},
                                                        store,
                                                        [](const std::string&, const Failure&) {}});
  }

  [[nodiscard]] tpm::Tpm open_listed() const { return tpm::Tpm::open(soft->tcti()).value(); }

  net::HttpResponse send(const std::string& path, ByteView body) {
    if (restarts_always) restart_collector();
    return collector->handle(
        {body.empty() ? "GET" : "POST", path, "", {}, std::string(text_of(body)), ""}, now);
  }

  Outcome<Delivery> boot(const SoftTpm& machine) {
    tpm::Tpm tpm = tpm::Tpm::open(machine.tcti()).value();
    return answer_from_image(
        {tpm, {}, bus, std::bind_front(&AuditImage::send, this), random, [](const std::string&) {
         }});
  }

  [[nodiscard]] stocktake::StocktakeResult judge(
      const stocktake::StocktakeResult* before = nullptr) const {
    stocktake::CompareOptions options;
    options.before = before;
    stocktake::InventoryComparison comparison(
        created.challenge, stocktake::digest_of_challenge(created.challenge_file),
        stocktake::parse_expected(created.list_file).value(), options);
    for (const std::vector<Byte>& answer : answers)
      comparison.take("a.answer", answer);
    return std::move(comparison).finish();
  }

  [[nodiscard]] stocktake::HostStatement genuine_statement() {
    EXPECT_TRUE(boot(*soft));
    return stocktake::parse_answer(answers.at(0)).value().statement;
  }

  [[nodiscard]] Errc fault_of(stocktake::HostStatement statement,
                              const stocktake::BootEvidence& evidence) const {
    statement.boot = std::make_shared<const stocktake::BootEvidence>(evidence);
    const auto verified = stocktake::VerifiedBoot::verify(statement, *created.challenge.image);
    return verified ? Errc{} : verified.error().code;
  }

  crypto::SystemRandom random;
  beacon::testing::RunningBeacon beacon;
  UnixMillis now = beacon.clock.now();
  std::unique_ptr<SoftTpm> soft;
  stocktake::NewStocktake created;
  std::unique_ptr<ImageCollector> collector;
  std::vector<device::PciAccelerator> bus{{"nvidia", "0000:01:00.0", "10de:2329"},
                                          {"nvidia", "0000:02:00.0", "10de:2329"},
                                          {"nvidia", "0000:02:00.4", "10de:2329", "", true}};
  std::vector<std::vector<Byte>> answers;
  bool is_disk_full = false;
  bool restarts_always = false;
};

TEST_F(AuditImage, SurvivesRestartsAndAFullDiskOfTheCollector) {
  is_disk_full = restarts_always = true;
  EXPECT_EQ(boot(*soft).error().subject, "HTTP 507");
  EXPECT_EQ(judge().image->machines[0].reason, errc::image_no_answer);
  is_disk_full = false;
  EXPECT_TRUE(boot(*soft).value().is_accepted);
  EXPECT_TRUE(passes(judge()));
}

TEST_F(AuditImage, RequiresEachOfTheFivePcrs) {
  for (const unsigned pcr : {4U, 9U, 11U, 12U, 13U}) {
    answers.clear();
    soft->extend(pcr);
    EXPECT_FALSE(boot(*soft).value().is_accepted);
    const stocktake::StocktakeResult result = judge();
    EXPECT_EQ(result.image->machines[0].boot->unapproved_pcrs(), std::vector{pcr});
    EXPECT_EQ(basis_of(result).shown(), 0U);
    soft->restart();
  }
  EXPECT_TRUE(boot(*soft));
  EXPECT_TRUE(passes(judge())) << "a wrong boot does not spoil a later one";
}

TEST_F(AuditImage, BindsEveryFindingToTheQuote) {
  const stocktake::HostStatement genuine = genuine_statement();
  EXPECT_EQ(fault_of(genuine, *genuine.boot), Errc{});
  std::vector changed(5, genuine);
  changed[0].challenge[0] ^= 1U;
  changed[1].key = crypto::ed25519_public({{1}});
  changed[2].hall = "north";
  changed[3].description.push_back(' ');
  changed[4].reports.push_back({"a", "nvidia-spdm", {1}, ""});
  for (const stocktake::HostStatement& one : changed)
    EXPECT_EQ(fault_of(one, *genuine.boot), errc::image_quote);
  stocktake::BootEvidence evidence = *genuine.boot;
  evidence.firmware[2][0] ^= 1U;
  EXPECT_EQ(fault_of(genuine, evidence), errc::image_quote);
}

TEST_F(AuditImage, RefusesOtherPcrsWithTheApprovedValues) {
  const stocktake::HostStatement genuine = genuine_statement();
  stocktake::BootEvidence evidence = *genuine.boot;
  evidence.quote = open_listed().quote(0x1FF, findings_digest(genuine)).value();
  EXPECT_EQ(fault_of(genuine, evidence), errc::image_quote);
}

TEST_F(AuditImage, RefusesAKeyOutsideTheListedTpm) {
  const stocktake::HostStatement genuine = genuine_statement();
  const SoftTpm second(SoftTpm::Make::second);
  tpm::Tpm other = tpm::Tpm::open(second.tcti()).value();
  stocktake::BootEvidence evidence = *genuine.boot;
  evidence.quote = other.quote(stocktake::boot_pcr_mask, findings_digest(genuine)).value();
  EXPECT_EQ(fault_of(genuine, evidence), errc::image_quote);

  const auto offer_for = [&](tpm::Tpm& endorser) {
    const auto request = stocktake::print_credential_request(
        {{}, endorser.endorsement_public().value(), other.attestation_public().value()});
    return evidence::parse_tpm_activation(bytes_of(send("/credential", request).body)).value();
  };
  tpm::Tpm listed = open_listed();
  evidence::TpmActivation forged = offer_for(listed);
  EXPECT_FALSE(forged.seed || listed.activate(forged.credential) ||
               other.activate(forged.credential));
  EXPECT_EQ(send("/activation", print_tpm_activation(forged)).status, 400U);
  forged.answer = array_of<32>(other.activate(offer_for(other).credential).value());
  forged.commitment = evidence::activation_commitment(forged.answer);
  forged.answered = now;
  EXPECT_EQ(send("/activation", print_tpm_activation(forged)).status, 400U);
  crypto::SecretSigner impostor(crypto::SecretKey{{1}});
  evidence.activation = sign_tpm_activation(forged, impostor).value();
  EXPECT_EQ(fault_of(genuine, evidence), errc::image_key_unbound);
}

TEST_F(AuditImage, DoesNotAddUpTheSlotsOfSeveralBoots) {
  for (const char* const slot : {"0000:01:00.0", "0000:02:00.0"}) {
    bus = {{"nvidia", slot, "10de:2329"}};
    EXPECT_TRUE(boot(*soft));
  }
  EXPECT_EQ(basis_of(judge()).shown(), 1U);
  EXPECT_EQ(judge().image->machines[0].reason, errc::image_gpus_differ);
}

TEST_F(AuditImage, KeepsAChangeOfFirmwareVisibleInLaterStocktakes) {
  soft->extend(2);
  EXPECT_TRUE(boot(*soft));
  stocktake::StocktakeResult result = judge();
  EXPECT_TRUE(passes(result));
  answers.clear();
  soft->extend(2);
  EXPECT_TRUE(boot(*soft));
  for (int later = 0; later < 2; ++later) {
    const auto before = stocktake::parse_judgement(to_json(result)).value();
    result = judge(&before);
    EXPECT_EQ(result.image->machines[0].changed_pcrs, std::vector{2U});
    EXPECT_EQ(basis_of(result).differing(), 2U);
  }
}

TEST_F(AuditImage, IsNotCrowdedOutOrSpoiledByOtherSenders) {
  stocktake::HostStatement ordinary = genuine_statement();
  answers.clear();
  ordinary.boot.reset();
  ordinary.key = crypto::ed25519_public({{1}});
  for (std::size_t i = 0; i <= ImageCollector::other_answers_max; ++i) {
    ordinary.hall = std::to_string(i);
    send("/answer", stocktake::print_answer(sign_statement(ordinary, {{1}}), {}));
  }
  EXPECT_EQ(answers.size(), ImageCollector::other_answers_max);
  EXPECT_EQ(judge().hosts[0].reason.code, errc::image_required);
  EXPECT_TRUE(boot(*soft));
  EXPECT_TRUE(passes(judge()));
}

TEST_F(AuditImage, GetsTheChallengeOnlyWithinTheWindow) {
  for (const UnixMillis time : {now - minutes(2), now + minutes(61)}) {
    now = time;
    EXPECT_EQ(send("/challenge", {}).status, 403U);
  }
}

}  // namespace
}  // namespace daymark::inspection
