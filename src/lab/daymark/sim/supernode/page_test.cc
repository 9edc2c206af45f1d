#include "daymark/sim/supernode/page.h"

#include <gtest/gtest.h>

namespace daymark::supernode {

namespace {

std::size_t occurrences(std::string_view text, std::string_view what) {
  std::size_t out = 0;
  for (std::size_t at = text.find(what); at != std::string_view::npos; at = text.find(what, at + 1))
    ++out;
  return out;
}

/// Two nodes, with one GPU in each state and the rest running a job.
ScenarioResult small_account() {
  ScenarioResult out;
  out.nodes = 2;
  out.jobs.push_back({.name = "<b>train & co</b>", .nodes = 2, .id = {}});
  Moment moment{"one job on all chips", UnixMillis{1'803'859'200'000}, {}};
  moment.cells.resize(17, {governor::Standing::licensed, {}, 1});
  moment.cells[3].standing = governor::Standing::lapsed;
  moment.cells[4].standing = governor::Standing::suspended;
  moment.cells[5].standing = governor::Standing::grace;
  moment.cells[6].announced = true;
  moment.cells[16].job = 0;
  out.moments.push_back(std::move(moment));
  out.steps.push_back({"one_job", UnixMillis{1'803'859'200'000}, "a < b", true, 0});
  return out;
}

TEST(SupernodePageTest, ShowsEveryChipByLetter) {
  const std::string page = render_page(small_account(), "supernode.proof");
  EXPECT_EQ(occurrences(page, "<i class"), 17U + 6U) << "and the legend";
  EXPECT_EQ(occurrences(page, ">A</i>"), 12U + 1U);
  for (const std::string_view letter : {">X</i>", ">S</i>", ">G</i>", ">!</i>", ">-</i>"})
    EXPECT_EQ(occurrences(page, letter), 2U) << letter;
  EXPECT_EQ(occurrences(page, "title=\"1-4: stopped"), 1U);
  EXPECT_EQ(occurrences(page, "title=\"spare:"), 1U);
}

TEST(SupernodePageTest, NamesStayTextAndNothingIsFetched) {
  const std::string page = render_page(small_account(), "a<b>.proof");
  EXPECT_EQ(occurrences(page, "<b>train"), 0U);
  EXPECT_GT(occurrences(page, "&lt;b&gt;train &amp; co"), 0U);
  EXPECT_EQ(occurrences(page, "a < b"), 0U);
  for (const std::string_view outside : {"<script", "http", "url(", "src=", "@import"})
    EXPECT_EQ(occurrences(page, outside), 0U) << outside;
  EXPECT_EQ(page, render_page(small_account(), "a<b>.proof"));
}

TEST(SupernodePageTest, ABrokenPromiseIsNoProof) {
  ScenarioResult account = small_account();
  EXPECT_EQ(occurrences(render_page(account, "x"), "daymark verify supernode"), 1U);
  account.steps.back().kept = false;
  const std::string page = render_page(account, "x");
  EXPECT_EQ(occurrences(page, "Unexpected result"), 1U);
  EXPECT_EQ(occurrences(page, "daymark verify supernode"), 0U);
}

}  // namespace

}  // namespace daymark::supernode
