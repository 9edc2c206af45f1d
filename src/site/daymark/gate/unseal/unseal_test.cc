// A host requests a key from the owner's server and decrypts the data.
#include <atomic>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/serving_testing.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/manual_clock.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/gate/unseal/key_client.h"
#include "daymark/gate/unseal/key_server.h"
#include "daymark/gate/unseal/request.h"
#include "daymark/sealing/sealing_testing.h"

namespace daymark::unseal {

namespace {

using governor::testing::verdict;

class UnsealTest : public ::testing::Test {
 protected:
  [[nodiscard]] std::string at(const std::string& name) const { return root.path() + "/" + name; }

  [[nodiscard]] static std::string policy_for_chip(std::uint64_t chip) {
    return R"({"chips": [")" + to_hex(order::testing::World::chip(chip).id.view()) +
           R"("], "lasts": "8h"})";
  }

  void seal(const std::string& policy) {
    ASSERT_TRUE(write_text(at("data"), "secret"));
    const auto paths = sealing::resolve_seal_paths({at("data"), {}, {}}).value();
    ASSERT_EQ(verdict(sealing::seal_data(paths, policy, random, proceed)), "ok");
    header = sealing::open_sealed(paths.out).value().found;
    access.bearer =
        authority::read_credential(ensure_host_credential(at("hosts"), clock.now(), random).value())
            .value();
  }

  Outcome<std::vector<Byte>> ask_owner(ByteView request) {
    const auto count = [this](const auto&, const auto&) { ++decisions; };
    KeyServer server(sealing::ReleaseService::open(at("data.key"), zones).value(),
                     {"", at("hosts"), count}, clock, random);
    const authority::testing::Serving http(std::bind_front(&KeyServer::handle, &server));
    return fetch_grant(request, http.url(), access);
  }

  Outcome<OpenedRelease> open(ByteView grant) {
    return open_release(
        at("data.sealed"), grant, keys, [&](const ChipId&) { return inputs.governor; }, random);
  }

  TemporaryDirectory root = TemporaryDirectory::make().value();
  sealing::testing::GovernedHost host;
  ManualClock clock{&host.world.now};
  crypto::SeededRandom random{4};
  RequestKeys keys{at("keys")};
  RequestInputs inputs{
      [this](ByteView request) { return host.device.exchange(request); },
      [](const auto&, const auto&) { return refuse(errc::authority_refused, "authority"); },
      {},
      {}};
  sealing::ZoneOf zones = sealing::testing::shipped_zone;
  sealing::ReportProgress proceed = [](std::uint64_t) { return Outcome<void>(); };
  sealing::FoundHeader header;
  net::HttpAccess access;
  std::atomic<int> decisions{0};
};

TEST_F(UnsealTest, AGrantDecryptsTheDataUntilItExpires) {
  seal(policy_for_chip(1));
  const PendingRequest request = make_request(header, inputs, keys, random).value();
  EXPECT_EQ(verdict(predict_answer(request.file, header, zones, clock.now())), "ok");
  const std::vector<Byte> grant = ask_owner(request.file).value();
  const OpenedRelease opened = open(grant).value();
  EXPECT_EQ(decrypt(opened, at("out"), proceed).value().bytes, 6U);
  EXPECT_EQ(read_text(at("out")).value(), "secret");

  const ReleaseTimer timer(clock, opened.grant.life);
  EXPECT_GT(timer.left(), hours(7));
  host.device.live(hours(9));
  EXPECT_LT(timer.left(), Millis{0});
  EXPECT_EQ(verdict(open(grant)), "grant_over");
  EXPECT_EQ(verdict(open(grant)), "grant_key") << "the expired key was erased";
}

TEST_F(UnsealTest, TheHostLearnsWhichClauseRefusedIt) {
  seal(policy_for_chip(2));
  const PendingRequest request = make_request(header, inputs, keys, random).value();
  const Failure predicted = predict_answer(request.file, header, zones, clock.now()).error();
  const Failure refused = ask_owner(request.file).error();
  EXPECT_EQ(refused.subject, "policy.chips");
  EXPECT_EQ(refused.error.code, predicted.error.code);
  EXPECT_EQ(decisions, 1);
}

TEST_F(UnsealTest, TheServerDecidesNothingForAnUnknownCredential) {
  seal(policy_for_chip(1));
  access.bearer = authority::make_credential(random);
  EXPECT_FALSE(ask_owner(make_request(header, inputs, keys, random).value().file));
  EXPECT_EQ(decisions, 0);
}

TEST_F(UnsealTest, AFailedRequestLeavesNoKey) {
  seal(R"({"charter": ")" + host.fingerprint() + R"(", "lasts": "8h"})");
  EXPECT_EQ(verdict(make_request(header, inputs, keys, random)), "authority_refused");
  EXPECT_TRUE(std::filesystem::is_empty(at("keys")));
}

}  // namespace

}  // namespace daymark::unseal
