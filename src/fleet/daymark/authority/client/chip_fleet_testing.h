// An authority with hosts that join and report the names of their GPUs. For tests only.
#pragma once

#include <random>
#include <string>
#include <vector>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/client_testing.h"
#include "daymark/authority/client/drafting.h"
#include "daymark/authority/client/join_requests.h"
#include "daymark/order/content_writer.h"

namespace daymark::client::testing {

class ChipFleetTest : public ClientTest {
 protected:
  static ChipId id(std::uint64_t chip) { return World::chip(chip).id; }

  static std::string hex(std::uint64_t chip) { return to_hex(id(chip).view()); }

  authority::AuthorityClient new_host() {
    const std::string secret = authority::make_credential(random);
    EXPECT_TRUE(
        served->service->grants().add({authority::GrantScope::of_host(authority::Purpose::host),
                                       authority::credential_hash(secret).value(),
                                       {}}));
    return authority::AuthorityClient(served->http->url(), {secret});
  }

  static Outcome<std::string> report(const authority::AuthorityClient& from, std::uint64_t chip,
                                     const std::string& label) {
    const std::size_t slash = label.find('/');
    const nlohmann::json body{{"host", label.substr(0, slash)},
                              {"chips", {{hex(chip), label.substr(slash + 1)}}}};
    return from.post("/names", bytes_of(body.dump()), "application/json");
  }

  /// An empty label is not reported.
  authority::Admission bring(const authority::AuthorityClient& from, std::uint64_t chip,
                             const std::string& serial, const std::string& label) {
    const order::testing::Chip device = World::chip(chip);
    const auto answer = order::make_answer(Digest{1}, world().charter().hash, device.secret);
    authority::Admission out{device.key, "H100", serial, answer, {}, {}};
    EXPECT_EQ(verdict(from.post_admission(out)), "ok");
    if (!label.empty()) {
      EXPECT_EQ(verdict(report(from, chip, label)), "ok");
    }
    return out;
  }

  void add(const authority::AuthorityClient& from, std::uint64_t chip, const std::string& serial,
           const std::string& label) {
    authority::Admission request = bring(from, chip, serial, label);
    EXPECT_TRUE(admit_chip(server, request, signing_as({"maker", "owner", "authority"})).value());
  }

  void submit_order(order::OrderKind kind, std::uint64_t chip) {
    OrderRequest request;
    request.kind = kind;
    request.chips = {id(chip)};
    request.reason = "review";
    if (kind == order::OrderKind::suspend) request.duration = days(1);
    const auto file = draft_order(server, request, world().now, random).value();
    EXPECT_EQ(verdict(sign_and_submit(file, {"owner", "regulator-a"})), "ok");
    world().now = world().now + seconds(2);
  }

  authority::ChipEntry entry(std::uint64_t chip) {
    return find_chip(server, hex(chip), Wanted::waiting).value();
  }
};

/// Calls `parse` with copies of `valid` that have one byte changed or their end cut off, and
/// returns how many it refused.
template <class Parse>
int refused_mutations(const std::string& valid, const Parse& parse) {
  std::mt19937 generator(valid.size());
  int out = 0;
  for (int round = 0; round < 400; ++round) {
    std::string changed = valid;
    changed[generator() % changed.size()] = static_cast<char>(generator());
    if (round % 4 == 0) changed.resize(generator() % changed.size());
    out += parse(changed) ? 0 : 1;
  }
  return out;
}

}  // namespace daymark::client::testing
