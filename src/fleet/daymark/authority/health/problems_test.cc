#include "daymark/authority/health/problems.h"

#include <gtest/gtest.h>

#include "daymark/authority/health/problem_finder.h"
#include "daymark/authority/services_testing.h"
#include "daymark/authority/storage/backup.h"
#include "daymark/base/errors.h"
#include "daymark/base/text.h"

namespace daymark::authority {
namespace {

using testing::verdict;

class ProblemsTest : public testing::ServicesTest {
 protected:
  void SetUp() override {
    served = serve(folder.path(), "").value();
    grant(*served);
    served->authority().problem_board().update([&](ProblemNotes& notes) {
      notes.peers_checked = true;
      notes.directory = folder.path();
    });
  }

  [[nodiscard]] ProblemReport report(const std::string& shown) const {
    return fetch_problems(AuthorityClient(served->http->url(), {shown})).value();
  }

  /// The codes that the route reports. The metrics must agree with them.
  [[nodiscard]] std::string codes() const {
    std::string out;
    for (const Problem& problem : report(credential).problems)
      out += problem.code + " ";
    const std::string metrics = get(*served, "/metrics").body;
    for (const std::string_view code : problem_code::all) {
      const std::string sample = "daymark_problem{code=\"" + std::string(code) + "\"} ";
      EXPECT_TRUE(metrics.contains(sample + (out.contains(code) ? "1" : "0"))) << code;
    }
    return out;
  }

  Digest draft() {
    enrol(*served, 1);
    EXPECT_EQ(renew(*served, {1, 1}), 200U);
    for (int look = 0; look < 2; ++look)
      EXPECT_TRUE(served->authority().issue(terms, hours(1)));
    return served->authority().issues().open().value().content.root;
  }

  testing::QuickFolder folder;
  std::unique_ptr<testing::Served> served;
};

TEST_F(ProblemsTest, NamesTheWitnessesAndMirrorsThatAreDown) {
  EXPECT_EQ(codes(), "");
  served->authority().problem_board().update(
      [](ProblemNotes& notes) { notes.silent_peers = {"http://w1", "http://n", "http://former"}; });
  EXPECT_EQ(codes(), "witness_unreachable mirror_unreachable ");
  EXPECT_EQ(report(agent).problems.at(0).message,
            "The authority cannot reach 1 of 3 witnesses: http://w1.");
}

TEST_F(ProblemsTest, OnlyAHeadThatTheLogSignedShowsThatItIsBehind) {
  EXPECT_TRUE(served->authority().hear_head(office.forged_head()));
  served.reset();
  served = serve(folder.path(), "").value();
  EXPECT_TRUE(served->authority().hear_head(office.forged_head()));
  EXPECT_EQ(codes(), "");
  const std::string body = tlog::checkpoint_body(signer.name, {{9}, Digest{1}});
  EXPECT_FALSE(served->authority().hear_head(tlog::make_note(body, tlog::sign_body(signer, body))));
  EXPECT_EQ(codes(), "log_behind ");
  EXPECT_TRUE(report(agent).problems.at(0).message.contains("behind"));
  served.reset();
  EXPECT_EQ(verdict(serve(folder.path(), "")), "log_behind");
}

TEST_F(ProblemsTest, ReportsABatchThatWaitsOrIsRefusedButGivesHostsNoDetails) {
  const Digest root = draft();
  EXPECT_EQ(codes(), "");
  office.world.now = office.world.now + batch_patience;
  EXPECT_EQ(codes(), "batch_waiting ");
  const auto refuse_as = [&](const std::string& shown) {
    return report_refusal(AuthorityClient(served->http->url(), {shown}), root, "authority",
                          "GPU 5c1f\x1b[2J" + std::string(1000, 'x'));
  };
  EXPECT_EQ(verdict(refuse_as(agent)), "authority_refused");
  ASSERT_EQ(verdict(refuse_as(credential)), "ok");
  served->authority().problem_board().update([](ProblemNotes& notes) {
    notes.draft_failure = Failure(errc::json_malformed, "terms.json", "GPU 5c1f");
  });
  EXPECT_EQ(codes(), "terms_invalid batch_refused batch_waiting ");
  EXPECT_TRUE(report(credential).problems.at(1).message.contains("GPU 5c1f?[2J"));
  EXPECT_EQ(report(agent).problems.size(), 3U);
  EXPECT_FALSE(print_problems(report(agent)).contains("GPU 5c1f"));
}

TEST_F(ProblemsTest, ReportsTheLastBackupToOperators) {
  EXPECT_TRUE(report(credential).tracks_backups);
  EXPECT_FALSE(report(credential).last_backup);
  ASSERT_TRUE(record_backup(folder.path(), office.world.now));
  EXPECT_EQ(report(credential).last_backup, office.world.now);
  EXPECT_FALSE(report(agent).last_backup);
  EXPECT_TRUE(
      get(*served, "/metrics").body.contains("daymark_backup_timestamp_seconds 1772366400"));
}

TEST(ProblemParser, ReturnsOnlyPrintableTextWhateverByteIsChanged) {
  const ProblemReport report{.problems = {{"code", "A message.", "A fix."}},
                             .tracks_backups = true,
                             .last_backup = order::testing::world_start + Millis{915}};
  const std::string text = print_problems(report);
  EXPECT_EQ(parse_problems(text), report);
  for (std::size_t at = 0; at < text.size(); ++at) {
    for (const char* const replacement : {"", "\\u001b", "\"", "[", "7", "\xff"}) {
      const auto parsed = parse_problems(std::string(text).replace(at, 1, replacement));
      for (const Problem& problem : parsed.value_or(ProblemReport{}).problems)
        EXPECT_TRUE(is_safe_text(problem.code + problem.message + problem.fix));
    }
  }
}

}  // namespace
}  // namespace daymark::authority
