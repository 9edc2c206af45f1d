#include "daymark/base/error_table.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <set>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"

namespace daymark {
namespace {

const std::string lists = std::string(DAYMARK_SOURCE_DIR) + "/src/chip/daymark/base/errors";

std::string source(const std::string& path) {
  return read_text(path).value();
}

/// Number and name of every error that a list of base/errors/ declares, read as text.
std::map<unsigned long, std::string> declared_errors() {
  const std::regex line(R"(DAYMARK_ERROR\((\d+), *(\w+),)");
  std::map<unsigned long, std::string> out;
  for (const auto& file : std::filesystem::directory_iterator(lists)) {
    if (file.path().extension() != ".def") continue;
    const std::string text = source(file.path());
    for (std::sregex_iterator at(text.begin(), text.end(), line), end; at != end; ++at) {
      const auto [place, fresh] = out.emplace(std::stoul((*at)[1]), (*at)[2]);
      EXPECT_TRUE(fresh) << file.path() << ": number given twice: " << place->first;
    }
  }
  return out;
}

TEST(ErrorTable, HoldsExactlyWhatTheListsDeclare) {
  std::map<unsigned long, std::string> held;
  for (const ErrorEntry& entry : error_table()) {
    held.emplace(static_cast<unsigned long>(entry.code), entry.name);
  }
  const auto declared = declared_errors();
  std::vector<std::pair<unsigned long, std::string>> different;
  std::ranges::set_symmetric_difference(held, declared, std::back_inserter(different));
  EXPECT_TRUE(different.empty()) << ::testing::PrintToString(different);
}

TEST(ErrorTable, NumbersAndNamesAreUnique) {
  std::set<Errc> codes;
  std::set<std::string_view> names;
  for (const ErrorEntry& entry : error_table()) {
    EXPECT_TRUE(codes.insert(entry.code).second) << entry.name;
    EXPECT_TRUE(names.insert(entry.name).second) << entry.name;
    EXPECT_GE(static_cast<unsigned>(entry.code), 100U) << entry.name;
  }
}

/// Whole sentences: the text ends with one full stop and has no stray space.
bool is_sentence(std::string_view text, std::string_view stop) {
  if (text.size() <= stop.size() || !text.ends_with(stop)) return false;
  text.remove_suffix(stop.size());
  return !text.ends_with(stop) && text.front() != ' ' && !text.ends_with(' ');
}

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c < '\x7F'; });
}

TEST(ErrorTable, EveryMessageIsWholeSentencesInItsLanguage) {
  for (const ErrorEntry& entry : error_table()) {
    EXPECT_TRUE(is_sentence(entry.english, ".")) << entry.name;
    EXPECT_TRUE(is_sentence(entry.simplified_chinese, "。")) << entry.name;
    EXPECT_TRUE(is_sentence(entry.traditional_chinese, "。")) << entry.name;
    EXPECT_FALSE(is_ascii(entry.simplified_chinese)) << entry.name;
    EXPECT_FALSE(is_ascii(entry.traditional_chinese)) << entry.name;
  }
}

TEST(ErrorTable, EnglishStartsWithACapital) {
  for (const ErrorEntry& entry : error_table()) {
    const char first = entry.english.front();
    EXPECT_TRUE(first >= 'A' && first <= 'Z') << entry.name << ": " << entry.english;
  }
}

TEST(ErrorTable, NoTwoErrorsSayTheSame) {
  std::map<std::string_view, std::string_view> said;
  for (const ErrorEntry& entry : error_table()) {
    const auto [other, fresh] = said.emplace(entry.english, entry.name);
    EXPECT_TRUE(fresh) << entry.name << " and " << other->second;
  }
}

TEST(ErrorTable, FindsEachEntryByItsCode) {
  for (const ErrorEntry& entry : error_table()) {
    EXPECT_EQ(entry_of(entry.code).name, entry.name);
    EXPECT_EQ(sentence(entry.code), entry.english);
    EXPECT_EQ(sentence(entry.code, Language::simplified_chinese), entry.simplified_chinese);
    EXPECT_EQ(sentence(entry.code, Language::traditional_chinese), entry.traditional_chinese);
  }
}

