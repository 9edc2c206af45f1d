// The answers on the cover, checks that are not applicable, and explained differences.
#include <gtest/gtest.h>

#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/inputs.h"
#include "daymark/dossier/page.h"
#include "daymark/dossier/prompts.h"
#include "daymark/dossier/summary.h"
#include "daymark/dossier/todo_page.h"
#include "daymark/evidence/basis.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"

namespace daymark::dossier::testing {
namespace {

class DossierReply : public ::testing::Test {
 protected:
  DossierReply() {
    options_.as_of = stocktake::testing::noon + hours(1);
    options_.reports = &stocktake::testing::maker().verifier();
  }

  /// The GPUs are listed in Singapore, and their host says that they are at `site`.
  void take_stock(const std::vector<std::string>& serials, const std::string& site) {
    stocktake::testing::Stocktake take(serials);
    take.challenge.expected = stocktake::hash_serials(take.list);
    for (stocktake::ExpectedAccelerator& one : take.list.accelerators)
      one.hall = "Singapore";
    take.answer({"n1", site, stocktake::testing::devices_of(serials)});
    files_.put("a.challenge", text_of(print_challenge(take.challenge)))
        .put("a.list", text_of(print_expected(take.list)))
        .put("a.answer", text_of(take.files.at(0).second));
  }

  void add_bundle() {
    files_.copy("gpu.bundle", "examples/bundles/chip-2.bundle");
    options_.as_of = *from_rfc3339("2026-03-20T00:00:00Z");
    options_.trust.charters = {example_charter()};
  }

  void write(PromptKind kind, const std::string& id, const std::string& text) {
    answers_.by = "Compliance office";
    answers_.date = to_rfc3339(options_.as_of).substr(0, 10);
    add_answer({kind, id, {}}, text, {}, answers_);
    files_.put("answers.json", print_answers(answers_));
  }

  void declare_location(const std::string& text) {
    options_.place = parse_location(text, source_dir + "/data/borders/countries.txt").value();
  }

  [[nodiscard]] Dossier made() const { return dossier_of(files_, options_); }

  [[nodiscard]] Dossier made(const std::string& form) const {
    return make_dossier(load_form(form, source_dir + "/data/dossier").value(), files_.folder(),
                        options_)
        .value();
  }

  [[nodiscard]] Errc problem_of_answers() const {
    const Dossier dossier = made();
    return std::ranges::find(dossier.exhibits, "answers.json", &Exhibit::name)->problem;
  }

