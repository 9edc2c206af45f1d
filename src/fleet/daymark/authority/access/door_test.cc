// The rights of every role at every route, against a table of its own.
#include "daymark/authority/access/door.h"

#include <map>

#include <gtest/gtest.h>

#include "daymark/authority/access/key_login.h"
#include "daymark/authority/authority.h"
#include "daymark/authority/chip_testing.h"
#include "daymark/authority/protocol/grants_testing.h"
#include "daymark/authority/routes/routes.h"
#include "daymark/base/hex.h"

namespace daymark::authority {
namespace {

/// o operator, s signer, a agent, u auditor, m monitor, n newcomer; * everybody. An admin (d) may
/// also do what an operator may.
const std::map<std::string, std::string> rights{
    {"GET /healthz", "*"},
    {"GET /readyz", "om"},
    {"GET /metrics", "om"},
    {"GET /charter", "*"},
    {"POST /orders", "os"},
    {"GET /orders", "osu"},
    {"GET /orders/*", "osu"},
    {"GET /orders/*/message", "osau"},
    {"GET /orders/*/appeals", "osau"},
    {"POST /appeals", "os"},
    {"GET /appeals/*", "osu"},
    {"POST /findings", "os"},
    {"GET /findings", "osu"},
    {"GET /findings/*", "osu"},
    {"GET /feed", "oau"},
    {"POST /sync", "a"},
    {"GET /slots", "osu"},
    {"POST /admissions/group", "os"},
    {"POST /renewals", "a"},
    {"POST /renewals/group", "o"},
    {"POST /batches", "o"},
    {"GET /batches/*/leaves", "osu"},
    {"POST /geofences", "os"},
    {"GET /geofences/*", "osu"},
    {"GET /limits", "osau"},
    {"POST /consequences", "os"},
    {"GET /chips/*/future", "osau"},
    {"GET /leaves/*", "osau"},
    {"GET /leaves/*/*", "oau"},
    {"POST /receipts", "oa"},
    {"POST /attestations", "a"},
    {"POST /ranging/*", "a"},
    {"POST /verdicts", "u"},
    {"GET /batches/draft", "os"},
    {"POST /batches/draft", "os"},
    {"GET /chips", "osu"},
    {"POST /chips", "o"},
    {"GET /chips/*", "osu"},
    {"GET /chips/*/attestation", "oau"},
    {"GET /chips/*/receipts", "oau"},
    {"GET /chips/*/ranging", "oau"},
    {"GET /standings", "osu"},
    {"GET /enrolments", "osu"},
    {"GET /statements", "ou"},
    {"GET /usage", "ou"},
    {"GET /memberships", "osu"},
    {"GET /usage/collection", "osau"},
    {"POST /usage/collection", "osa"},
    {"GET /usage/charters", "ou"},
    {"POST /usage/summaries", "ou"},
    {"POST /usage/heads", "o"},
    {"GET /usage/hours", "ou"},
    {"GET /usage/wrapped-key", "d"},
    {"POST /usage/wrapped-key", "d"},
    {"POST /usage/commitments", "o"},
    {"GET /grants", "d"},
    {"POST /grants", "d"},
    {"POST /revocations", "d"},
    {"POST /join", "n"},
    {"GET /admissions", "osu"},
    {"POST /admissions", "osa"},
    {"GET /helpers", "osau"},
    {"GET /helpers/invited", "osu"},
    {"POST /declines", "o"},
    {"POST /helpers", "oa"},
    {"GET /problems", "osaum"},
    {"GET /amendments/*", "osau"},
    {"GET /proposals", "os"},
    {"POST /proposals", "os"},
    {"POST /proposals/declines", "os"},
    {"POST /batches/draft/refusal", "os"},
    {"GET /names", "osau"},
    {"POST /names", "a"},
    {"GET /denials", "osu"},
    {"GET /denials/*", "osu"},
    {"POST /denials", "os"},
    {"POST /restorations", "o"},
    {"POST /retirements", "os"},
};

constexpr std::string_view letters = "osaumnd";

class DoorTest : public ::testing::Test {
 protected:
  net::HttpResponse ask(std::string_view method, std::string_view path,
                        const std::string& authorization, std::string body = "") {
    net::HttpRequest request;
    request.method = method;
    request.path = path.substr(0, path.find('?'));
    request.query = path.contains('?') ? path.substr(path.find('?') + 1) : "";
    request.body = std::move(body);
    if (!authorization.empty()) request.headers.push_back({"authorization", authorization});
    return authority.handle(request);
  }

  static std::string bearer(const std::string& credential) { return "Bearer " + credential; }