TEST(ErrorTable, UnknownNumbersAreInternal) {
  EXPECT_EQ(entry_of(Errc{1}).code, errc::internal);
  EXPECT_EQ(entry_of(Errc{65535}).code, errc::internal);
  EXPECT_EQ(label_of(FieldId{65535}), "");
  EXPECT_EQ(label_of(no_field), "");
  EXPECT_EQ(label_of(field::line), "line");
}

const ErrorEntry& named(std::string_view name) {
  return *std::ranges::find(error_table(), name, &ErrorEntry::name);
}

/// What describe() adds to the table's sentence.
std::string position(std::string_view name, std::string_view label, std::uint32_t offset) {
  std::uint16_t id = 1;
  while (label_of(FieldId{id}) != label)
    ++id;
  return describe(Error{named(name).code, FieldId{id}, offset}).substr(named(name).english.size());
}

TEST(Describe, NamesSubjectAndDetail) {
  const std::string text(sentence(errc::file_exists));
  EXPECT_EQ(describe(Failure(errc::file_exists, "key.pub", "why")), "key.pub: " + text + " [why]");
  EXPECT_EQ(describe(Failure(errc::file_exists, "")), text);
  EXPECT_EQ(describe(Failure(errc::file_exists, "", "server: " + text)), text);
  EXPECT_TRUE(describe(Failure(errc::file_exists, "x"), Language::traditional_chinese)
                  .starts_with("x: 檔案已存在"));
}

TEST(Describe, ShowsAByteOffsetOnlyForAMalformedBinaryFile) {
  EXPECT_EQ(position("cbor_type", "nonce", 12), " (nonce, byte 12)");
  EXPECT_EQ(position("bundle_malformed", "bundle part", 40), " (bundle part, byte 40)");
  EXPECT_EQ(position("order_quorum", "parties", 0), "");
  EXPECT_EQ(position("order_bounds", "not before", 0), " (field: not before)");
  EXPECT_EQ(position("place_malformed", "nonce", 3), " (field: nonce)");
}

TEST(Describe, DoesNotCallANumberAByteOffset) {
  EXPECT_EQ(position("tpmlog_mismatch", "PCR", 7), " (PCR 7)");
  EXPECT_EQ(position("rim_xml", "line of the reference values", 9), " (line 9)");
  EXPECT_EQ(position("chain_expired", "certificate", 2), " (certificate 3)");
}

TEST(Describe, LeavesOutAGenericSentenceIfTheDetailExplains) {
  const Failure failure(errc::usage_wrong, "--for", "Give a duration such as 12h.");
  EXPECT_EQ(describe(failure), "--for: Give a duration such as 12h.");
  EXPECT_EQ(describe(Failure(errc::usage_wrong, "--for", "--for is empty.")), "--for is empty.");
  const std::string_view chinese = sentence(errc::usage_wrong, Language::simplified_chinese);
  EXPECT_TRUE(describe(failure, Language::simplified_chinese).contains(chinese));
  EXPECT_EQ(
      describe(Failure(errc::usage_wrong, "--for", "请给出时长。"), Language::simplified_chinese),
      "--for: 请给出时长。");
}

TEST(Describe, ReadsLanguageTags) {
  const std::pair<std::string_view, Language> tags[] = {
      {"en", Language::english},
      {"", Language::english},
      {"de_DE.UTF-8", Language::english},
      {"zh-Hans", Language::simplified_chinese},
      {"zh_CN.UTF-8", Language::simplified_chinese},
      {"zh-Hant", Language::traditional_chinese},
      {"zh_TW.UTF-8", Language::traditional_chinese},
      {"zh_HK", Language::traditional_chinese}};
  for (const auto& [tag, language] : tags)
    EXPECT_EQ(language_of(tag), language) << tag;
}

}  // namespace
}  // namespace daymark
