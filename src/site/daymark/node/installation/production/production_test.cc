#include "daymark/node/installation/production/production.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/production/party_access.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/charter/outside_control.h"

namespace daymark::installation {

namespace {

using authority::HelperKind;
using ItemNames = std::vector<std::string>;

/// A trial for which everything that production needs is ready.
struct Production : ::testing::Test {
  Production() {
    EXPECT_TRUE(create_installation(home, {}, now, random));
    encoded = read_file(home.charter()).value();
    charter = order::parse_charter(encoded).value();
    EXPECT_TRUE(make_folder(request.parties));
    for (const char* name : {"owner", "owner-spare", "maker", "regulator", "authority"})
      give(crypto::generate_keys(name, random));
    join(HelperKind::witness, 3);
    join(HelperKind::mirror, 2);
    join(HelperKind::beacon, 4);
  }

  void give(const crypto::KeyPair& keys) const {
    EXPECT_TRUE(write_text(request.parties + "/" + keys.name + ".pub",
                           crypto::print_public_keys(crypto::public_keys(keys))));
  }

  void join(HelperKind kind, int count) {
    for (int i = 0; i < count; ++i) {
      const auto& keys = service_keys.emplace_back(
          crypto::generate_keys(unique_name(std::string(name_of(kind)).c_str(), random), random));
      const std::string address = "192.0.2." + std::to_string(10 + service_keys.size()) + ":7200";
      requests.helpers.push_back({kind,
                                  keys.name,
                                  crypto::ed25519_public(keys.sign),
                                  kind == HelperKind::beacon ? address : "http://" + address,
                                  {i, i},
                                  now});
    }
    requests.invited = requests.helpers;
  }

  Outcome<ProductionPlan> plan() {
    const std::vector<LocalKey> local = find_secret_keys(home.root());
    const auto responds = [&](const std::string& url, const std::string&) { return url != down; };
    const auto pings = [&](const std::string& address) { return address != down; };
    return plan_production(
        request,
        {charter, requests, local, "https://192.0.2.1:7100", responds, pings, now, issues_licences},
        random);
  }

  ItemNames missing() {
    const ProductionPlan planned = plan().value();
    ItemNames out;
    for (const ChecklistItem& one : planned.checklist) {
      EXPECT_EQ(one.met, one.fix.empty()) << one.item;
      if (!one.met) out.push_back(one.item);
    }
    EXPECT_EQ(planned.charter.empty(), !out.empty());
    return out;
  }

