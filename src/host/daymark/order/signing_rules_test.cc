#include "daymark/order/signing_rules.h"

#include <functional>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"

namespace daymark::order {
namespace {

constexpr std::string_view source = R"({"validity": {"least": "1d", "most": "7d"},
  "cluster": {"least": 1, "most": 64}, "allowance_teraops": {"least": 5, "most": 9}})";

std::string name_of(const Failure& failure) {
  return std::string(entry_of(failure.error.code).name);
}

Leaf lawful_licence() {
  Leaf out;
  out.not_before = {1000};
  out.not_after = out.not_before + days(7);
  out.allowance = {9};
  out.cluster_max = 64;
  return out;
}

SigningRules rules(std::string_view more = "") {
  std::string text(source);
  text.insert(text.size() - 1, more);
  auto out = parse_signing_rules(text);
  EXPECT_TRUE(out) << text;
  return out.value_or(SigningRules{});
}

/// The member that a changed licence breaks.
std::string broken(const std::function<void(Leaf&)>& change, std::string_view more = "") {
  Leaf leaf = lawful_licence();
  change(leaf);
  const Outcome<void> kept = keeps_rules(leaf, rules(more));
  if (kept) return "";
  EXPECT_EQ(name_of(kept.error()), "signing_rule");
  return kept.error().detail;
}

TEST(SigningRules, PassWhatLiesBetweenTheBounds) {
  EXPECT_EQ(broken([](Leaf&) {}), "");
  EXPECT_EQ(broken([](Leaf& leaf) { leaf.not_after = leaf.not_after + seconds(1); }), "validity");
  EXPECT_EQ(broken([](Leaf& leaf) { leaf.not_after = leaf.not_before + hours(23); }), "validity");
  EXPECT_EQ(broken([](Leaf& leaf) { leaf.allowance = {10}; }), "allowance_teraops");
  EXPECT_EQ(broken([](Leaf& leaf) { leaf.allowance = {4}; }), "allowance_teraops");
  EXPECT_EQ(broken([](Leaf& leaf) { leaf.cluster_max = 65; }), "cluster");
}

TEST(SigningRules, HoldLinksAndProgramsOnlyWhereTheyAreNamed) {
  const auto change = [](Leaf& leaf) {
    leaf.link_megabytes_per_second = 900;
    leaf.program_root.fill(7);
  };
  EXPECT_EQ(broken(change), "");
  EXPECT_EQ(broken(change, R"(, "link_megabytes_per_second": {"least": 0, "most": 899})"),
            "link_megabytes_per_second");
  EXPECT_EQ(broken(change, R"(, "programs": [")" + std::string(64, '0') + "\"]"), "programs");
}

TEST(SigningRules, SignADenialOnlyWhereTheyAllowOne) {
  const auto deny = [](Leaf& leaf) {
    leaf = {};
    leaf.kind = LeafKind::denial;
    leaf.finding.fill(1);
  };
  EXPECT_EQ(broken(deny), "denials");
  EXPECT_EQ(broken(deny, R"(, "denials": "with_finding")"), "");
  const auto not_asked = [](Leaf& leaf) {
    leaf = {};
    leaf.kind = LeafKind::denial;
  };
  EXPECT_EQ(broken(not_asked), "") << "it takes nothing away";
}

TEST(SigningRules, RefuseWhatWouldSignAnything) {
  for (const auto& [text, subject] : std::vector<std::pair<std::string, std::string>>{
           {R"({"cluster": {"least": 1, "most": 2}})", "validity"},
           {R"({"validity": {"most": "7d"}})", "validity.least"},
           {R"({"validity": {"least": "8d", "most": "7d"}})", "validity"},
           {R"({"validity": {"least": "8", "most": "7d"}})", "validity.least"},
           {R"({"clusters": 1})", "clusters"}}) {
    const auto read = parse_signing_rules(text);
    ASSERT_FALSE(read) << text;
    EXPECT_EQ(read.error().subject, subject) << text;
  }
}

TEST(SigningRules, NarrowOnlyTheTermsThatTheyName) {
  const auto unnamed = [](const std::function<void(Leaf&)>& change, std::string_view more = "") {
    Leaf leaf = lawful_licence();
    change(leaf);
    const std::string_view term = unnamed_term(leaf, rules(more), nullptr, {1000});
    if (term != "start") {
      EXPECT_EQ(unnamed_term(leaf, rules(more), &leaf, {1000}), "");
    }
    return term;
  };
  const auto level = [](Leaf& leaf) { leaf.level_least = 4; };
  const auto fence = [](Leaf& leaf) { leaf.has_fence = true; };
  EXPECT_EQ(unnamed([](Leaf& leaf) { leaf.job_classes = ~0U; }), "");
  EXPECT_EQ(unnamed(level), "level_least");
  EXPECT_EQ(unnamed(level, R"(, "level_least": {"least": 0, "most": 4})"), "");
  EXPECT_EQ(unnamed(fence), "fence");
  EXPECT_EQ(unnamed(fence, R"(, "fence": "any")"), "");
  EXPECT_EQ(unnamed([](Leaf& leaf) { leaf.job_classes = 2; }), "job_classes");
  EXPECT_EQ(unnamed([](Leaf& leaf) { leaf.program_root = {1}; }), "programs");
  EXPECT_EQ(unnamed([](Leaf& leaf) { leaf.not_before = leaf.not_before + days(1); }), "start");
  EXPECT_EQ(broken([](Leaf&) {}, R"(, "fence": "required")"), "fence");
}

}  // namespace
}  // namespace daymark::order