  FolderInMemory files_;
  ExamineOptions options_;
  Answers answers_;
};

TEST_F(DossierReply, ABuyerWithoutAFleetHasCompleteAnswers) {
  take_stock({"A1", "A2"}, "Singapore");
  EXPECT_TRUE(conclusion_of(made("cac-h20"), 3)[0].contains("The evidence is incomplete"));
  for (const Prompt& prompt : prompts_of(made("cac-h20")))
    write(prompt.kind, prompt.id, prompt.kind == PromptKind::answer ? "Not by us." : "No fleet.");
  const Dossier dossier = made("cac-h20");
  EXPECT_EQ(count_of(dossier, State::missing), 0);
  EXPECT_EQ(adverse_files(dossier), 0);
  EXPECT_EQ(conclusion_of(dossier, 1)[0].find(
                "The submitter answers: “Not by us.” It is proved that all 2 GPUs are genuine; "),
            0);
  const std::string page = page_of(dossier, {});
  EXPECT_FALSE(page.contains("evidence is incomplete"));
  EXPECT_TRUE(
      page.contains("is not applicable (Compliance office, " + answers_.date + "): No fleet."));
  EXPECT_EQ(disclosure_of(dossier).at(1)[0],
            "No file shows that Daymark governs these GPUs. The submitter states: No fleet.");
}

TEST_F(DossierReply, ABundleRefutesNotApplicableEvenWhenItIsTooOld) {
  add_bundle();
  write(PromptKind::not_applicable, "licence", "No fleet.");
  EXPECT_EQ(line_in(made(), Proof::licence).state, State::proved);
  EXPECT_EQ(adverse_files(made()), 1);
  EXPECT_TRUE(conclusion_of(made(), 0)[0].contains("the file gpu.bundle shows that it applies"));
  options_.max_age = hours(1);
  EXPECT_EQ(line_in(made(), Proof::licence).state, State::missing);
  options_.serials = {{"OTHER", ""}};
  EXPECT_EQ(line_in(made(), Proof::licence).state, State::not_applicable);
}

TEST_F(DossierReply, ACharterIsNeitherDeniedNorLeftOpen) {
  files_.copy("charter", "fuzz/seeds/charter/world");
  EXPECT_EQ(disclosure_of(made("cac-h20")).at(1), sentences_of(errc::dossier_charter_file));
  write(PromptKind::not_applicable, "commands", "No fleet.");
  EXPECT_EQ(made().exemptions.at(0).refuted_by, "charter");
}

TEST_F(DossierReply, NotApplicableHidesNoDifferenceOrContradiction) {
  take_stock({"A1"}, "Shenzhen");
  write(PromptKind::not_applicable, "stocktake", "None was taken.");
  EXPECT_EQ(line_in(made(), Proof::stocktake).state, State::differs);
  add_bundle();
  declare_location("DE");
  write(PromptKind::not_applicable, "place", "No beacons.");
  EXPECT_EQ(line_in(made(), Proof::place).state, State::contradicted);
}

TEST_F(DossierReply, AnExplanationCoversOnlyTheDifferenceThatItNames) {
  take_stock({"A1"}, "新加坡");
  const Prompt prompt = prompts_of(made()).back();
  ASSERT_EQ(prompt.kind, PromptKind::explanation);
  EXPECT_EQ(adverse_files(made()), 1);
  write(prompt.kind, prompt.id, "It is <the> same city.");
  const Dossier explained = made();
  EXPECT_EQ(line_in(explained, Proof::stocktake).state, State::explained);
  EXPECT_EQ(line_in(explained, Proof::stocktake).basis->shown(), 0) << "it proves nothing";
  EXPECT_EQ(adverse_files(explained), 0);
  EXPECT_TRUE(page_of(explained, {})
                  .contains("Explanation (Compliance office, " + answers_.date +
                            "): It is &lt;the&gt; same city."));

  take_stock({"A1"}, "Shenzhen");
  EXPECT_EQ(line_in(made(), Proof::stocktake).state, State::differs);
  take_stock({"A1", "A2"}, "新加坡");
  EXPECT_EQ(line_in(made(), Proof::stocktake).state, State::differs);
  EXPECT_EQ(adverse_files(made()), 1);
  EXPECT_EQ(problem_of_answers(), errc::dossier_no_difference);
}

TEST_F(DossierReply, AnExplanationFromAfterTheDossierDoesNotCount) {
  take_stock({"A1"}, "新加坡");
  const Prompt prompt = prompts_of(made()).back();
  options_.as_of = options_.as_of + hours(48);
  write(prompt.kind, prompt.id, "It is the same city.");
  options_.as_of = options_.as_of - hours(48);
  EXPECT_EQ(line_in(made(), Proof::stocktake).state, State::differs);
  EXPECT_EQ(problem_of_answers(), errc::dossier_later);
}

TEST_F(DossierReply, AnUnlistedGpuCanBeExplainedButAnInvalidAnswerCannot) {
  const auto adverse_after_explaining = [&](bool has_invalid_answer) {
    stocktake::testing::Stocktake take({"A1", "A2"});
    take.challenge.expected = stocktake::hash_serials(take.list);
    take.answer({"n1", {}, stocktake::testing::devices_of({"A1", "B1"})});
    take.answer({"n2", {}, stocktake::testing::devices_of({"A2"})});
    if (has_invalid_answer) take.files.at(1).second.back() ^= 1;
    files_.put("a.challenge", text_of(print_challenge(take.challenge)))
        .put("a.list", text_of(print_expected(take.list)));
    for (const auto& [name, content] : take.files)
      files_.put(name, text_of(content));
    write(PromptKind::explanation, made().differences.at(0).id, "B1 is a spare.");
    return adverse_files(made());
  };
  EXPECT_EQ(adverse_after_explaining(false), 0);
  EXPECT_EQ(adverse_after_explaining(true), 1);
}

TEST_F(DossierReply, AContradictionCannotBeExplained) {
  add_bundle();
  declare_location("DE");
  EXPECT_TRUE(made().differences.empty());
  // An untrusted measurement only differs, and its explanation ends when the reader trusts it.
  options_.trust = {};
  const Prompt prompt = prompts_of(made()).back();
  write(prompt.kind, prompt.id, "The beacon is wrong.");
  ASSERT_EQ(line_in(made(), Proof::place).state, State::explained);
  add_bundle();
  EXPECT_EQ(line_in(made(), Proof::place).state, State::contradicted);
  EXPECT_EQ(adverse_files(made()), 1);
}

TEST_F(DossierReply, EachPartOfALocationHasItsOwnBasis) {
  add_bundle();
  declare_location("SG; not in DE");
  const std::string answer = conclusion_of(made("chip-security-act"), 1)[0];
  EXPECT_TRUE(answer.starts_with(
      "It is not shown that the GPU passed a stocktake; it is not shown that the "
      "host of the GPU is in SG; "
      "the host of the GPU is not in DE (reported, 2026-03-"))
      << answer;
  declare_location("DE");
  EXPECT_TRUE(conclusion_of(made("chip-security-act"), 1)[0].contains(
      "signed evidence contradicts the claim that the host of the GPU is in DE"));
}

TEST_F(DossierReply, TheAnnexRatesEachGpuAndTheToDoListIsApart) {
  take_stock({"A1"}, "Singapore");
  options_.serials = {{"A1", ""}, {"B1", ""}};
  const Dossier dossier = made("chip-security-act");
  const std::string page = page_of(dossier, {});
  EXPECT_TRUE(page.contains("<td>A1</td><td>–</td><td>✓</td><td>✓</td>"));
  EXPECT_TRUE(page.contains("<td>B1</td><td>–</td><td>–</td><td>–</td>"));
  const std::string todo = todo_page_of(dossier, Language::english);
  for (const char* advice : {"daymark audit new", "not shown for 1 of 2 GPUs", "--submitter"}) {
    EXPECT_TRUE(todo.contains(advice)) << advice;
    EXPECT_FALSE(page.contains(advice)) << advice;
  }
}

TEST_F(DossierReply, TypedTextSurvivesTheAnswersFile) {
  write(PromptKind::answer, "all", " \"One\"\r\n\ttwo\\ ");
  write(PromptKind::not_applicable, "usage", " \r\n");
  const Answers read = parse_answers(print_answers(answers_), "a").value();
  EXPECT_EQ(read.answers.at(0).text[1], "\"One\"\n two\\");
  EXPECT_TRUE(read.not_applicable.empty());
  write(PromptKind::not_applicable, "back-door", "There is none.");
  EXPECT_EQ(problem_of_answers(), errc::dossier_answers);
}

}  // namespace
}  // namespace daymark::dossier::testing
