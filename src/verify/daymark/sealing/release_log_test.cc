#include "daymark/sealing/release_log.h"

#include <gtest/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/sealing/sealing_testing.h"

namespace daymark::sealing {

namespace {

using governor::testing::verdict;
using testing::DataOwner;
using testing::GovernedHost;

/// An owner who answered three requests: released, refused, refused as a repetition.
struct LogLife {
  LogLife() : owner(R"({"charter": ")" + host.fingerprint() + R"(", "lasts": "8h"})") {
    const auto asked = host.ask(owner.header.id);
    answer(asked.file, "ok");
    answer(host.ask(owner.header.id, {.history = false}).file, "release_history");
    answer(asked.file, "release_again");
  }

  void answer(ByteView request, std::string_view expected) {
    const auto one = owner.answer(request, host.world.now);
    ASSERT_EQ(verdict(one), "ok");
    EXPECT_EQ(verdict(one->grant), expected);
    entries.push_back(one->entry);
  }

  [[nodiscard]] std::vector<Byte> log_of(const std::vector<std::size_t>& chosen) const {
    std::vector<Byte> out = begin_log(owner.key.header);
    for (const std::size_t i : chosen)
      out.insert(out.end(), entries[i].begin(), entries[i].end());
    return out;
  }

  GovernedHost host;
  DataOwner owner;
  std::vector<std::vector<Byte>> entries;
};

}  // namespace

TEST(ReleaseLog, shows_what_became_of_every_request) {
  const LogLife life;
  ASSERT_EQ(life.owner.log, life.log_of({0, 1, 2}));
  const auto log = read_log(life.owner.log);
  ASSERT_EQ(verdict(log), "ok");
  ASSERT_EQ(log->entries.size(), 3U);
  EXPECT_EQ(log->sealed.id, life.owner.header.id);
  EXPECT_TRUE(log->entries[0].release.released);
  EXPECT_EQ(log->entries[1].release.clause, "policy.charter");
  EXPECT_EQ(log->entries[1].release.chip, life.host.device.chip.key);
  EXPECT_EQ(verdict(judge_log(*log, testing::shipped_zone)), "ok");
}

TEST(ReleaseLog, lacks_no_entry_before_its_last) {
  const LogLife life;
  for (const std::vector<std::size_t>& chosen :
       {std::vector<std::size_t>{1, 2}, {0, 2}, {1, 0, 2}, {0, 0, 1, 2}}) {
    EXPECT_EQ(verdict(read_log(life.log_of(chosen))), "releases_chain");
  }
  EXPECT_EQ(verdict(read_log(life.log_of({0}))), "ok");
  std::vector<Byte> cut = life.owner.log;
  cut.pop_back();
  EXPECT_NE(verdict(read_log(cut)), "ok");
}

TEST(ReleaseLog, changes_with_no_byte_unseen) {
  const LogLife life;
  const std::size_t header = begin_log(life.owner.key.header).size();
  for (std::size_t at = header; at < life.owner.log.size(); at += 53) {
    std::vector<Byte> changed = life.owner.log;
    changed[at] ^= 1U;
    EXPECT_FALSE(read_log(changed)) << at;
  }
}

TEST(ReleaseLog, is_not_filled_by_refused_requests) {
  LogLife life;
  const auto asked = life.host.ask(life.owner.header.id);
  Request request = parse_request(asked.file).value();
  const std::vector<Byte> padding(refused_request_kept, 0);
  request.history = padding;
  const std::vector<Byte> large = print_request(request);
  const std::size_t size = life.owner.log.size();
  ASSERT_FALSE(life.owner.answer(large, life.host.world.now).value().grant);
  EXPECT_LT(life.owner.log.size() - size, 1024U);
  ReleaseLog log = read_log(life.owner.log).value();
  EXPECT_EQ(verdict(judge_log(log, testing::shipped_zone)), "ok");

  // As if refusals had taken all their room.
  const std::vector<Byte> ballast(refusals_size_max, 0);
  log.entries.back().request = ballast;
  const std::string& text = life.owner.header.header.policy;
  const ReleasePolicy policy = parse_policy(text).value();
  const JudgeQuestion question{policy, life.owner.header.id, life.host.world.now, {}, {}};
  const ReleaseDesk desk{life.owner.key.sign, life.owner.key.data, log, text, question};
  EXPECT_FALSE(answer_request(large, desk, life.owner.random)) << "it gets no entry";
  EXPECT_EQ(verdict(answer_request(asked.file, desk, life.owner.random).value().grant), "ok");
}

TEST(ReleaseLog, is_judged_anew_by_strangers) {
  LogLife life;
  // An owner who signs that a refused request was met.
  const auto honest = read_log(life.owner.log).value();
  const LogEntry& refused = honest.entries[1];
  Release release = refused.release;
  release.number = 4;
  release.before = honest.entries.back().digest;
  release.released = {crypto::ExchangePublicKey{}, release.time + hours(8), {}};
  const std::vector<Byte> record = sign_release(release, life.owner.key.sign);
  const std::vector<Byte> entry = cbor::encode([&](cbor::Writer& out) {
    out.open_array(3);
    out.put_bytes(record);
    out.put_text(refused.policy);
    out.put_bytes(refused.request);
  });
  std::vector<Byte> file = life.owner.log;
  file.insert(file.end(), entry.begin(), entry.end());
  const auto log = read_log(file);
  ASSERT_EQ(verdict(log), "ok");
  const auto judged = judge_log(*log, testing::shipped_zone);
  EXPECT_EQ(verdict(judged), "releases_judged");
  EXPECT_EQ(judged.error().subject, "entry 4");
}

}  // namespace daymark::sealing
