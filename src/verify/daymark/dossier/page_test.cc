#include "daymark/dossier/page.h"

#include <gtest/gtest.h>

#include "daymark/dossier/dossier_testing.h"

namespace daymark::dossier {
namespace {

using testing::dossier_of;
using testing::FolderInMemory;

std::string page_with(const FolderInMemory& files, Language first = Language::english) {
  return page_of(dossier_of(files), {first, "daymark audit dossier --evidence ."});
}

TEST(DossierPage, EscapesTextFromUsers) {
  FolderInMemory files;
  files.put("<img src=x>.json",
            R"({"format": "daymark answers v1", "by": "<script>alert('by')</script>",
                "date": "2026-12-02", "answers": {"all": "<b onclick=\"x\">bold</b> & more"}})");
  const std::string page = page_with(files);
  EXPECT_TRUE(page.contains("&lt;script&gt;alert(&#39;by&#39;)"));
  EXPECT_TRUE(page.contains("&lt;b onclick=&quot;x&quot;&gt;bold&lt;/b&gt; &amp; more"));
  EXPECT_TRUE(page.contains("&lt;img src=x&gt;.json"));
  EXPECT_EQ(page.find("<script"), page.rfind("<script")) << "one, of the page's own";
  EXPECT_FALSE(page.contains("<img"));
}

TEST(DossierPage, FetchesNothing) {
  const std::string page = page_with(FolderInMemory().put_h100());
  for (const char* reference : {"src=", "url(", "@import", "<link", "fetch("})
    EXPECT_FALSE(page.contains(reference)) << reference;
  EXPECT_TRUE(page.contains(R"(<a href="https://example.org/">https://example.org/</a>)"))
      << "links are spelled out";
}

TEST(DossierPage, ShowsHashesAndKeepsCommandsToTheAnnex) {
  const std::string page = page_with(FolderInMemory().put_h100());
  const Dossier dossier = dossier_of(FolderInMemory().put_h100());
  EXPECT_TRUE(page.contains(to_hex(dossier.exhibits[1].sha256)));
  EXPECT_TRUE(page.contains("daymark verify evidence gpu.hex --chain gpu.pem"));
  EXPECT_GT(page.find("<pre>"), page.find("Annex C"));
}

TEST(DossierPage, TheCoverHasPartiesSerialsConclusionsAndVulnerabilities) {
  FolderInMemory files;
  files.put_host("n1", {"A1", "A2"}).copy("chip.bundle", "examples/bundles/chip-2.bundle");
  files.put("audit",
            R"({"time": "2026-12-24T05:20:23Z", "verified": false, "host": {}, "levels": [],
    "driver": {"devices": [{"serial": "A1"}]},
    "versions": [{"component": "nvidia-driver", "version": "570.86.15",
                  "vulnerabilities": [{"ids": ["CVE-2025-23244"], "before": "570.133.07"}]}]})");
  const std::string text = read_text(testing::source_dir + "/data/dossier/cac-h20.json").value();
  ExamineOptions options = testing::december_options();
  options.max_age = hours(std::int64_t{24} * 365);
  Dossier dossier = make_dossier(parse_form(text, "").value(), files.folder(), options).value();
  dossier.submitter = "Site <Ltd>";
  dossier.recipient = "The ministry";
  const std::string page = page_of(dossier, {});
  const std::string cover = page.substr(0, page.find("class=\"seal\""));
  for (const char* part : {"Site &lt;Ltd&gt;", "The ministry", "3, taken from the evidence: ",
                           "A1, A2", "2026-12-25 00:00 UTC", "is incomplete for all 3 GPUs",
                           "CVE-2025-23244</td><td>nvidia-driver 570.86.15</td><td>570.133.07",
                           "can itself locate and suspend", "can order a suspension: owner + "})
    EXPECT_TRUE(cover.contains(part)) << part;
  options.serials = {{"Z1", ""}};
  const std::string other = page_of(dossier_of(files, options), {});
  EXPECT_FALSE(other.contains("CVE-2025")) << "the audit is of another host";
}

TEST(DossierPage, NeverCallsAChipFreeOfBackDoors) {
  const std::string page = page_with(FolderInMemory().put_h100());
  EXPECT_TRUE(page.contains("Why no test shows that there is no back door"));
  EXPECT_TRUE(page.contains("line untestable"));
  for (const char* claim :
       {"free of back", "no back door was found", "没有发现后门", ">不存在后门<"})
    EXPECT_FALSE(page.contains(claim)) << claim;
}

TEST(DossierPage, OpensInTheRequestedLanguage) {
  const FolderInMemory files;
  EXPECT_TRUE(page_with(files).contains(R"(<body data-lang="en">)"));
  const std::string chinese = page_with(files, Language::traditional_chinese);
  EXPECT_TRUE(chinese.contains(R"(<body data-lang="zh-Hant">)"));
  EXPECT_TRUE(chinese.contains("無法驗證"));
  EXPECT_EQ(chinese, page_with(files, Language::traditional_chinese));
}

TEST(DossierPage, CommandsNameFilesAsOneWord) {
  EXPECT_EQ(shell_word("gpu-0.hex"), "gpu-0.hex");
  EXPECT_EQ(shell_word("-rf"), "./-rf");
  EXPECT_EQ(shell_word("a; rm b"), "'a; rm b'");
  EXPECT_EQ(shell_word("it's $HOME"), R"('it'\''s $HOME')");
  EXPECT_EQ(shell_word(""), "''");
}

}  // namespace
}  // namespace daymark::dossier
