// An authority on loopback, with a client that has the operator's role. For tests only.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daymark/authority/client/amendment.h"
#include "daymark/authority/services_testing.h"

namespace daymark::client::testing {

using authority::testing::verdict;
using order::testing::World;

class ClientTest : public authority::testing::ServicesTest {
 protected:
  ClientTest() { grant(*served); }

  [[nodiscard]] World& world() { return office.world; }

  static Outcome<void> approve_any(const order::OrderFile& /*file*/, OrderSource /*source*/) {
    return {};
  }

  /// Signs with the keys of these parties. The result is valid until the next call.
  [[nodiscard]] Signing signing_as(std::initializer_list<std::string> parties) {
    keys.clear();
    for (const std::string& name : parties)
      keys.push_back(std::make_unique<crypto::SecretSigner>(world().party(name).key.sign));
    return {world().charter(), keys, world().now, random, approve_any};
  }

  Outcome<std::string> sign_and_submit(order::OrderFile file,
                                       std::initializer_list<std::string> parties) {
    world().sign(file, parties);
    return server.submit(order::print_order_file(file));
  }

  authority::testing::QuickFolder directory;
  std::unique_ptr<authority::testing::Served> served = serve(directory.path() + "/a", "").value();
  authority::AuthorityClient server{served->http->url(), {credential}};
  authority::AuthorityClient host{served->http->url(), {agent}};
  std::vector<std::unique_ptr<crypto::Signer>> keys;
};

}  // namespace daymark::client::testing
