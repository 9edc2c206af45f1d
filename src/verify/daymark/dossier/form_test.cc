#include "daymark/dossier/form.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/dossier/answers.h"
#include "daymark/dossier/errors.h"

namespace daymark::dossier {
namespace {

const std::string good_form = R"({"format": "daymark form v1", "name": "mine", "date": "2026-12-01",
 "title": {"en": "Mine", "zh-Hans": "我的", "zh-Hant": "我的"},
 "sources": [{"title": "Letter", "address": "https://example.org/letter", "date": "2026-11-30"}],
 "clauses": [{"id": "why", "text": "Why?", "proof": ["statement"]},
             {"id": "where", "where": "§ 2", "text": "Where?", "proof": ["place", "genuine"]}]})";

/// The good form with one piece of it replaced.
std::string with(const std::string& piece, const std::string& other) {
  std::string out = good_form;
  const std::size_t place = out.find(piece);
  EXPECT_NE(place, std::string::npos) << piece;
  return out.replace(place, piece.size(), other);
}

TEST(DossierForm, ReadsACustomForm) {
  const auto form = parse_form(good_form, "mine.json");
  ASSERT_TRUE(form);
  EXPECT_EQ(form->title[1], "我的");
  EXPECT_EQ(form->clauses[0].text[2], "Why?") << "one text is for every language";
  EXPECT_EQ(form->clauses[1].proof, (std::vector{Proof::place, Proof::genuine}));
  EXPECT_NE(form->find("where"), nullptr);
  EXPECT_EQ(form->find("when"), nullptr);
  EXPECT_TRUE(parse_form("\xEF\xBB\xBF" + good_form, "mine.json")) << "a byte-order mark";
}

TEST(DossierForm, ErrorsNameTheClauseFieldAndRule) {
  const std::vector<std::array<std::string, 3>> mistakes{
      {R"("genuine"])", R"("genuin"])",
       R"(clause 2 (where): "proof" names the unknown check "genuin")"},
      {R"("genuine"])", R"("place"])", R"(clause 2 (where): "proof" names "place" twice)"},
      {R"("text": "Why?")", R"("txt": "Why?")", R"(clause 1 (why): "txt" is not a known field)"},
      {R"("text": "Why?", )", "", R"(clause 1 (why): "text" is missing)"},
      {R"("text": "Why?")", R"("text": 3)", R"(clause 1 (why): "text" must be text)"},
      {R"("text": "Why?")", R"("text": "")", R"(clause 1 (why): "text" is empty)"},
      {R"("text": "Why?")", R"("text": {"en": "Why?"})", R"("text.zh-Hans" is missing)"},
      {R"("id": "why")", R"("id": "where")", "clause 2 (where): another clause has the same"},
      {R"("id": "why")", R"("id": "a b")", R"(clause 1 (a b): "id" must have 1 to 64 characters)"},
      {R"("proof": ["statement"])", R"("proof": [])", R"(clause 1 (why): "proof" must be a list)"},
      {R"(https://example)", "javascript:", R"(source 1: "address" must begin with https://)"},
      {R"("2026-11-30")", R"("30.11.2026")", R"(source 1: "date" must be a date)"},
      {R"("date": "2026-12-01")", R"("date": "2026-13-01")", R"("date" must be a date)"},
      {"daymark form v1", "daymark form v2", R"("format" must be "daymark form v1")"},
      {R"("name": "mine",)", R"("name": "mine", "name": "yours",)",
       R"(the field "name" appears twice)"},
      {"\"2026-12-01\",\n", "\"2026-12-01\"\n", "line 2, column "},
      {"Letter", "\xD0\xC5", "line 3 is not UTF-8"}};
  for (const auto& [piece, other, words] : mistakes) {
    const auto form = parse_form(with(piece, other), "mine.json");
    ASSERT_FALSE(form) << other;
    EXPECT_EQ(form.error().error.code, errc::dossier_form);
    EXPECT_EQ(form.error().subject, "mine.json");
    EXPECT_TRUE(form.error().detail.contains(words)) << form.error().detail;
  }
}

TEST(DossierForm, BuiltInFormsAreDatedAndTranslated) {
  std::size_t count = 0;
  const std::string folder = DAYMARK_SOURCE_DIR "/data/dossier";
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    if (file.path().extension() != ".json") continue;
    const auto form = parse_form(read_text(file.path().string()).value(), file.path().string());
    ASSERT_TRUE(form) << describe(form.error());
    EXPECT_EQ(form->name, file.path().stem().string());
    EXPECT_NE(form->title[1], form->title[2]) << form->name;
    // Some sentences look the same in both ways of writing Chinese.
    for (const Clause& clause : form->clauses)
      EXPECT_NE(clause.text[0], clause.text[1]) << form->name << ' ' << clause.id;
    ++count;
  }
  EXPECT_EQ(count, 4);
}

TEST(DossierAnswers, BlankAnswersAreOmitted) {
  const auto form = parse_form(good_form, "mine.json");
  ASSERT_TRUE(form);
  const std::string blank = blank_answers(*form, Language::english);
  EXPECT_TRUE(blank.contains("\"question\": \"Why?\"")) << blank;
  EXPECT_FALSE(blank.contains("Where?")) << "no written answer is asked for there";
  const auto answers = parse_answers(blank, "answers.json");
  ASSERT_TRUE(answers) << describe(answers.error());
  EXPECT_TRUE(answers->answers.empty());
  EXPECT_EQ(answers->form, "mine");
}

TEST(DossierForm, AcceptsDirectionMarksButNoControlCharacters) {
  EXPECT_TRUE(parse_form(with("Letter", R"(Let\u200eter\n)"), "mine.json"));
  EXPECT_FALSE(parse_form(with("Letter", R"(Let\u001bter)"), "mine.json"));
}

TEST(DossierAnswers, NeedNameAndDateOnceSomethingIsAnswered) {
  const auto parse = [](const std::string& head, const std::string& answer) {
    return parse_answers(
        R"({"format": "daymark answers v1", )" + head + R"("answers": {"why": )" + answer + "}}",
        "a");
  };
  const std::string signed_head = R"("by": "Ada", "date": "2026-12-02", )";
  const auto good = parse(signed_head, R"({"text": "So.", "files": ["lab.pdf"]})");
  ASSERT_TRUE(good);
  EXPECT_EQ(good->answers[0].files, std::vector<std::string>{"lab.pdf"});
  EXPECT_TRUE(parse(signed_head, R"("So.")"));
  EXPECT_EQ(parse("", R"("So.")").error().detail, "\"by\" is missing");
  EXPECT_TRUE(parse(signed_head, "7").error().detail.starts_with("answer to why: \"text\""));
  EXPECT_EQ(parse(signed_head, "7").error().error.code, errc::dossier_answers);
}

}  // namespace
}  // namespace daymark::dossier