  TemporaryDirectory root = TemporaryDirectory::make().value();
  Directory home{root.path() + "/home"};
  UnixMillis now{1'800'000'000'000};
  crypto::SystemRandom random;
  std::vector<Byte> encoded;
  order::Charter charter;
  ProductionRequest request{root.path() + "/parties", {}};
  client::JoinRequests requests;
  std::vector<crypto::KeyPair> service_keys;
  std::string down;
  bool issues_licences = true;
};

TEST_F(Production, GivesAFairCharterWithoutAnyLocalKey) {
  const std::vector<Byte> planned = plan().value().charter;
  const order::Charter next = order::parse_charter(planned).value();
  EXPECT_FALSE(next.trial);
  EXPECT_EQ(next.faults, 1U);
  EXPECT_EQ(next.silence.action, order::OnSilence::lapse);
  EXPECT_TRUE(order::judge_charter(next, now).findings.empty());
  for (const authority::Helper& one : requests.helpers)
    EXPECT_TRUE(is_named_by(next, one)) << one.name;
  const std::vector<LocalKey> local = find_secret_keys(home.root());
  EXPECT_EQ(local_services(charter, local).size(), 4U);
  EXPECT_EQ(local_services(next, local), ItemNames());
  for (const LocalKey& one : local)
    EXPECT_FALSE(next.party_of(crypto::key_id(one.key))) << one.file;
}

TEST_F(Production, AdoptsTheOwnerControlledProfileUnlessSomethingContradictsIt) {
  request.owner_controlled = true;
  const std::vector<Byte> planned = plan().value().charter;
  EXPECT_TRUE(order::outside_control(order::parse_charter(planned).value()).owner_controlled);
  request.silence = order::OnSilence::lapse;
  EXPECT_EQ(missing(), ItemNames{"profile"});
  request.silence.reset();
  charter.quorums[static_cast<std::size_t>(order::OrderKind::policy)] =
      "group both all maker regulator\nquorum both";
  EXPECT_EQ(missing(), (ItemNames{"charter", "profile"}));
  request.owner_controlled = false;
  EXPECT_EQ(missing(), ItemNames{"charter"});
}

TEST_F(Production, KeepsTheProfileOfAnOwnerControlledTrial) {
  home = Directory(root.path() + "/owned");
  ASSERT_TRUE(create_installation_with(home, {}, now, random, {"", true}));
  encoded = read_file(home.charter()).value();
  charter = order::parse_charter(encoded).value();
  const std::vector<Byte> planned = plan().value().charter;
  const order::Charter next = order::parse_charter(planned).value();
  EXPECT_FALSE(next.trial);
  EXPECT_TRUE(order::judge_charter(next, now).findings.empty());
  EXPECT_TRUE(order::outside_control(next).owner_controlled);
  request.silence = order::OnSilence::lapse;
  EXPECT_TRUE(plan().value().notes.back().contains("no longer owner-controlled"));
}

TEST_F(Production, ListsEverythingThatIsMissing) {
  requests = {};
  std::filesystem::remove(request.parties + "/owner-spare.pub");
  std::filesystem::remove(request.parties + "/maker.pub");
  ASSERT_TRUE(write_text(request.parties + "/regulator.pub", "not a key"));
  EXPECT_EQ(missing(),
            (ItemNames{"owner", "maker", "regulator", "witnesses", "mirrors", "beacons"}));
  request.parties += "-mistyped";
  EXPECT_EQ(plan().error().error.code, errc::usage_wrong);
}

TEST_F(Production, DoesNotCountWhatIsOnTheAuthoritysMachine) {
  const std::string nested = home.part("new");
  ASSERT_TRUE(make_folder(nested));
  const crypto::KeyPair spare = crypto::generate_keys("maker-spare", random);
  give(spare);
  ASSERT_TRUE(crypto::write_keys(spare, nested));
  ASSERT_TRUE(crypto::write_keys(service_keys.at(0), nested));
  requests.helpers.at(3).address = "http://192.0.2.1:7300";
  requests.helpers.at(5).address = "127.0.0.1:7400";
  requests.invited = requests.helpers;
  EXPECT_EQ(missing(), (ItemNames{"maker", "witnesses", "mirrors", "beacons"}));
}

TEST_F(Production, NeedsInvitedServicesThatRespond) {
  requests.invited.erase(requests.invited.begin());
  down = requests.helpers.at(3).address;
  EXPECT_EQ(missing(), (ItemNames{"witnesses", "reachable"}));
}

TEST_F(Production, NeedsBeaconsThatRespond) {
  requests.announced = requests.helpers;
  EXPECT_EQ(missing(), ItemNames{});
  ASSERT_EQ(requests.helpers.back().kind, HelperKind::beacon);
  down = requests.helpers.back().address;
  EXPECT_EQ(missing(), ItemNames{"reachable"});
}

TEST_F(Production, NeedsEnoughBeaconsForTheFaults) {
  request.faults = 2;
  EXPECT_EQ(missing(), ItemNames{"beacons"});
  join(HelperKind::beacon, 3);
  request.faults.reset();
  const std::vector<Byte> planned = plan().value().charter;
  EXPECT_EQ(order::parse_charter(planned).value().faults, 2U);
}

TEST_F(Production, RefusesOneKeyForTwoParties) {
  crypto::KeyPair keys = crypto::generate_keys("owner", random);
  give(keys);
  keys.name = "maker";
  give(keys);
  EXPECT_EQ(missing(), ItemNames{"charter"});
}

TEST_F(Production, RefusesTheKeyOfAnotherParty) {
  std::filesystem::rename(request.parties + "/maker.pub", request.parties + "/regulator-spare.pub");
  std::filesystem::copy_file(request.parties + "/owner-spare.pub", request.parties + "/maker.pub");
  EXPECT_EQ(missing(), (ItemNames{"maker", "regulator"}));
  EXPECT_TRUE(plan()->checklist.at(1).text.contains("for the party owner, not for maker"));
  EXPECT_EQ(create_installation(Directory(root.path() + "/new"), {}, now, random, request.parties)
                .error()
                .error.code,
            errc::usage_wrong);
}

TEST_F(Production, NeedsNoDirectoryOnceTheKeysAreElsewhere) {
  request.parties.clear();
  EXPECT_EQ(missing(), (ItemNames{"owner", "maker", "regulator", "authority"}));
  for (const LocalKey& one : find_secret_keys(home.root()))
    if (charter.party_of(crypto::key_id(one.key))) std::filesystem::remove(one.file);
  EXPECT_EQ(missing(), ItemNames{});
}

TEST_F(Production, NotesThatNoLicencesAreIssued) {
  EXPECT_FALSE(plan()->notes.front().contains("--enforce"));
  issues_licences = false;
  EXPECT_TRUE(plan()->notes.front().contains("`daymark up --detach --enforce`"));
}

TEST_F(Production, RecognisesItsOwnPendingAmendmentOnly) {
  requests.pending = {plan().value().charter, now + days(3)};
  requests.admitted.assign(requests.helpers.rbegin(), requests.helpers.rend());
  requests.helpers.clear();
  EXPECT_EQ(missing(), ItemNames());
  request.silence = order::OnSilence::observe;
  EXPECT_EQ(missing(), ItemNames{"amendment"});
}

TEST_F(Production, WritesAnAccessDirectoryThatCanBeMoved) {
  const Directory out(root.path() + "/out");
  const Context context{"https://192.0.2.1:7100", "operator", home.charter(), "", true, {}, "pin"};
  Settings saved = read_settings(home).value();
  saved.tls_pin = "pin";
  saved.advertised = "https://fleet.example.org";
  ASSERT_TRUE(write_text(home.settings(), print_settings(saved)));
  for (int i = 0; i < 2; ++i)
    ASSERT_TRUE(write_party_access(home, context, out));
  const Directory moved(root.path() + "/moved");
  std::filesystem::rename(out.root(), moved.root());
  const Context read = read_context(moved).value().value();
  EXPECT_EQ(read.tls_pin, "pin");
  EXPECT_EQ(read.authority, saved.advertised);
  EXPECT_EQ(read_file(read.charter).value(), encoded);
  EXPECT_EQ(read.credential, "");
  EXPECT_FALSE(write_party_access(home, context, home));
}

}  // namespace

}  // namespace daymark::installation