  static std::string path_of(const Route& route) {
    std::string out(route.pattern);
    for (std::size_t star = out.find('*'); star != std::string::npos; star = out.find('*'))
      out.replace(star, 1, std::string(64, '0'));
    return out;
  }

  /// The status, and whether the refusal has this name.
  static bool is(const net::HttpResponse& answer, unsigned status, std::string_view name) {
    return answer.status == status &&
           answer.body.contains("\"name\":\"" + std::string(name) + "\"");
  }

  testing::Fleet fleet;
  governor::testing::Device& one = fleet.enrol(1);
  governor::testing::Device& two = fleet.enrol(2);
  testing::KeyRing ring{fleet.office.world.random()};
  Authority authority{{fleet.office.records.get(), &fleet.office.archive,
                       fleet.office.publisher.get(), fleet.office.renewals.get(),
                       &fleet.office.clock, &fleet.office.world.random(),
                       fleet.office.world.encoded_charter(), &ring}};
};

TEST_F(DoorTest, TheTableOfRoutesGivesTheseRights) {
  EXPECT_EQ(routes().size(), rights.size());
  for (const Route& route : routes()) {
    const std::string name = std::string(route.method) + " " + std::string(route.pattern);
    ASSERT_TRUE(rights.contains(name)) << name;
    const std::string& wanted = rights.at(name);
    EXPECT_EQ(route.roles.is_public(), wanted == "*") << name;
    // No anonymous writes.
    EXPECT_FALSE(route.roles.is_public() && route.method != "GET") << name;
    for (const Role role : all_roles) {
      const bool may = wanted == "*" || wanted.contains(letters[static_cast<std::size_t>(role)]) ||
                       (role == Role::admin && wanted.contains('o'));
      EXPECT_EQ(route.roles.has(role), may) << name << " " << name_of(role);
    }
  }
}

TEST_F(DoorTest, AnAdminGrantsAndRevokesByTheHashAlone) {
  const std::string admin = bearer(ring.grant(Role::admin));
  const std::string fresh = make_credential(fleet.office.world.random());
  const std::string hash = to_hex(credential_hash(fresh).value());
  const auto grant = [&](const std::string& scope) {
    return ask("POST", "/grants", admin, R"({"sha256":")" + hash + R"(",)" + scope + "}").status;
  };
  for (const char* wrong : {R"("role":"king")", R"("role":"agent")", R"("role":"agent","chip":"x")",
                            R"("role":"auditor","chip":"any")"})
    EXPECT_EQ(grant(wrong), 400U) << wrong;
  EXPECT_EQ(ask("GET", "/chips", bearer(fresh)).status, 401U);
  EXPECT_EQ(grant(R"("role":"auditor")"), 200U);
  EXPECT_EQ(grant(R"("role":"admin")"), 400U);
  EXPECT_EQ(ask("GET", "/chips", bearer(fresh)).status, 200U);
  EXPECT_FALSE(ask("GET", "/grants", admin).body.contains(hash));
  const std::string revocation = R"({"id":")" + hash.substr(0, 16) + R"("})";
  EXPECT_TRUE(ask("POST", "/revocations", admin, revocation).body.contains("true"));
  EXPECT_EQ(ask("GET", "/chips", bearer(fresh)).status, 401U);
}

TEST_F(DoorTest, EveryRouteLetsInThoseRolesAlone) {
  for (const Role role : all_roles) {
    const std::string credential = bearer(ring.grant(role));
    for (const Route& route : routes()) {
      const net::HttpResponse answer = ask(route.method, path_of(route), credential);
      EXPECT_EQ(is(answer, 403, "authority_role_denied"),
                !route.roles.has(role) || testing::needs_own_chip(role, route.pattern))
          << route.method << " " << route.pattern << " " << name_of(role);
      EXPECT_NE(answer.status, 401U);
    }
  }
}

TEST_F(DoorTest, APartysKeyHasTheRightsOfASignerAndReadsStates) {
  order::testing::World& world = fleet.office.world;
  crypto::SecretSigner key(world.party("maker").spare.sign);
  const std::string login = bearer(make_key_login(world.charter().fleet, world.now, key).value());
  const std::set<std::string_view> states{"/feed", "/leaves/*/*", "/chips/*/attestation",
                                          "/chips/*/receipts", "/statements"};
  for (const Route& route : routes()) {
    const net::HttpResponse answer = ask(route.method, path_of(route), login);
    const bool is_allowed = route.roles.has(Role::signer) || states.contains(route.pattern);
    EXPECT_EQ(is(answer, 403, "authority_role_denied"), !is_allowed)
        << route.method << " " << route.pattern;
    EXPECT_NE(answer.status, 401U);
  }
  world.now = world.now + key_login_lifetime;
  EXPECT_TRUE(is(ask("GET", "/proposals", login), 401, "authority_key_refused"));
}

TEST_F(DoorTest, WithoutACredentialOnlyThePublicRoutesAnswer) {
  const std::string known = ring.grant(Role::auditor);
  const std::string foreign = make_credential(fleet.office.world.random());
  for (const Route& route : routes()) {
    const std::string path = path_of(route);
    const bool open = route.roles.is_public();
    for (const std::string& none : {std::string(), "Basic " + known, known, std::string("Bearer")})
      EXPECT_EQ(is(ask(route.method, path, none), 401, "authority_credential_missing"), !open);
    for (const std::string& unknown : {foreign, known + "0", std::string("x"), std::string()})
      EXPECT_EQ(is(ask(route.method, path, bearer(unknown)), 401, "authority_credential_unknown"),
                !open);
  }
  EXPECT_EQ(ask("GET", "/checkpoint", "").status, 200U);
  EXPECT_EQ(ask("GET", "/chips", "bEARER " + known).status, 200U);
}

TEST_F(DoorTest, A401NamesItsSchemeAndRepeatsNoSecret) {
  const std::string foreign = make_credential(fleet.office.world.random());
  ring.grant(Role::auditor);
  const net::HttpResponse answer = ask("POST", "/orders", bearer(foreign));
  EXPECT_EQ(net::header_of(answer.headers, "WWW-Authenticate"), "Bearer realm=\"daymark\"");
  EXPECT_FALSE(answer.body.contains(foreign.substr(foreign.size() - 64)));
  const std::string monitor = ring.grant(Role::monitor);
  EXPECT_FALSE(ask("GET", "/chips", bearer(monitor)).body.contains(monitor));
}

TEST_F(DoorTest, AnUnprovisionedAuthorityAcceptsNoWrites) {
  const std::string foreign = make_credential(fleet.office.world.random());
  for (const Route& route : routes()) {
    const bool open = route.roles.is_public();
    for (const std::string& shown : {std::string(), bearer(foreign)})
      EXPECT_EQ(is(ask(route.method, path_of(route), shown), 401, "authority_unprovisioned"),
                !open);
  }
  EXPECT_EQ(ask("GET", "/healthz", "").status, 200U);
}

TEST_F(DoorTest, RevokedMeansOutside) {
  const std::string credential = ring.grant(Role::auditor);
  ring.grant(Role::auditor);
  EXPECT_EQ(ask("GET", "/chips", bearer(credential)).status, 200U);
  ring.revoke(credential);
  EXPECT_TRUE(is(ask("GET", "/chips", bearer(credential)), 401, "authority_credential_unknown"));
}

TEST_F(DoorTest, AnAgentSpeaksForItsOwnChip) {
  const std::string mine = bearer(ring.grant(Role::agent, one.chip.id));
  const std::string any = bearer(ring.grant(Role::agent));
  for (governor::testing::Device* device : {&one, &two}) {
    const std::string id = to_hex(device->chip.id.view());
    const bool own = device == &one;
    const auto expect_own = [&](std::string_view method, const std::string& path,
                                ByteView body = {}) {
      const std::string content(text_of(body));
      EXPECT_EQ(is(ask(method, path, mine, content), 403, "authority_chip_denied"), !own) << path;
      EXPECT_FALSE(ask(method, path, any, content).body.contains("authority_chip_denied"));
    };
    expect_own("GET", "/feed?chip=" + id + "&fleet=0&own=0");
    expect_own("GET", "/leaves/" + id);
    expect_own("GET", "/leaves/" + id + "/1");
    expect_own("POST", "/ranging/" + id);
    expect_own("POST", "/renewals", device->client().request_renewal().value());
    expect_own("POST", "/receipts", fleet.receipts[own ? 0 : 1]);
    expect_own("POST", "/attestations", device->client().attest(Digest{1}).value().bytes);
  }
}

TEST_F(DoorTest, AnAgentWithAForgedStatementIsRefusedByItsSignature) {
  const std::string mine = bearer(ring.grant(Role::agent, one.chip.id));
  auto request = one.client().request_renewal().value();
  request.back() ^= 1U;
  EXPECT_GE(ask("POST", "/renewals", mine, std::string(text_of(request))).status, 400U);
  EXPECT_FALSE(fleet.office.renewals->chips().at(0)->has_asked());
}

}  // namespace
}  // namespace daymark::authority
