// Services of one fleet on any stores, served over loopback, with witnesses in memory. Tests only;
// link daymark_order_testing.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <thread>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/licences/renewal_testing.h"
#include "daymark/authority/service.h"
#include "daymark/authority/serving_testing.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/reader.h"
#include "daymark/crypto/random.h"
#include "daymark/order/order_file.h"

namespace daymark::authority::testing {

/// Whether it comes true within half a minute.
template <class Condition>
[[nodiscard]] bool comes_true(const Condition& condition) {
  for (int tries = 0; tries < 3000; ++tries) {
    if (condition()) return true;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return false;
}

/// A service without chores: nothing is published or drafted unless the test asks.
struct Served {
  [[nodiscard]] Authority& authority() const { return service->authority(); }

  ServerOptions options;
  std::unique_ptr<Service> service;
  std::unique_ptr<Serving> http;
};

class ServicesTest : public ::testing::Test {
 protected:
  /// Either may be empty.
  [[nodiscard]] Outcome<std::unique_ptr<Served>> serve(const std::string& folder,
                                                       const std::string& store) {
    auto out = std::make_unique<Served>();
    out->options.folder = folder;
    out->options.store = store;
    out->options.rate = {1'000'000, 1'000'000};
    DAYMARK_TRY(out->service, open_service({out->options, *clock, random, watch, charter, signer,
                                            office.peer_access()}));
    out->http = std::make_unique<Serving>(std::bind_front(&Authority::handle, &out->authority()));
    DAYMARK_CHECK(out->service->begin(out->http->url()));
    return out;
  }

  /// Grants `credential` to an operator and `agent` to any chip.
  void grant(const Served& at) {
    for (const auto& [role, text] :
         {std::pair(Role::fleet_operator, credential), std::pair(Role::agent, agent)}) {
      ASSERT_EQ(verdict(at.service->grants().add({{role, {}}, credential_hash(text).value(), {}})),
                "ok");
    }
  }

  [[nodiscard]] net::HttpResponse get(const Served& at, const std::string& path) const {
    return net::http_get(at.http->url() + path, {credential}, {}).value();
  }

  [[nodiscard]] nlohmann::json get_json(const Served& at, const std::string& path) const {
    return nlohmann::json::parse(get(at, path).body);
  }

  [[nodiscard]] net::HttpResponse post(const Served& at, const std::string& path,
                                       ByteView body) const {
    const std::string& shown = path == "/renewals" ? agent : credential;
    return net::http_post(at.http->url() + path, {text_of(body)}, {shown}, {}).value();
  }

  /// As Office::submit.
  net::HttpResponse submit(const Served& at, order::OrderFile file,
                           std::initializer_list<std::string> names) {
    const order::OrderFile unsigned_file = file;
    office.world.sign(file, names);
    net::HttpResponse out = post(at, "/orders", order::print_order_file(file));
    (void)office.world.prove(unsigned_file, names);
    office.world.now = office.world.now + seconds(1);
    return out;
  }

  void enrol(const Served& at, std::uint64_t chip) {
    const auto answer = submit(at, office.world.enrol(order::testing::World::chip(chip), Digest{1}),
                               {"owner", "authority"});
    ASSERT_EQ(answer.status, 200U) << answer.body;
  }

  net::HttpResponse submit_policy(const Served& at) {
    return submit(at, office.world.policy({}), {"owner", "regulator-a"});
  }

  [[nodiscard]] unsigned renew(const Served& at, const Asking& asking) const {
    return post(at, "/renewals", signed_request(asking)).status;
  }

  /// Drafts, signs and submits a batch.
  void license(const Served& at) {
    const net::HttpResponse drafted = post(at, "/batches", bytes_of(terms));
    ASSERT_EQ(drafted.status, 200U) << drafted.body;
    cbor::Reader reader(bytes_of(drafted.body));
    ASSERT_TRUE(reader.enter_array_of(3));
    order::OrderFile file =
        order::parse_order_file(reader.read_bytes(1, order::order_file_size_max).value()).value();
    office.world.sign(file, {"authority"});
    ASSERT_EQ(post(at, "/orders", order::print_order_file(file)).status, 200U);
  }

  /// Whether the chip's newest leaf answers this request.
  [[nodiscard]] static bool is_answered(const Served& at, const Asking& asking) {
    Authority& authority = at.authority();
    const auto lock = authority.lock();
    const ChipRecord chip =
        authority.chips().chip(order::testing::World::chip(asking.chip).id).value();
    const LeafRecord leaf = authority.leaves().newest(chip).value().value();
    return order::parse_leaf(leaf.leaf)->request == order::request_hash(signed_request(asking));
  }

  Office office;
  Clock* clock = &office.clock;  ///< For the services that are opened from now on.
  crypto::SystemRandom random;
  PeerWatch watch;
  std::vector<Byte> charter = office.world.encoded_charter();
  tlog::NoteSigner signer = office.log_signer();
  std::string credential = make_credential(random);
  std::string agent = make_credential(random);
  std::string terms = R"({"validity_s": 3600, "allowance_teraops": 9})";
};

}  // namespace daymark::authority::testing
